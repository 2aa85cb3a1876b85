package io.vertxraft.consensus;

import io.vertxraft.protocol.HeartbeatReply;

/**
 * The leader's replication state for one follower.
 *
 * <pre>
 *              accepted
 *   PROBE -------------------> REPLICATE
 *    | ^                         | |  ^
 *    | +-------------------------+ |  |
 *    |    refused, or no reply     |  | installed
 *    |                             v  |
 *    +-------------------------> SNAPSHOT
 *          next entry compacted
 * </pre>
 *
 * <p>PROBE sends one empty AppendEntries at a time to find the last matching entry. SNAPSHOT sends
 * only snapshot offers until the follower has installed one.
 *
 * <p>REPLICATE pipelines entries up to the window, which uses slow start: one message at first, and
 * one more per acknowledged message. On a network that reorders messages, every gap causes a probe.
 * A full window after each probe would produce more gaps, and the traffic would sustain itself.
 */
public final class Progress {
  /** The replication modes. */
  public enum State {
    /** Searches for the last matching entry. */
    PROBE,
    /** Pipelines entries. */
    REPLICATE,
    /** Waits for the follower to fetch a snapshot. */
    SNAPSHOT
  }

  private record OtherDirectory(long incarnation, long heardAt) {}

  /** Messages up to this size are expected to be acknowledged within an election timeout. */
  private static final long USUAL_BYTES_MAX = 1024 * 1024;

  /** Extra time for larger messages: 1 MB/s, to allow for a slow network and disk. */
  private static final long LARGE_NANOS_PER_BYTE = 1_000;

  private final String nodeId;
  private final Inflights inflights;
  private State state = State.PROBE;

  // Figure 2, state of leaders.
  private long matchIndex;
  private long nextIndex;
  private boolean probing;

  /** The slow-start window in messages. The limits of {@link Inflights} apply as well. */
  private long window = 1;

  /** First index of the entries being read for the follower, or 0. */
  private long loadingFrom;

  private long lastContact;
  private long presumedAliveAt;
  private boolean contacted;
  private long roundTripNanos = -1;

  /** The promise that came with the newest heartbeat reply; 0 if the follower stated none. */
  private long promiseNanos;

  private long lastProgress;
  private final ClockDrift clockDrift;
  private long installIndex;
  private long installBytesDone;
  private long installBytesTotal;

  private boolean damaged;

  /** The follower has announced its shutdown, and counts as closing until this time. */
  private long goneUntil;

  private boolean leaving;

  /** Incarnation of the directory being replicated to; 0 while any is accepted. */
  private long incarnation;

  /** Another directory that answers with the same node id; null if none does. */
  private OtherDirectory other;

  private int features;
  private int applicationVersion = -1;

  private final CatchUpRounds rounds = new CatchUpRounds();
  private final AckTimer acks = new AckTimer();

  /** The commit index and send time of the heartbeat whose reply is awaited. */
  private long toldCommit;

  private long toldAt;
  private long knownCommit;

  Progress(String nodeId, long nextIndex, Inflights inflights, ClockDrift clockDrift, long now) {
    this.nodeId = nodeId;
    this.nextIndex = nextIndex;
    this.inflights = inflights;
    this.clockDrift = clockDrift;
    this.lastContact = now;
    this.presumedAliveAt = now;
    this.lastProgress = now;
  }

  /** Returns the follower's id. */
  public String nodeId() {
    return nodeId;
  }

  /** Returns the incarnation of the follower's directory; 0 if it is not known. */
  public long incarnation() {
    return incarnation;
  }

  /** Accepts replies only from this incarnation; 0 accepts the first that answers. */
  void expect(long newIncarnation) {
    incarnation = newIncarnation;
  }

  /** Returns whether a directory has answered this leader in the follower's name. */
  boolean hasAnswered(long directory) {
    return incarnation == directory || (other != null && other.incarnation() == directory);
  }

