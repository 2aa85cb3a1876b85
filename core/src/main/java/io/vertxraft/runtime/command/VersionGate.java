package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.consensus.Progress;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.context.MemberContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Raises the group's effective application version on the leader, and keeps out the commands and
 * members that do not fit it. Confined to the node's context.
 *
 * <p>Invariant: a command enters the log only behind an entry that has raised the version as far as
 * the command requires. The versions that members report decide only when to raise it. A member
 * that is downgraded after its report stops at that entry.
 */
public final class VersionGate {
  private final MemberContext parts;
  private final RaftCore core;
  private final int supported;
  private final IntSupplier applied;
  private final LongSupplier logTimeMs;

  /** This member's last term as leader, its start time, and the version appended in it. */
  private long term;

  private long leadingSince;
  private int appended;

  /**
   * Creates the gate of one member.
   *
   * @param applied the effective version as far as this member has applied the log
   * @param logTimeMs the leader's log time
   */
  public VersionGate(MemberContext parts, IntSupplier applied, LongSupplier logTimeMs) {
    this.parts = parts;
    this.core = parts.core();
    this.supported = parts.stateMachine().applicationVersion();
    this.applied = applied;
    this.logTimeMs = logTimeMs;
  }

  /** Returns the version that holds, at least, at the end of this leader's log. */
  private int effective() {
    return Math.max(applied.getAsInt(), term == core.term() ? appended : 0);
  }

  /** Appends a raise if this member leads and all members, learners included, support one. */
  void raiseIfSupported() {
    if (supported <= effective() || !core.isLeader()) {
      return;
    }
    long now = parts.scheduler().nanoTime();
    if (term != core.term()) {
      term = core.term();
      leadingSince = now;
      appended = 0;
    }
    int common = supported;
    for (Progress follower : core.followers()) {
      common = Math.min(common, answers(follower, now) ? follower.applicationVersion() : 0);
    }
    if (common > effective() && core.leadership().mayAppend()) {
      appended = common;
      byte[] entry = Envelope.applicationVersion(common);
      Envelope.stamp(entry, logTimeMs.getAsLong());
      parts.host().step(raft -> raft.propose(List.of(entry)));
    }
  }

  private boolean answers(Progress follower, long now) {
    return follower.applicationVersion() >= 0 && now - follower.lastSeen() < electionTimeoutNanos();
  }

  /** Returns whether this leader may append a command now. */
  boolean admits(int required) {
    if (required > 0 && required > effective()) {
      raiseIfSupported();
      return required <= effective();
    }
    return true;
  }

  /**
   * Returns whether a command that is not admitted should wait: this leader is new, and has not
   * applied its log or heard from every member yet.
   */
  boolean isUndecided(int required) {
    if (required > supported) {
      return false;
    }
    boolean isNew = parts.scheduler().nanoTime() - leadingSince < electionTimeoutNanos();
    return !core.isReady()
        || (isNew && core.followers().stream().anyMatch(f -> f.applicationVersion() < 0));
  }

  /** Returns the rejection of a command that is not admitted. */
  Rejected rejection(int required) {
    long now = parts.scheduler().nanoTime();
    List<String> lagging = new ArrayList<>();
    if (supported < required) {
      lagging.add(format("%s supports only version %d", core.nodeId(), supported));
    }
    for (Progress follower : core.followers()) {
      if (!answers(follower, now)) {
        lagging.add(follower.nodeId() + " does not answer");
      } else if (follower.applicationVersion() < required) {
        lagging.add(
            format(
                "%s supports only version %d", follower.nodeId(), follower.applicationVersion()));
      }
    }
    return new Rejected(
        Rejected.Reason.VERSION_UNSUPPORTED,
        format(
            "the command needs application version %d, but the group is at version %d (%s): run"
                + " version %1$d on all members, or remove those that cannot",
            required, effective(), String.join(", ", lagging)),
        null);
  }

  /**
   * Returns the failure of a forwarded command. A leader that is too old for a command cannot
   * decode it, so only this member knows that the cause is the version.
   */
  RaftException explained(RaftException failure, int required, String leaderId) {
    if (required > applied.getAsInt()
        && failure instanceof Rejected rejected
        && rejected.reason() == Rejected.Reason.INVALID_COMMAND) {
      return new Rejected(
          Rejected.Reason.VERSION_UNSUPPORTED,
          format(
              "the command needs application version %d, but the group is at version %d (the leader"
                  + " %s cannot decode it): run version %1$d on all members, or remove those that cannot",
              required, applied.getAsInt(), leaderId),
          null);
    }
    return failure;
  }

  /** Returns why a node is too old to join, or null. A member that is too old can still leave. */
  public String obstacle(String nodeId) {
    MembershipEntry.Member member = core.log().memberships().inForce().member(nodeId);
    if (member == null || member.arrival() != MembershipEntry.Arrival.NEW) {
      return null;
    }
    for (Progress follower : core.followers()) {
      int version = follower.applicationVersion();
      if (follower.nodeId().equals(nodeId) && version >= 0 && version < effective()) {
        return format(
            "%s supports only application version %d, but the group is at version %d: upgrade it"
                + " first",
            nodeId, version, effective());
      }
    }
    return null;
  }

  private long electionTimeoutNanos() {
    return TimeUnit.MILLISECONDS.toNanos(parts.options().getElectionTimeoutMs());
  }
}
