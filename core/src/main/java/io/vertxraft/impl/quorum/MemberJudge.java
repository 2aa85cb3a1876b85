package io.vertxraft.impl.quorum;

import io.vertxraft.FollowerStatus;
import io.vertxraft.NodeState;
import io.vertxraft.PeerContact;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.event.EventCodes;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Derives a member's condition from its own report and those of the others.
 *
 * @param observer the member that collected the reports
 * @param progress classifies a follower that responds to the leader, as {@code UP}, {@code
 *     CATCHING_UP} or {@code BEHIND}
 */
record MemberJudge(
    Observation observer,
    List<Observation> observations,
    long silentAfterMs,
    Function<FollowerStatus, MemberCondition> progress) {

  private record Finding(MemberCondition condition, String detail) {}

  /**
   * Judges a member.
   *
   * @param leader the leader whose view applies, or null to rely on the member's own report
   */
  MemberVerdict judge(Observation member, boolean voter, Observation leader) {
    Finding found = member.fresh() ? ownProblem(member.status()) : null;
    if (found == null && ignores(leader == null ? observer : leader, member.nodeId())) {
      found = new Finding(MemberCondition.OTHER_GROUP, null);
    }
    if (found == null) {
      boolean follows = leader != null && !leader.nodeId().equals(member.nodeId());
      found = follows ? asFollower(member, leader) : alone(member);
    }
    if (found.condition() == MemberCondition.UP && member.isStopping()) {
      found = new Finding(MemberCondition.STOPPING, null);
    }
    if (found.condition() == MemberCondition.UP && leader != null && isReplaying(member, leader)) {
      found = new Finding(MemberCondition.RECOVERING, null);
    }
    return new MemberVerdict(
        member.nodeId(), voter, found.condition(), found.detail(), silenceMs(member));
  }

  /** A replay needs a leader. Either report may be the newer one, so both must show its end. */
  private static boolean isReplaying(Observation member, Observation leader) {
    return (member.fresh() && member.status().isRecovering())
        || follower(leader, member.nodeId()).filter(FollowerStatus::isRecovering).isPresent();
  }

  /**
   * Returns whether a reporter drops a member's messages. A stranger that only shares the member's
   * id raises the same alarm, but that alarm does not quote the trouble of the member's contact.
   */
  private static boolean ignores(Observation reporter, String nodeId) {
    if (!reporter.isRunning()) {
      return false;
    }
    List<String> alarms =
        reporter.status().getAlarms().stream()
            .filter(alarm -> RaftAlarm.OTHER_GROUP.equals(alarm.getCode()))
            .filter(alarm -> nodeId.equals(alarm.getPeerId()))
            .map(RaftAlarm::getText)
            .filter(Objects::nonNull)
            .toList();
    return reporter.status().getContacts().stream()
        .filter(contact -> nodeId.equals(contact.getNodeId()) && contact.getTrouble() != null)
        .anyMatch(contact -> alarms.stream().anyMatch(text -> text.endsWith(contact.getTrouble())));
  }

  private static Finding ownProblem(RaftStatus status) {
    return switch (status.getState()) {
      case FAILED -> new Finding(MemberCondition.FAILED, status.getFailure());
      case STOPPED -> new Finding(MemberCondition.DOWN, "closed");
      case STARTING -> new Finding(MemberCondition.STARTING, null);
      case WAITING -> new Finding(MemberCondition.WAITING, null);
      case REMOVED -> new Finding(MemberCondition.REMOVED, null);
      case RUNNING -> storageProblem(status);
    };
  }

  private static Finding storageProblem(RaftStatus status) {
    for (RaftAlarm alarm : status.getAlarms()) {
      if (RaftAlarm.SECOND_GROUP.equals(alarm.getCode())) {
        return new Finding(MemberCondition.FAILED, alarm.getText());
      }
      if (RaftAlarm.DISK_FORGOT.equals(alarm.getCode())) {
        return new Finding(MemberCondition.DATA_LOST, "its directory is empty or outdated");
      }
    }
    if (status.getDamage() != null) {
      return new Finding(MemberCondition.DATA_LOST, status.getDamage());
    }
    if (status.getStorageShortage() == null) {
      return null;
    }
    return new Finding(
        status.getWitness() == null ? MemberCondition.DISK_FULL : MemberCondition.WITNESS_FULL,
        status.getStorageShortage());
  }

  private Finding alone(Observation member) {
    if (member.fresh() && member.failingMs() < 0) {
      return new Finding(MemberCondition.UP, null);
    }
    // A node that is not running cannot poll, so its failed requests say nothing about its peers.
    boolean polled = member.failingMs() >= 0 || member.status() != null || member.ageMs() > 0;
    boolean canPoll = observer.isRunning() || observer == member;
    return polled && canPoll ? absent(member) : new Finding(MemberCondition.UNKNOWN, null);
  }

  private Finding asFollower(Observation member, Observation leader) {
    FollowerStatus follower = follower(leader, member.nodeId()).orElse(null);
    if (follower == null || (member.fresh() && term(member) > term(leader))) {
      return new Finding(MemberCondition.UNKNOWN, null);
    }
    long contactMs = follower.getLastContactAgeMs();
    long heardMs = contactMs < 0 ? Long.MAX_VALUE : contactMs + leader.ageMs();
    boolean responds = member.fresh() && member.failingMs() < 0;
    if (heardMs > silentAfterMs && responds) {
      long sinceMs = Math.min(uptimeMs(member.status()), leader.status().getRoleSinceMs());
      return sinceMs <= silentAfterMs
          ? new Finding(MemberCondition.CATCHING_UP, "waiting for the leader's first contact")
          : new Finding(MemberCondition.UNREACHABLE, "no contact with leader " + leader.nodeId());
    }
    // A contact from before the requests began to fail does not show that the member still runs.
    if (heardMs > silentAfterMs || (member.failingMs() >= 0 && heardMs > member.failingMs())) {
      return absent(member);
    }
    return follower.isDamaged()
        ? new Finding(MemberCondition.DATA_LOST, "it has lost log entries")
        : new Finding(progress.apply(follower), null);
  }

  private static long uptimeMs(RaftStatus status) {
    long startTimeMs = status.getProcess().getStartTimeMs();
    return startTimeMs < 0 ? Long.MAX_VALUE : status.getTimeMs() - startTimeMs;
  }

  private static long term(Observation member) {
    return member.status().getTerm();
  }

  static Optional<FollowerStatus> follower(Observation leader, String nodeId) {
    return leader.status().getFollowers().stream()
        .filter(follower -> nodeId.equals(follower.getNodeId()))
        .findFirst();
  }

  private Finding absent(Observation member) {
    List<PeerContact> contacts =
        observations.stream()
            .filter(other -> other.fresh() && other.status().getState() != NodeState.STOPPED)
            .sorted(Comparator.comparing(other -> !other.leads()))
            .flatMap(other -> other.status().getContacts().stream())
            .filter(contact -> member.nodeId().equals(contact.getNodeId()))
            .toList();
    List<String> errors =
        contacts.stream().map(PeerContact::getTrouble).filter(Objects::nonNull).toList();
    if (errors.stream().anyMatch(EventCodes::isConnectionRefused)) {
      return new Finding(MemberCondition.DOWN, "connection refused");
    }
    // A relay accepts connections for a stopped member. One reporter may have missed its restart.
    List<PeerContact> heard = contacts.stream().filter(c -> c.getHeardAgeMs() >= 0).toList();
    if (!heard.isEmpty() && heard.stream().allMatch(PeerContact::isStopped)) {
      return new Finding(MemberCondition.DOWN, "graceful shutdown");
    }
    return new Finding(
        silenceMs(member) < 0 ? MemberCondition.NEVER_CONNECTED : MemberCondition.UNREACHABLE,
        errors.isEmpty() ? null : errors.get(0));
  }

  /** Returns the time since any reporting member last heard from a member; -1 if none has. */
  private long silenceMs(Observation member) {
    LongStream own = member.status() == null ? LongStream.empty() : LongStream.of(member.ageMs());
    LongStream others =
        observations.stream()
            .filter(other -> other.status() != null)
            .flatMapToLong(
                other ->
                    other.status().getContacts().stream()
                        .filter(contact -> member.nodeId().equals(contact.getNodeId()))
                        .filter(contact -> contact.getHeardAgeMs() >= 0)
                        .mapToLong(contact -> contact.getHeardAgeMs() + other.ageMs()));
    return LongStream.concat(own, others).min().orElse(-1);
  }
}
