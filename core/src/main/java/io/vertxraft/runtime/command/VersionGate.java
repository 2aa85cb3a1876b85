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
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * Raises the group's effective application and format versions on the leader, and keeps out the
 * commands and members that do not fit it. Confined to the node's context.
 *
 * <p>Invariant: a command enters the log only behind an entry that has raised the version as far as
 * the command requires. The versions that members report decide only when to raise it. A member
 * that is downgraded after its report stops at that entry. A raise ends the possibility of a
 * rollback, so it also waits until every member has replayed its log with its new code.
 *
 * <p>Invariant (I28): an entry that raises the format version follows a command or an earlier raise
 * only if the operator has finalized the upgrade, by a request or by the leader's options.
 */
public final class VersionGate {

  /** Marks a raise that converts the state, in the otherwise unused field {@code acknowledged}. */
  private static final long CONVERTS = 1;

  /** Marks, in the same field, a raise to a version under which the leader evaluates commands. */
  private static final long EVALUATES = 2;

  private final MemberContext parts;
  private final RaftCore core;
  private final int supported;
  private final int supportedFormat;
  private final IntPredicate evaluatesAt;
  private final AppliedState applied;
  private final LongSupplier logTimeMs;

  /** This member's last term as leader, its start time, and the versions appended in it. */
  private long term;

  private long leadingSince;
  private int appended;
  private int appendedFormat;

  /**
   * Creates the gate of one member.
   *
   * @param applied the state as far as this member has applied the log
   * @param logTimeMs the leader's log time
   * @param evaluatesAt whether the leader evaluates commands under an application version
   */
  public VersionGate(
      MemberContext parts, AppliedState applied, LongSupplier logTimeMs, IntPredicate evaluatesAt) {
    this.evaluatesAt = evaluatesAt;
    this.parts = parts;
    this.core = parts.core();
    this.supported = parts.stateMachine().applicationVersion();
    this.supportedFormat = parts.stateMachine().formatVersion();
    this.applied = applied;
    this.logTimeMs = logTimeMs;
  }

  /** Returns the version that holds, at least, at the end of this leader's log. */
  int effective() {
    return Math.max(applied.applicationVersion(), term == core.term() ? appended : 0);
  }

  private int effectiveFormat() {
    return Math.max(applied.formatVersion(), term == core.term() ? appendedFormat : 0);
  }

  /** Returns whether this member supports a newer format version than it has applied. */
  public boolean hasOlderFormat() {
    return supportedFormat > applied.formatVersion();
  }

  /** Returns whether the group has applied no command, as far as this member knows. */
  private boolean isUnused() {
    return core.log().firstIndex() == 1 && !applied.hasCommands();
  }

  /** An initial member that has never run keeps no new group on an older format. */
  private boolean isAbsent(Progress follower) {
    MembershipEntry.Member member = core.log().memberships().inForce().member(follower.nodeId());
    return member != null && member.isAbsent() && follower.applicationVersion() < 0;
  }

  /** Returns whether the first commands of a group should wait for its format version. */
  boolean awaitsFormat() {
    if (!lacksFirstFormat()) {
      return false;
    }
    raiseIfSupported();
    return lacksFirstFormat()
        && (isNew() || !isLogApplied())
        && core.dataFollowers().stream()
            .allMatch(f -> f.applicationVersion() < 0 || f.formatVersion() > 0);
  }

  private boolean lacksFirstFormat() {
    return supportedFormat > 0 && effectiveFormat() == 0 && isUnused();
  }

  private boolean isLogApplied() {
    return applied.index() >= core.log().lastIndex();
  }

  private boolean isNew() {
    return parts.scheduler().nanoTime() - leadingSince < parts.electionTimeoutNanos();
  }

  /** Appends a raise if this member leads and all members, learners included, support one. */
  void raiseIfSupported() {
    if ((supported <= effective() && supportedFormat <= effectiveFormat()) || !core.isLeader()) {
      return;
    }
    long now = parts.scheduler().nanoTime();
    enterTerm(now);
    boolean raisesFormat =
        parts.options().isAutoFinalizeUpgrade() || (lacksFirstFormat() && isLogApplied());
    int common = supported;
    int commonFormat = raisesFormat ? supportedFormat : 0;
    for (Progress follower : core.dataFollowers()) {
      boolean answers = answers(follower, now);
      common = Math.min(common, answers && !replays(follower) ? follower.applicationVersion() : 0);
      if (commonFormat > 0 && !isAbsent(follower)) {
        boolean counts = answers && (isUnused() || !follower.isRecovering());
        commonFormat = Math.min(commonFormat, counts ? follower.formatVersion() : 0);
      }
    }
    if (mayRaise()) {
      raise(common, commonFormat);
    }
  }

  private void enterTerm(long now) {
    if (term != core.term()) {
      term = core.term();
      leadingSince = now;
      appended = 0;
      appendedFormat = 0;
    }
  }

  /** Returns whether this leader has replayed its log, and may append to it. */
  boolean mayRaise() {
    return core.isRecovered() && core.leadership().mayAppend();
  }