  boolean isOf(long wanted) {
    return incarnation == wanted;
  }

  /** Returns whether another directory has answered for the follower since its own last did. */
  boolean isSuperseded() {
    return other != null && other.heardAt() - lastContact > 0;
  }

  /** Returns whether a reply comes from the expected directory, and records any other. */
  boolean isFrom(long answering, long now) {
    if (incarnation == 0) {
      incarnation = answering;
    }
    if (answering == incarnation || answering == 0) {
      return true;
    }
    other = new OtherDirectory(answering, now);
    return false;
  }

  /**
   * Finds a directory that has replaced the follower's.
   *
   * @param silentNanos minimum silence of the expected directory
   * @param recentNanos maximum age of the other directory's last reply
   * @return its incarnation, or -1 if there is none
   */
  long replacement(long silentNanos, long recentNanos, long now) {
    boolean replaced =
        other != null && now - lastContact >= silentNanos && now - other.heardAt() < recentNanos;
    return replaced ? other.incarnation() : -1;
  }

  /**
   * Returns the newest application version that the follower supports; -1 before it reports one.
   */
  public int applicationVersion() {
    return applicationVersion;
  }

  /** Returns the newest format version that the follower has reported; 0 before it reports. */
  public int formatVersion() {
    return (features >>> HeartbeatReply.FORMAT_VERSION_SHIFT) & 0xf;
  }

  /** Returns whether the follower reports that it has not replayed its log yet. */
  public boolean isRecovering() {
    return (features & HeartbeatReply.RECOVERING) != 0;
  }

  /**
   * Returns whether the follower is recovering, and its state machine is at work on that. It stores
   * entries and votes, but could serve nothing as the leader.
   */
  public boolean isReplaying() {
    return isRecovering() && (features & HeartbeatReply.NOT_SERVING) == 0;
  }

  /** Returns whether the follower's state machine has neither failed nor diverged. */
  boolean isServing() {
    return (features & HeartbeatReply.NOT_SERVING) == 0 || runsAs(true);
  }

  /** Returns whether the follower has reported that it runs as a witness, or as a data member. */
  boolean runsAs(boolean witness) {
    return hasReported() && ((features & HeartbeatReply.WITNESS) != 0) == witness;
  }

  /** See {@link HeartbeatReply#APPLYING}. */
  boolean isApplying() {
    return (features & HeartbeatReply.APPLYING) != 0;
  }

  /** Returns whether the follower has answered a heartbeat, so that its features are known. */
  boolean hasReported() {
    return applicationVersion >= 0;
  }

  /** Returns whether the follower has reported that it belongs to a host. */
  public boolean isHosted() {
    return (features & HeartbeatReply.HOSTED) != 0;
  }

  /** Returns whether the follower reports that its disk is too full to accept entries. */
  public boolean isDiskFull() {
    return (features & HeartbeatReply.DISK_FULL) != 0;
  }

  /** Returns whether the follower's disk is full, but its {@link DiskReserve} is not. */
  boolean usesReserve() {
    return (features & HeartbeatReply.USES_RESERVE) != 0;
  }

  /** Starts a catch-up round unless one is open. */
  void startRound(long lastIndex, long now) {
    rounds.start(lastIndex, matchIndex, now);
  }

  /** Returns whether the follower lacks committed entries and needs over a timeout for a round. */
  boolean lags(long commitIndex, long timeoutNanos, long now) {
    return matchIndex < commitIndex && rounds.nanos(now) > timeoutNanos;
  }

  /**
   * Returns whether the follower has all committed entries, or completes rounds within a timeout.
   */
  boolean keepsUp(long commitIndex, long timeoutNanos, long now) {
    return matchIndex >= commitIndex
        || (rounds.hasCompletedOne() && rounds.nanos(now) <= timeoutNanos);
  }

