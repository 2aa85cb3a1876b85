/**
 * Measures latencies, pauses and the resources of the process. Decides nothing.
 *
 * <p>May call no other package of the runtime.
 */
package io.vertxraft.runtime.meters;
