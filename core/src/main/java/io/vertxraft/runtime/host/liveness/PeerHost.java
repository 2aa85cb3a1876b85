package io.vertxraft.runtime.host.liveness;

import io.vertxraft.consensus.NodeLiveness;

/**
 * What a host knows of another one from pings. Written on the host's context; the public methods
 * are thread-safe. Times are those of the local monotonic clock.
 */
public final class PeerHost {
  private final String nodeId;
  private final PeerStates states;
  private volatile NodeLiveness.State state = NodeLiveness.State.DOWN;
  private volatile long since;
  private volatile long lastContact;
  private volatile Ping last;
  private volatile boolean hasEnded;

  /** When the local ping was sent that the peer has last echoed. */
  private long echoed;

  private boolean hasEchoed;

  /** The shortest round trip to the peer's present process, which approximates its distance. */
  private long roundTripMin = Long.MAX_VALUE;

  PeerHost(String nodeId, PeerStates states, long now) {
    this.nodeId = nodeId;
    this.states = states;
    this.since = now;
    this.lastContact = now;
  }

  public String nodeId() {
    return nodeId;
  }

  public NodeLiveness.State state() {
    return state;
  }

  /** Returns whether the peer runs a host that answers pings, even if its timing differs. */
  public boolean isUp() {
    NodeLiveness.State current = state;
    return current == NodeLiveness.State.UP || current == NodeLiveness.State.OTHER_TIMING;
  }

  /** Returns when the state or the peer's process last changed. */
  public long since() {
    return since;
  }

  /** Returns whether a ping has arrived since this host started. */
  public boolean wasHeard() {
    return last != null;
  }

  /** Returns when the last ping arrived; before the first, when the peer became known. */
  public long lastContact() {
    return lastContact;
  }

  /** Returns the random number of the peer's process, or 0 before its first ping. */
  public long epoch() {
    return last == null ? 0 : last.epoch();
  }

  public int leaders() {
    return last == null ? 0 : last.leaders();
  }

  public int replicas() {
    return last == null ? 0 : last.replicas();
  }

  int groupsMax() {
    return last == null ? Integer.MAX_VALUE : last.traits().groupsMax();
  }

  boolean isDiskFull() {
    return last != null && (last.flags() & Ping.DISK_FULL) != 0;
  }

  /** Returns whether a replica has not caught up with its leader since the host started. */
  boolean isCatchingUp() {
    return last != null && (last.flags() & Ping.CATCHING_UP) != 0;
  }

  boolean isDiskSlow() {
    return last != null && (last.flags() & Ping.DISK_SLOW) != 0;
  }

  public boolean isDraining() {
    return last != null && (last.flags() & Ping.DRAINING) != 0;
  }

  public boolean isDecommissioning() {
    return last != null && (last.flags() & Ping.DECOMMISSIONING) != 0;
  }

  /** Returns whether the peer is opening or closing its replicas. */
  public boolean isRestarting() {
    return last != null && (last.flags() & Ping.RESTARTING) != 0;
  }

  /** Returns the peer's election timeout, or 0 before its first ping. */
  public int electionTimeoutMs() {
    return last == null ? 0 : last.electionTimeoutMs();
  }

  /** Returns the peer's bound on clock drift, or 0 before its first ping. */
  public int clockDriftMaxPercent() {
    return last == null ? 0 : last.clockDriftMaxPercent();
  }

  /** Returns the size of the peer's states, as last reported and estimated since. */
  PeerStates states() {
    return states;
  }

  /** Returns the last ping, or null. */
  Ping last() {
    return last;
  }

  void heard(Ping ping, long ownEpoch, long now) {
    if (ping.epoch() != epoch()) {
      since = now;
      roundTripMin = Long.MAX_VALUE;
      hasEchoed = false;
    }
    lastContact = now;
    last = ping;
    hasEnded = false;
    if (ping.echoEpoch() == ownEpoch) {
      echoed = ping.echoSentAt();
      hasEchoed = true;
    }
  }

  /** Records a round trip, and returns by how much it exceeds the shortest one. */
  long excessRoundTrip(long nanos) {
    roundTripMin = Math.min(roundTripMin, nanos);
    return nanos - roundTripMin;
  }

  /** Records that the peer's process has ended. */
  void gone() {
    hasEchoed = false;
    hasEnded = true;
  }

  /** Returns whether the peer's process has ended since its last ping. */
  public boolean hasEnded() {
    return hasEnded;
  }

  /**
   * Returns whether pings arrive and show that the local ones arrive too.
   *
   * @param echoNanosMax the maximum age of the echoed ping
   */
  boolean answers(long timeoutNanos, long echoNanosMax, long now) {
    return hasEchoed && now - lastContact < timeoutNanos && now - echoed < echoNanosMax;
  }

  /** Returns whether the state has changed. */
  boolean becomes(NodeLiveness.State next, long now) {
    if (next == state) {
      return false;
    }
    since = now;
    state = next;
    return true;
  }
}