  /** Records the commit index sent in a heartbeat. Only one is tracked at a time. */
  void commitTold(long commitIndex, long sentAt) {
    if (knownCommit >= toldCommit) {
      toldCommit = commitIndex;
      toldAt = sentAt;
    }
  }

  /** Returns the highest commit index that the follower is known to have received. */
  long knownCommit() {
    return knownCommit;
  }

  /** Returns the replication mode. */
  public State state() {
    return state;
  }

  /** Returns the last index that the follower is known to hold durably. */
  public long matchIndex() {
    return matchIndex;
  }

  /** Returns the last index for which the follower counts towards a commit. */
  long countedIndex() {
    return damaged ? 0 : matchIndex;
  }

  /** Returns the next index to send. */
  public long nextIndex() {
    return nextIndex;
  }

  /** Returns the number of AppendEntries in flight. */
  public int messagesInFlight() {
    return inflights.messages() + (probing ? 1 : 0);
  }

  /** Returns the bytes of entries in flight. */
  public long bytesInFlight() {
    return inflights.bytes();
  }

  /**
   * Returns the send time of the latest heartbeat that the follower answered; before the first
   * reply, the time at which replication started.
   */
  public long lastContact() {
    return lastContact;
  }

  /**
   * Returns {@link #lastContact()}, or a later time at which a host presumed the follower alive
   * from its pings. It may decide when a leader steps down, but never confirms a read or a lease.
   */
  public long lastSeen() {
    return presumedAliveAt - lastContact > 0 ? presumedAliveAt : lastContact;
  }

  void presumeAlive(long at) {
    if (at - presumedAliveAt > 0) {
      presumedAliveAt = at;
    }
  }

  /** Excludes the follower from the lease until its clock has been measured again. */
  void distrustClock() {
    clockDrift.reset();
  }

  /** Records that the follower is closing. Replies after {@code until} come from a restart. */
  void leaves(long until) {
    leaving = true;
    goneUntil = until;
  }

  /** Returns whether the follower is closing, and so can neither lead nor be relied on. */
  boolean isLeaving(long now) {
    leaving = leaving && now - goneUntil < 0;
    return leaving;
  }

  /** Returns whether the follower has ever answered this leader. */
  public boolean contacted() {
    return contacted;
  }

  /** Returns the round-trip time of the latest answered heartbeat, or -1. */
  public long roundTripNanos() {
    return roundTripNanos;
  }

  /** Returns the last index of the snapshot that the follower fetches; 0 if not reported. */
  public long installIndex() {
    return installIndex;
  }

  /** Returns the bytes of that snapshot that the follower has received. */
  public long installBytesDone() {
    return installBytesDone;
  }

  /** Returns the size of that snapshot; 0 if not known. */
  public long installBytesTotal() {
    return installBytesTotal;
  }

  /**
   * Returns whether the follower has lost entries that it may have acknowledged, and so does not
   * count.
   */
  public boolean isDamaged() {
    return damaged;
  }

  /** Returns whether the follower's clock exceeds the drift bound. */
  public boolean isClockSuspect() {
    return clockDrift.isSuspect();
  }

  /**
   * Returns the nanoseconds from {@code start} to the sending of the latest answered heartbeat; -1
   * if there is none.
   */
  long contactSince(long start) {
    return contacted ? lastContact - start : -1;
  }

  /** Like {@link #contactSince}, but also returns -1 if the follower's clock is not trusted. */
  long trustedContactSince(long start) {
    return clockDrift.isTrusted() ? contactSince(start) : -1;
  }

  /** Returns the length of the promise in the newest heartbeat reply; 0 if it stated none. */
  long promiseNanos() {
    return promiseNanos;
  }

  /**
   * Records whether the follower's log is corrupt; returns true if it is newly reported as such.
   */
  boolean damaged(boolean isDamaged) {
    boolean news = isDamaged && !damaged;
    damaged = isDamaged;
    return news;
  }

  AckTimer acks() {
    return acks;
  }

