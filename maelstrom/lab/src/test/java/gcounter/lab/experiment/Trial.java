package gcounter.lab.experiment;

import gcounter.lab.stats.PairedRounds;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.StoppingRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * An experiment on an imaginary machine: a node against itself, or against one that is slower on purpose. One
 * measurement in forty loses a fifth to other programs.
 *
 * @param noise  the standard deviation of the logarithm of one measurement
 * @param slower the second variant's handicap: 0.05 is 5 %
 */
record Trial(double noise, double slower) {
    private static final StoppingRule RULE = StoppingRule.within(Duration.ofSeconds(600));
    private static final int MOST_ROUNDS = 60;
    private static final List<Integer> BOTH = List.of(0, 1);
    private static final int PERIOD = 40;
    private static final double DISTURBED = 1.0 / 40;

    /** Runs it, on a machine whose speed goes up and down by half, with a period of twenty rounds. */
    Ratio run(long seed) {
        Random random = new Random(seed);
        RoundOrder order = new RoundOrder(seed);
        double phase = random.nextDouble();
        List<List<Double>> results = List.of(new ArrayList<>(), new ArrayList<>());
        int measurements = 0;
        int round = 0;
        do {
            for (int variant : order.of(BOTH, round)) {
                double drift = 1.5 + Math.sin(2 * Math.PI * (phase + measurements++ / (double) PERIOD)) / 2;
                double disturbance = random.nextDouble() < DISTURBED ? 0.8 : 1;
                results.get(variant).add(100_000 * drift * disturbance * (variant == 1 ? 1 - slower : 1)
                        * Math.exp(noise * random.nextGaussian()));
            }
            round++;
        } while (round < MOST_ROUNDS && !RULE.isDecided(results.get(0), results.get(1)));
        return PairedRounds.ratio(results.get(0), results.get(1));
    }
}
