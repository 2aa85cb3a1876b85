/**
 * A deterministic environment for real nodes: virtual time, simulated network and disks, crashes,
 * pauses and clock drift. A run uses one thread, and the same seed reproduces it exactly.
 *
 * <p>A <em>life</em> is one incarnation of a node, from a start until its process ends.
 */
package io.vertxraft.testkit.impl.sim;
