/** Pings between hosts, and the pacing of the wake-ups and campaigns that follow from them. */
package io.vertxraft.runtime.host.liveness;
