/**
 * Bounded model checking: {@link io.vertxraft.tools.verification.explore.Explorer} drives real
 * cores through every order of events within given bounds, whereas the simulator samples long runs.
 */
package io.vertxraft.tools.verification.explore;
