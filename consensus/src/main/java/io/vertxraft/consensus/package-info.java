/**
 * The Raft algorithm as a pure state machine: {@link io.vertxraft.consensus.RaftCore} processes
 * events, updates its state and collects {@link io.vertxraft.consensus.Effects} for the runtime to
 * execute.
 *
 * <p>This package uses no clock, thread, I/O or Vert.x. Time is a parameter, random numbers are
 * injected, and every collection iterates in a fixed order. Sections (§) refer to "In Search of an
 * Understandable Consensus Algorithm (Extended Version)" by Diego Ongaro and John Ousterhout, and
 * thesis sections to Ongaro's "Consensus: Bridging Theory and Practice".
 *
 * <p><b>Pipelining uses slow start.</b> After a probe, the window is one message and grows by one
 * per acknowledgement. On a network that reorders messages, a full window would cause a storm of
 * refusals and retries.
 *
 * <p><b>A slow follower advertises a smaller window</b> in its heartbeat replies, since only it can
 * distinguish a slow disk from network latency. Further entries would queue in memory and delay its
 * next vote.
 *
 * <p><b>Election waits are 1 to 1.5 timeouts.</b> A wider range slows failover without reducing
 * split votes, provided that the timeout is ten times a round trip plus an fsync. On slower disks
 * elections fail, and each failure doubles the wait for the next outcome, up to eight times.
 *
 * <p><b>Every catch-up condition has a fixed target</b>: the leader's first commit index for
 * readiness, the first index that a leader names for the repair of a corrupt log, and the pending
 * entry for a new member. A member that follows steady writes with a small delay never reaches the
 * current commit index. Heartbeats cap the commit index at the follower's log, so a restarted
 * member takes its target from the leader's reply in the startup handshake, however late that comes
 * (I27). The first entries of a term, even an empty probe, and an offer of a snapshot that precedes
 * them each raise the target once, unless the member is ready by then. They are its only source for
 * a leader that it does not know, or without incarnations, which the handshake needs. An older
 * leader's offer may name no commit index.
 *
 * <p><b>A runtime change of the election timeout leaves lease promises alone.</b> A member's
 * promises keep the length that it recorded on disk at startup, so neither the order of the changes
 * nor a restart can shorten one.
 *
 * <p>A follower whose writes take more than half an election timeout limits its replication window
 * to what it writes in that time, but at least four times {@code appendBytesMax}.
 */
package io.vertxraft.consensus;
