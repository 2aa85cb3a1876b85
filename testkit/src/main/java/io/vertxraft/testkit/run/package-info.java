/**
 * Runs a state machine under simulated faults; see {@link io.vertxraft.testkit.run.RaftSimulation}.
 */
package io.vertxraft.testkit.run;