  boolean probing() {
    return probing;
  }

  void probeSent() {
    probing = true;
  }

  /** Allows a probe or snapshot offer to be retried, in case it was lost. */
  void allowProbe() {
    probing = false;
  }

  /** Records that entries starting at the next index are being read from storage. */
  void startLoading() {
    loadingFrom = nextIndex;
  }

  /** Returns whether entries starting at {@code fromIndex} are being read. */
  boolean isLoading(long fromIndex) {
    return loadingFrom == fromIndex;
  }

  void stopLoading() {
    loadingFrom = 0;
  }

  boolean canSend() {
    return state == State.REPLICATE
        && loadingFrom == 0
        && inflights.messages() < window
        && !inflights.isFull();
  }

  void sent(long lastIndex, long bytes, long now) {
    if (inflights.isEmpty()) {
      lastProgress = now;
    }
    inflights.add(lastIndex, bytes);
    acks.sent(lastIndex, now);
    nextIndex = lastIndex + 1;
  }

  /**
   * Returns whether entries have been in flight without an acknowledgement since {@code since}. A
   * large message gets more time: if it were retried while still in transit, it would never
   * complete.
   */
  boolean stuckSince(long since) {
    long largeBytes = Math.max(0, inflights.oldestBytes() - USUAL_BYTES_MAX);
    return state == State.REPLICATE
        && !inflights.isEmpty()
        && lastProgress + largeBytes * LARGE_NANOS_PER_BYTE - since <= 0;
  }

  /** Records a heartbeat reply. One that a newer reply has overtaken reports an outdated state. */
  void heard(HeartbeatReply reply, long now) {
    long sentAt = reply.sentAtNanos();
    if (sentAt - lastContact >= 0 || !contacted) {
      lastContact = sentAt;
      promiseNanos = reply.promiseNanos();
      features = reply.features();
      applicationVersion = reply.applicationVersion();
      inflights.limit(reply.windowBytes());
      roundTripNanos = Math.max(0, now - sentAt);
      clockDrift.sample(sentAt, now, reply.clockNanos());
    }
    if (sentAt - toldAt >= 0) {
      knownCommit = Math.max(knownCommit, toldCommit);
    }
    contacted = true;
  }

  /** Restarts the drift measurement: after a suspension, the follower's clock would seem fast. */
  void clockStoodStill() {
    clockDrift.restart();
  }

  /** Records an acknowledgement up to {@code index}; returns whether the match index advanced. */
  boolean accepted(long index, long now) {
    contacted = true;
    lastProgress = now;
    window += inflights.freeUpTo(index);
    boolean advanced = index > matchIndex;
    matchIndex = Math.max(matchIndex, index);
    nextIndex = Math.max(nextIndex, matchIndex + 1);
    rounds.acknowledged(matchIndex, now);
    return advanced;
  }

  /** Returns the lowest log index that the follower still needs. */
  long neededFrom(long firstIndex) {
    if (state != State.SNAPSHOT) {
      return matchIndex + 1;
    }
    return installIndex > 0 ? installIndex + 1 : firstIndex;
  }

  void installing(long index, long bytesDone, long bytesTotal) {
    installIndex = index;
    installBytesDone = bytesDone;
    installBytesTotal = bytesTotal;
  }

  void becomeSnapshot() {
    becomeProbe(matchIndex + 1);
    state = State.SNAPSHOT;
    installing(0, 0, 0);
  }

  void becomeReplicate(long now) {
    installing(0, 0, 0);
    state = State.REPLICATE;
    probing = false;
    inflights.clear();
    window = 1;
    nextIndex = matchIndex + 1;
    lastProgress = now;
  }

  void becomeProbe(long next) {
    installing(0, 0, 0);
    state = State.PROBE;
    probing = false;
    loadingFrom = 0;
    inflights.clear();
    nextIndex = Math.max(matchIndex + 1, next);
  }
}
