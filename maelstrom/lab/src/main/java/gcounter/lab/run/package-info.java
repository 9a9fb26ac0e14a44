/**
 * What a run of benchmarks and a sweep both keep: the {@link RunDirectory} in which they can go on after an
 * interruption, and the {@link Environment} that records their machine, their variants and the {@link Fingerprint} of
 * their programs. Main thread.
 */
package gcounter.lab.run;
