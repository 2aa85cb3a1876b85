package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.FollowerStatus;
import io.vertxraft.LeaderLease;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.Sentence.Evidence;
import io.vertxraft.console.Sentence.Severity;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Findings on members' alarms and conditions, as reported by themselves or by the leader. */
final class MemberFindings {
  /** The alarms that all members raise for one problem. */
  private static final List<String> OF_GROUP = List.of(RaftAlarm.NO_LEADER, RaftAlarm.STATE_LIMIT);

  private final ClusterView view;
  private final List<Sentence> sentences;

  private MemberFindings(ClusterView view, List<Sentence> sentences) {
    this.view = view;
    this.sentences = sentences;
  }

  static void add(ClusterView view, QuorumVerdict verdict, List<Sentence> sentences) {
    MemberFindings findings = new MemberFindings(view, sentences);
    findings.alarms(verdict);
    SnapshotFindings snapshots = new SnapshotFindings(sentences);
    view.fresh().stream()
        .filter(member -> member.status().getState() == NodeState.RUNNING)
        .forEach(
            member -> {
              findings.ofMember(member);
              snapshots.ofMember(member);
            });
    view.claimant().ifPresent(findings::ofLeader);
  }

  private record Raised(MemberReport reporter, RaftAlarm alarm) {}

  /** Adds one finding per problem, however many members have raised an alarm for it. */
  private void alarms(QuorumVerdict verdict) {
    Map<String, List<Raised>> problems = new LinkedHashMap<>();
    for (MemberReport member : view.fresh()) {
      for (RaftAlarm alarm : member.status().getAlarms()) {
        boolean isShared = alarm.getPeerId() != null || OF_GROUP.contains(alarm.getCode());
        String subject = isShared ? "peer " + alarm.getPeerId() : "node " + member.nodeId();
        if (member.status().getState() == NodeState.RUNNING && !isExplained(verdict, alarm)) {
          problems
              .computeIfAbsent(alarm.getCode() + " " + subject, key -> new ArrayList<>())
              .add(new Raised(member, alarm));
        }
      }
    }
    for (List<Raised> raised : problems.values()) {
      RaftAlarm first = raised.get(0).alarm();
      // Without a leader, the findings on the quorum already name the problem.
      boolean repeats = RaftAlarm.NO_LEADER.equals(first.getCode()) && verdict.leader().isEmpty();
      // Quote the alarm, so that operators can search the member's log for it.
      sentences.add(
          new Sentence(
              repeats ? Severity.INFO : severity(first),
              format(
                  "%s %s: %s",
                  Words.list(raised.stream().map(one -> one.reporter().nodeId()).toList()),
                  raised.size() == 1 ? "reports" : "report",
                  Words.plain(first.getText())),
              raised.stream().map(MemberFindings::evidence).toList()));
    }
  }

  private static Evidence evidence(Raised raised) {
    return Explainer.fact(raised.reporter(), "for " + Words.duration(raised.alarm().getAgeMs()));
  }

  /** The finding on an absent member has these alarms as its evidence. */
  private static boolean isExplained(QuorumVerdict verdict, RaftAlarm alarm) {
    return RaftAlarm.DISK_FULL.equals(alarm.getCode())
        || (RaftAlarm.PEER_UNREACHABLE.equals(alarm.getCode())
            && verdict.member(alarm.getPeerId()).filter(m -> m.condition().isAbsent()).isPresent());
  }

  private void ofMember(MemberReport member) {
    RaftStatus status = member.status();
    if (status.isIsolated() && status.getReplicaVerdict() != ReplicaVerdict.DIVERGED) {
      add(
          Severity.WARNING,
          format("%s is being repaired and rejects reads meanwhile", member.nodeId()),
          member,
          "isolated");
    }
    if (status.getDamage() != null) {
      add(
          Severity.WARNING,
          format(
              "%s has lost entries and does not vote or count for the quorum until a"
                  + " leader restores them",
              member.nodeId()),
          member,
          Words.plain(status.getDamage()));
    }
    if (status.getStorageShortage() != null) {
      add(
          Severity.WARNING,
          format(
              status.getWitness() == null
                  ? "%s rejects entries because of low disk space"
                  : "the witness %s is full, and rejects entries",
              member.nodeId()),
          member,
          Words.plain(status.getStorageShortage()));
    }
    if (status.isRecovering() && !SnapshotFindings.isLoading(status)) {
      add(
          Severity.WARNING,
          format(
              "%s is replaying its log and rejects reads until it has finished", member.nodeId()),
          member,
          format("applied %d of %d", status.getAppliedIndex(), status.getLastIndex()));
    }
  }

  private static Severity severity(RaftAlarm alarm) {
    if (RaftAlarm.isCritical(alarm.getCode())) {
      return Severity.CRITICAL;
    }
    // An expiry warning comes weeks before it affects the group.
    return RaftAlarm.CERTIFICATE_EXPIRES.equals(alarm.getCode()) ? Severity.INFO : Severity.WARNING;
  }

  private void ofLeader(MemberReport leader) {
    RaftStatus status = leader.status();
    if (status.getTransferTarget() != null) {
      add(
          Severity.WARNING,
          format(
              "%s is transferring leadership to %s; commands wait during the last step",
              leader.nodeId(), status.getTransferTarget()),
          leader,
          "leads term " + status.getTerm());
    }
    for (FollowerStatus follower : status.getFollowers()) {
      if (follower.isClockSuspect()) {
        add(
            Severity.WARNING,
            format(
                "The clock of %s exceeds the drift that leases allow, so %s does not"
                    + " count for leases",
                follower.getNodeId(), follower.getNodeId()),
            leader,
            "clock suspect");
      }
      if (follower.isDamaged() && !saysItself(follower.getNodeId())) {
        add(
            Severity.WARNING,
            format(
                "%s has lost entries and does not count for the quorum, according to %s",
                follower.getNodeId(), leader.nodeId()),
            leader,
            "corrupt log");
      }
    }
    lease(leader, status.getLeaderLease());
  }

  private boolean saysItself(String nodeId) {
    return view.member(nodeId)
        .filter(view::isFresh)
        .filter(member -> member.status().getDamage() != null)
        .isPresent();
  }

  private void lease(MemberReport leader, LeaderLease lease) {
    if (leader.status().isQuiescent()) {
      add(
          Severity.INFO,
          "The group is idle, so it sends no heartbeats until its next request. Contact ages come from the pings between the hosts",
          leader,
          "quiescent");
    } else if (lease.valid()) {
      add(
          Severity.INFO,
          format("The lease of %s is valid", leader.nodeId()),
          leader,
          format(
              "expires in %s unless renewed", Words.duration(lease.getRemainingMicros() / 1_000)));
    } else if (!lease.isInUse()) {
      add(
          Severity.INFO,
          format(
              "Lease reads are not in use on %s, so it is replaced immediately if it crashes",
              leader.nodeId()),
          leader,
          "lease not in use");
    } else {
      add(
          Severity.INFO,
          format("%s has no valid lease: lease reads need a round of heartbeats", leader.nodeId()),
          leader,
          "lease " + lease.getState().name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }
  }

  private void add(Severity severity, String text, MemberReport source, String fact) {
    sentences.add(Sentence.of(severity, text, Explainer.fact(source, fact)));
  }
}
