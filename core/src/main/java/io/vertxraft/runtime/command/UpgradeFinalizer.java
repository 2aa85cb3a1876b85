package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftNode;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Executes {@link RaftNode#finalizeUpgrade} on the leader. It waits up to an election timeout for a
 * new report of every member, appends the raise, and waits until that is applied. A request that is
 * rejected leaves nothing behind. Confined to the node's context.
 */
public final class UpgradeFinalizer {
  private final MemberContext parts;
  private final RaftCore core;
  private final VersionGate gate;
  private final AppliedState applied;

  /** The request in flight, which concurrent calls share; null if there is none. */
  private Promise<Integer> request;

  private long term;
  private long requestedAt;
  private RaftScheduler.Timer timer;

  /** The format version at the end of the log, once it is the newest; 0 until then. */
  private int appended;

  /** Creates the finalizer of one member. */
  public UpgradeFinalizer(MemberContext parts, VersionGate gate, AppliedState applied) {
    this.parts = parts;
    this.core = parts.core();
    this.gate = gate;
    this.applied = applied;
  }

  /** Starts a request, and returns the format version that the group then uses. */
  public Future<Integer> run() {
    if (request != null) {
      return request.future();
    }
    Promise<Integer> started = Promise.promise();
    request = started;
    term = core.term();
    requestedAt = parts.scheduler().nanoTime();
    appended = 0;
    expireAfter(parts.options().getElectionTimeoutMs());
    turnEnded();
    return started.future();
  }

  /** Returns whether no request is in flight. */
  public boolean isIdle() {
    return request == null;
  }

  /** Advances the request in flight. */
  public void turnEnded() {
    if (request == null) {
      return;
    }
    boolean leads = core.isLeader() && core.term() == term;
    int target = appended > 0 ? appended : gate.newestFormat();
    if ((leads || appended > 0) && applied.formatVersion() >= target && isInformed()) {
      end().complete(applied.formatVersion());
    } else if (!leads) {
      fail(Rejections.notLeader(parts), Unknown.Reason.LEADERSHIP_LOST);
    } else if (appended == 0 && gate.mayRaise() && gate.formatObstacles(requestedAt).isEmpty()) {
      appended = target;
      expireAfter(parts.options().getApplyTimeoutMs());
      gate.raiseFormat(target);
    }
  }

  /** A new leader does not know yet whether a follower supports a newer format than it does. */
  private boolean isInformed() {
    return appended > 0
        || isOverdue()
        || core.dataFollowers().stream().allMatch(follower -> follower.applicationVersion() >= 0);
  }

  private boolean isOverdue() {
    return timer == null;
  }

  private void expireAfter(long ms) {
    if (timer != null) {
      timer.cancel();
    }
    timer = parts.scheduler().schedule(TimeUnit.MILLISECONDS.toNanos(ms), this::expire);
  }

  private void expire() {
    timer = null;
    turnEnded();
    if (request != null && isOverdue()) {
      fail(rejection(), Unknown.Reason.DEADLINE);
    }
  }

  private Rejected rejection() {
    List<String> obstacles = gate.formatObstacles(requestedAt);
    if (obstacles.isEmpty()) {
      return new Rejected(
          Rejected.Reason.NOT_LEADER,
          format(
              "the leader %s is starting or transferring leadership, so the upgrade is not"
                  + " finalized: retry",
              core.nodeId()),
          null);
    }
    return new Rejected(
        Rejected.Reason.VERSION_UNSUPPORTED,
        format(
            "the group cannot switch from format version %d to %d (%s): run the new release on all"
                + " members, or remove those that cannot, and retry",
            applied.formatVersion(), gate.newestFormat(), String.join(", ", obstacles)),
        null);
  }

  /** Fails the request in flight, because the member no longer applies its log. */
  public void stop() {
    if (request != null) {
      fail(
          new Rejected(Rejected.Reason.SHUTTING_DOWN, core.nodeId() + " has stopped", null),
          Unknown.Reason.NODE_STOPPED);
    }
  }

  private void fail(Rejected beforeAppend, Unknown.Reason afterAppend) {
    String message =
        format(
            "the switch to format version %d is in the log of %s, but may not be committed: retry",
            appended, core.nodeId());
    end().fail(appended == 0 ? beforeAppend : new Unknown(afterAppend, message, null));
  }

  private Promise<Integer> end() {
    Promise<Integer> ended = request;
    request = null;
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
    return ended;
  }
}
