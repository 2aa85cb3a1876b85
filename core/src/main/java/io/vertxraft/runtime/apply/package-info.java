/**
 * Applies the log to the state machine: batching, client sessions, skipped entries, and the queries
 * that wait for an index. {@code ApplySubsystem} is the entry.
 *
 * <p>May call {@code calls}, {@code command}, {@code context}, {@code events}, {@code format},
 * {@code hosting}, {@code meters} and {@code peers}.
 *
 * <p><b>A busy follower applies every 5 ms</b>, because each batch wakes two threads while the
 * leader waits for the next write. Its feeds lag accordingly. Acknowledgements, reads and the last
 * commit of a burst are not delayed.
 *
 * <p><b>An entry that fails every state machine is skipped through the log.</b> The decision opens
 * a new term, so members search only the first entries of terms. Failed members restart, because
 * their state is undefined after an exception. No snapshot is taken between entry and decision. A
 * durable state machine passes the entry only once the decision is on its member's disk; if it has
 * applied the entry, the member refuses the decision.
 *
 * <p><b>A refusal is a reply.</b> {@code CommandRefusedException} is encoded as a reply with a
 * fixed 16-byte prefix and thrown only at the caller. Log, snapshot and wire formats are
 * unaffected, so releases can be mixed.
 *
 * <p><b>The application version is replicated state</b>, raised by a log entry and kept in the
 * session table. The versions in heartbeat replies decide only when to raise it: a member that is
 * too old stops at the entry. The table's format changes only above version 0, so applications
 * without versions can roll back the library.
 */
package io.vertxraft.runtime.apply;
