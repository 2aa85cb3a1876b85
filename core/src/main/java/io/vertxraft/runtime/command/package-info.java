/**
 * The write path: takes a command from {@code apply()} to the leader's log, and its outcome back to
 * the caller. {@code WriteSubsystem} is the entry.
 *
 * <p>May call {@code calls}, {@code context}, {@code events}, {@code hosting}, {@code meters} and
 * {@code peers}.
 *
 * <p><b>Forwarded commands name a term.</b> Only that term's leader appends them, so duplicated or
 * delayed messages are not applied twice. A leader change makes their outcome {@code Unknown}. A
 * member answers only for the terms that it has won since it started, because it cannot know what
 * it appended before.
 *
 * <p><b>Group commit needs no timer</b>, which would delay a lone command. Commands accumulate only
 * while the leader's previous write is in flight, up to 32 KiB, because the disk syncs batches
 * sequentially anyway. Groups that share a storage share its fsync. A command that exceeds the
 * in-flight budget fails immediately with {@code OVERLOADED}.
 *
 * <p><b>A backlog waits before the log.</b> {@code AppendWindow} limits the leader's uncommitted
 * entries, by default to 16 MiB. Otherwise its own disk runs ahead, the cache evicts entries that
 * no follower has, and reading them back halves the throughput. Keep-alives pass the backlog, so
 * that other clients' load cannot expire a session. A leadership transfer lifts the limit only for
 * a backlog that is too long to forward, because the target must catch up within an election
 * timeout.
 *
 * <p><b>The leader admits only what can finish.</b> {@code Backlog} counts commands until they are
 * applied, so one estimate covers those that wait for an evaluation, the log or the state machine.
 * A session's command is judged by the deadline of its call. It keeps its place when an attempt
 * times out, and the retry joins it. That does not renew the session again, so only a client that
 * states its deadline, and thereby knows this, gets the earlier reply.
 *
 * <p><b>A tick is a keep-alive without a session.</b> Every release advances log time and expires
 * the same sessions at such an entry, so timers need no negotiation and keep working while a member
 * is down. Followers do not run the log clock: a follower cannot know how much of a leader's pause
 * was counted, and could expire a session before its client's deadline.
 *
 * <p><b>The leader enforces read-only mode and the limits of the session table before the log.</b>
 * Enforcing them at apply time would make releases diverge, and could drop a command from the
 * middle of an ordered stream. They depend on the whole log, so a new leader holds commands until
 * it has applied the earlier terms, unless their entries are in memory and none switches the mode.
 * The same holds for a model's timers, which wait in that mode because the leader wakes none, and
 * for a copy of a group, whose first leader turns the mode on before it appends anything else.
 *
 * <p><b>The leader validates commands before appending them.</b> At apply time, skipping an
 * undecodable command would let members with different codecs diverge, and failing would stop the
 * group. A header byte, which earlier releases ignore, marks a validated entry, and it is never
 * skipped. Unmarked entries follow the earlier rules, and each member records its first replay's
 * decision.
 *
 * <p>A leader appends at most 16 MiB beyond its commit index, or half of {@code logCacheBytesMax}
 * or twice {@code replicationBytesInFlightMax} if that is more.
 *
 * <p>One tick is in flight at a time. A new leader continues from the last time in the log. During
 * a long wait the leader therefore also appends ticks that only record progress.
 */
package io.vertxraft.runtime.command;
