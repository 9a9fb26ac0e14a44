/**
 * Turns measurements into a verdict. An {@link Axis} sorts the measurements into {@link Case}s, and a case has a
 * {@link Pair} for each variant. The {@link QualityGate} makes a {@link Comparison} for each figure of a pair, and
 * judges all of them together. Its {@link Findings} have the exit status. Any thread. The package does not know how
 * anything was measured.
 *
 * <p>The laboratory, {@code bench} and sweeps use each of these terms in one sense:
 *
 * <ul>
 * <li>A <em>figure</em> is a measured number. It has one value for each fork of JMH, or for each test of a sweep.
 * <li>A <em>measurement</em> is a set of figures with their coordinates: an entry of JMH's file, or one series of a
 *     sweep at one rate.
 * <li>A <em>coordinate</em> is a property in which measurements can differ. JMH's results have the run, the class,
 *     the method, the mode, the threads and each parameter. A sweep has the series and the rate.
 * <li>The <em>axis</em> is the coordinate along which measurements are compared.
 * <li>A <em>variant</em> is a value on the axis. Its <em>reference</em> is the value that it is compared with.
 * <li>A <em>case</em> holds the measurements that agree in all coordinates except the axis.
 * <li>A <em>pair</em> is a variant and its reference in one case. A <em>gap</em> is a pair that lacks a side.
 * <li>A <em>round</em> is one fork or test of each variant of a case.
 * <li>A <em>finding</em> is the ratio of one figure of a pair, with its verdict.
 * <li>The <em>gate</em> holds the threshold. A figure either <em>counts</em> for its exit status, or is only
 *     <em>shown</em>. The first that counts is <em>decisive</em>: it ends the rounds.
 * <li>A <em>scale</em> is a numeric coordinate along which a report presents several cases together. A <em>step</em>
 *     is one of its values.
 * </ul>
 *
 * <p>For example, a file has results for {@code impl=old} and {@code impl=new}, each with {@code size=10} and
 * {@code size=1000}. With {@code --by impl=old}, the axis is {@code impl}. Each size is a case with one pair, in which
 * {@code new} is the variant and {@code old} is its reference.
 *
 * <p>Each package of the laboratory uses only those above it in this list, which names the types to read first:
 *
 * <ol>
 * <li>{@code document.text}, {@code document.plot} and {@code document}: {@code Page}
 * <li>{@code program}: {@code Conditions}, {@code Revision}
 * <li>{@code profile}: {@code Recorder}
 * <li>{@code stats}: {@code Ratio}, {@code PairedRounds}, {@code Welch}, {@code StoppingRule}
 * <li>{@code measurement}: {@code Measurement}
 * <li>{@code comparison}: {@code Axis}, {@code QualityGate}, {@code Findings}
 * <li>{@code run}: {@code RunDirectory}, {@code Environment}
 * <li>{@code experiment}: {@code Rounds}, {@code Explanation}, {@code Builds}
 * <li>{@code report}: {@code ComparisonReport}, {@code Block}
 * <li>{@code flags}: {@code VariantFlags}
 * </ol>
 */
package gcounter.lab.comparison;
