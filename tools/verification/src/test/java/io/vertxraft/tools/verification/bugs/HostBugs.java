package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;
import static io.vertxraft.tools.verification.bugs.SourceEdits.runtime;

import java.util.ArrayList;
import java.util.List;

/** Injectable bugs of hosts, nearly all reported in another implementation. */
final class HostBugs {
  private HostBugs() {}

  static List<PlantedBug> all() {
    List<PlantedBug> all = new ArrayList<>(wakeUps());
    all.addAll(quiescence());
    all.addAll(lifecycle());
    all.addAll(operation());
    return all;
  }

  private static PlantedBug bug(String name, String source, String rule, SourceEdit... edits) {
    return new PlantedBug(name, source, name, List.of(edits), null, rule);
  }

  private static List<PlantedBug> wakeUps() {
    return List.of(
        bug(
            "node-loss-wakes-nobody",
            "pingcap/tidb 34906",
            "L4",
            consensus(
                "Follower", "if (isQuiescent() && quiescence.isLost(leaderId)) {", "if (false) {")),
        bug(
            "follower-sleeps-again-by-itself",
            "tikv 16429",
            "L4",
            consensus(
                "Quiescence",
                "wake(WakeCause.MESSAGE, now);",
                "if (!(message instanceof io.vertxraft.protocol.PreVoteRequest)) wake(WakeCause.MESSAGE, now);")),
        bug(
            "leader-hash-ignored",
            "cockroach 315",
            "L4",
            runtime("host.liveness.LeaderDigests", "ledHash ^ shared.followed.hash", "0")),
        bug(
            "stalled-host-answers-pings",
            "tikv 18916",
            "L4",
            runtime(
                "host.liveness.HostLiveness", "stalls.check(areMostDisksSlow(now), now)", "null")),
        bug(
            "returning-follower-never-repaired",
            "cockroach 9446",
            "L4",
            consensus(
                "LeaderQuiescence",
                "this::needsHeartbeat",
                "each -> acknowledged.containsKey(each.nodeId()) && needsHeartbeat(each)")),
        bug(
            "epoch-ignored",
            "tikv 19219",
            "L4",
            consensus(
                "LeaderQuiescence",
                "epoch == state.quiescence().liveness().epoch(nodeId)",
                "true")));
  }

  private static List<PlantedBug> quiescence() {
    return List.of(
        bug(
            "leader-stops-after-sending",
            "cockroach 9372",
            "R-37",
            consensus("LeaderQuiescence", "isDead(each, now) || sleeps(each)", "true")),
        bug(
            "feature-bit-assumed",
            "tikv 7747",
            "R-37",
            consensus(
                "LeaderQuiescence",
                "isDead(each, now) || isCaughtUp(each)",
                "isDead(each, now) || each.countedIndex() == state.log().lastIndex()"),
            consensus(
                "LeaderQuiescence",
                "isDead(each, now) || sleeps(each)",
                "isDead(each, now) || sleeps(each) || !each.isHosted()")),
        bug(
            "quiescence-during-a-change",
            "tikv 6672",
            "L5",
            consensus(
                "LeaderQuiescence",
                "private boolean isChanging() {",
                "private boolean isChanging() { if (true) return false;")),
        bug(
            "waking-renews-the-lease",
            "cockroach 133672",
            "R-39",
            consensus(
                "LeaderQuiescence",
                "leader.resume(now);",
                "leader.rounds().woke(now); leader.resume(now);"),
            consensus(
                "HeartbeatRounds",
                "boolean hasReads() {",
                "void woke(long now) { lease.extend(now); } boolean hasReads() {"),
            consensus(
                "Lease",
                "void giveUp() {",
                """
                void extend(long now) {
                  promised = true;
                  until = now + settings.leaseNanos(settings.electionTimeoutNanos());
                }
                void giveUp() {\
                """)));
  }

  private static List<PlantedBug> lifecycle() {
    return List.of(
        bug(
            "incarnation-reused",
            "braft 203",
            "I21",
            runtime(
                "host.replica.ReplicaStorage",
                "private final ReplicaRecord record;",
                "private final ReplicaRecord record; private String nodeId;"),
            runtime(
                "host.replica.ReplicaStorage",
                "RecoveredLog log = opened.recovered();",
                "RecoveredLog log = opened.recovered(); nodeId = identity.nodeId();"),
            runtime(
                "host.replica.ReplicaStorage",
                "public RecoveredLog recovered() {",
                """
                public long incarnation() {
                  var founder = record.charter().firstEntry().member(nodeId);
                  return founder == null ? super.incarnation() : founder.incarnation();
                }
                public RecoveredLog recovered() {\
                """)),
        bug(
            "deletion-before-tombstone",
            "ratis 148",
            "I20",
            runtime(
                "host.replica.LocalReplicas",
                "run.node().control().markDestroyed();",
                "run.node().control().markDestroyed(); run.node().stateMachine().destroy();")),
        bug(
            "deletion-on-append",
            "yugabyte-db 82",
            "I20",
            runtime("host.replica.Inventory", "view.committed();", "view.configuration();"),
            runtime(
                "host.replica.Inventory",
                "view.committedIndex(),",
                "view.committedIndex() + (proof == view.committed() ? 0 : 1),")),
        bug(
            "founders-not-stored",
            "ratis 1564",
            "L4",
            runtime(
                "host.replica.LocalReplicas",
                ".create(groupId, record.encode())",
                """
                .create(groupId, record.stage() == ReplicaRecord.Stage.PREPARED ? new byte[0] : record.encode())
                .map(stored -> new GroupCatalog.Replica(groupId, stored.incarnation(), record.encode()))\
                """)));
  }

  private static List<PlantedBug> operation() {
    return List.of(
        bug(
            "balancing-to-a-recovering-node",
            "redpanda 2092",
            "R-37",
            runtime(
                "host.balancing.LeaderBalancer",
                "now - peer.since() >= STABLE_TIMEOUTS",
                "now - peer.since() >= 0")),
        bug(
            "drain-means-priority-0",
            "redpanda 23973",
            "L4",
            consensus(
                "Eligibility",
                "isNeededToLead) && !isDamaged()",
                "isNeededToLead) && !draining.getAsBoolean() && !isDamaged()")),
        bug(
            "empty-host-trusts-the-first-roster",
            "classic",
            "I38",
            runtime(
                "host.liveness.UnknownHosts",
                "(roster.cluster() != 0 && !roster.nodes().isEmpty())",
                "true")));
  }
}
