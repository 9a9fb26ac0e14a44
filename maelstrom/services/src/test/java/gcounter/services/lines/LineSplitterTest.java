package gcounter.services.lines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineSplitterTest {
    private final List<String> lines = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel(new LineSplitter(5,
            (bytes, offset, length) -> lines.add(new String(bytes, offset, length, StandardCharsets.US_ASCII))));

    private void send(String text) {
        channel.writeInbound(Unpooled.copiedBuffer("?" + text, StandardCharsets.US_ASCII).slice(1, text.length()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 100})
    void splitsHoweverTheInputIsCut(int piece) {
        Splitter.fixedLength(piece).split("one\n\nthree\nfour\n").forEach(this::send);
        assertThat(lines).containsExactly("one", "", "three", "four");
    }

    @Test
    void dropsEverythingFromALineThatIsTooLong() {
        send("one\nabc");
        assertThatThrownBy(() -> send("def")).hasMessage("a line may have 5 bytes");
        send("\ntwo\n");
        assertThat(lines).containsExactly("one");
        channel.close();
    }

    @Test
    void keepsTheLimitForAReceiverThatFramesLinesItself() {
        channel.pipeline().addFirst(new LineSplitter(5, new LineSplitter.Receiver() {
            @Override
            public void line(byte[] bytes, int offset, int length) {
                lines.add("split");
            }

            @Override
            public int lines(byte[] bytes, int offset, int limit) {
                String offered = new String(bytes, offset, limit - offset, StandardCharsets.US_ASCII);
                String whole = offered.substring(0, offered.lastIndexOf('\n') + 1);
                whole.lines().forEach(lines::add);
                return offset + whole.length();
            }
        }));
        assertThatThrownBy(() -> send("one\n".repeat(501) + "abcdef\n")).hasMessage("a line may have 5 bytes");
        assertThat(lines).hasSize(501).containsOnly("split", "one");
    }

    @Test
    void doesNotAskForInputWhileReadingIsSwitchedOff() {
        channel.config().setAutoRead(false);
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void read(ChannelHandlerContext context) {
                lines.add("a read");
            }
        });
        send("one\n");
        assertThat(lines).containsExactly("one");
    }
}
