/**
 * Pings between hosts, and what follows from them: the pacing of wake-ups and campaigns, and
 * placement.
 */
package io.vertxraft.runtime.host.liveness;
