/**
 * What a run of benchmarks and a sweep both keep: the {@link RunDirectory} in which they can go on after an
 * interruption, and the {@link Environment} that records their machine and their variants. Main thread.
 */
package gcounter.lab.run;