  private void raise(int version, int formatVersion) {
    if (version > effective() || formatVersion > effectiveFormat()) {
      int before = effective();
      appended = Math.max(version, before);
      appendedFormat = Math.max(formatVersion, effectiveFormat());
      List<byte[]> entries = new ArrayList<>();
      for (int step = Math.min(before + 1, appended); step <= appended; step++) {
        // Each conversion has its own entry, which records it for the members that replay the log.
        boolean converts = step > before && parts.stateMachine().wantsWakeUpAt(step);
        if (converts || step == appended) {
          boolean switches = evaluatesAt.test(step) && !evaluatesAt.test(before);
          entries.add(entry(step, (converts ? CONVERTS : 0) | (switches ? EVALUATES : 0)));
        }
      }
      parts.host().step(raft -> raft.propose(entries));
    }
  }

  private byte[] entry(int version, long marks) {
    int pair = version | (appendedFormat << Envelope.FORMAT_VERSION_SHIFT);
    byte[] entry =
        marks != 0
            ? Envelope.allocate(Envelope.Kind.APPLICATION_VERSION, false, false, 0, pair, marks, 0)
            : Envelope.applicationVersion(pair);
    Envelope.stamp(entry, logTimeMs.getAsLong());
    return entry;
  }

  /** Returns whether the group converts its state at an entry that raises its version. */
  public static boolean converts(Envelope raise) {
    return (raise.acknowledged() & CONVERTS) != 0;
  }

  /** Returns whether only evaluated commands take effect after an entry that raises the version. */
  public static boolean startsEvaluation(Envelope raise) {
    return (raise.acknowledged() & EVALUATES) != 0;
  }

  /** Appends a raise of the format version, unless this leader's log already has one. */
  void raiseFormat(int formatVersion) {
    enterTerm(parts.scheduler().nanoTime());
    raise(0, formatVersion);
  }

  /** Returns the newest format version that any member is known to support. */
  int newestFormat() {
    return core.dataFollowers().stream()
        .mapToInt(Progress::formatVersion)
        .reduce(supportedFormat, Math::max);
  }

  /**
   * Returns the members that keep the group from its {@link #newestFormat}, each with the reason.
   *
   * @param since the time after which each follower must have been asked for its report
   */
  List<String> formatObstacles(long since) {
    int newest = newestFormat();
    List<String> obstacles = new ArrayList<>();
    if (supportedFormat < newest) {
      obstacles.add(format("%s supports only version %d", core.nodeId(), supportedFormat));
    }
    for (Progress follower : core.dataFollowers()) {
      if (isAbsent(follower)) {
        continue;
      }
      if (follower.applicationVersion() < 0 || follower.lastContact() - since <= 0) {
        obstacles.add(follower.nodeId() + " does not answer");
      } else if (follower.formatVersion() < newest) {
        obstacles.add(
            format("%s supports only version %d", follower.nodeId(), follower.formatVersion()));
      } else if (follower.isRecovering()) {
        obstacles.add(follower.nodeId() + " has not replayed its log yet");
      }
    }
    return obstacles;
  }

  private boolean replays(Progress follower) {
    return follower.isRecovering() && !(isUnused() && isNew());
  }

  private boolean answers(Progress follower, long now) {
    return follower.applicationVersion() >= 0
        && now - follower.lastSeen() < parts.electionTimeoutNanos();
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
    return !core.isReady()
        || (isNew()
            && core.dataFollowers().stream()
                .anyMatch(f -> f.applicationVersion() < 0 || replays(f)));
  }

  /** Returns the rejection of a command that is not admitted. */
  Rejected rejection(int required) {
    long now = parts.scheduler().nanoTime();
    List<String> lagging = new ArrayList<>();
    if (supported < required) {
      lagging.add(format("%s supports only version %d", core.nodeId(), supported));
    }
    for (Progress follower : core.dataFollowers()) {
      if (!answers(follower, now)) {
        lagging.add(follower.nodeId() + " does not answer");
      } else if (follower.applicationVersion() < required) {
        lagging.add(
            format(
                "%s supports only version %d", follower.nodeId(), follower.applicationVersion()));
      } else if (replays(follower)) {
        lagging.add(follower.nodeId() + " has not replayed its log yet");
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
    if (required > applied.applicationVersion()
        && failure instanceof Rejected rejected
        && rejected.reason() == Rejected.Reason.INVALID_COMMAND) {
      return new Rejected(
          Rejected.Reason.VERSION_UNSUPPORTED,
          format(
              "the command needs application version %d, but the group is at version %d (the leader"
                  + " %s cannot decode it): run version %1$d on all members, or remove those that cannot",
              required, applied.applicationVersion(), leaderId),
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
    for (Progress follower : core.dataFollowers()) {
      int version = follower.applicationVersion();
      if (follower.nodeId().equals(nodeId) && version >= 0 && version < effective()) {
        return format(
            "%s supports only application version %d, but the group is at version %d: upgrade it"
                + " first",
            nodeId, version, effective());
      }
      if (follower.nodeId().equals(nodeId)
          && version >= 0
          && follower.formatVersion() < effectiveFormat()) {
        return nodeId
            + " runs an earlier release of vertx-raft than the group needs: upgrade it first";
      }
    }
    return null;
  }
}
