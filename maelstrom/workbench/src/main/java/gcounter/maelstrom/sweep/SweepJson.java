package gcounter.maelstrom.sweep;

import gcounter.services.json.Json;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** The JSON mapper for a sweep's files. It writes a figure that is not finite as null. Stateless. */
final class SweepJson {
    private static final ValueSerializer<Double> FIGURES = new ValueSerializer<>() {
        @Override
        public void serialize(Double value, JsonGenerator out, SerializationContext context) {
            if (!Double.isFinite(value)) {
                out.writeNull();
            } else {
                out.writeNumber(value);
            }
        }
    };
    static final JsonMapper MAPPER = Json.MAPPER.rebuild()
            .addModule(new SimpleModule().addSerializer(double.class, FIGURES).addSerializer(Double.class, FIGURES))
            .build();

    private SweepJson() {
    }
}
