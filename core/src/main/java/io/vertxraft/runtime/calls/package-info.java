/**
 * Queues, deadlines and completions of pending calls, and the handlers of streams. Knows nothing of
 * Raft.
 *
 * <p>May call no other package of the runtime.
 */
package io.vertxraft.runtime.calls;
