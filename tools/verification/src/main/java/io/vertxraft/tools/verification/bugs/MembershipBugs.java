package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;
import static io.vertxraft.tools.verification.bugs.Stories.write;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.NodeState;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.run.Profile;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Bugs in membership changes, modelled on reports from other implementations. */
final class MembershipBugs {
  static final long T = 200;
  private static final long PATIENCE_MS = 100 * T;
  private static final long SEED = 3;

  /** Membership changes are safe and complete. */
  static final String CHANGES = "R-40";

  private static final PlantedBug PENDING_FORGOTTEN =
      new PlantedBug(
          "pending-configuration-forgotten",
          "camunda/camunda #58304",
          "A restarted member uses an outdated configuration.",
          List.of(
              SourceEdits.runtime(
                  "recovery.MemberRecovery",
                  "memberships.put(entry.index(), MembershipCodec.decode(entry));",
                  "if (entry.index() <= 1) memberships.put(entry.index(),"
                      + " MembershipCodec.decode(entry));")),
          MembershipBugs::aMemberStartsAgainAfterAChange,
          "I11");

  private static final PlantedBug SURVIVES_TRUNCATION =
      new PlantedBug(
          "configuration-survives-truncation",
          "camunda/camunda #57393",
          "A configuration stays in force after its entry is truncated.",
          List.of(consensus("MembershipLog", "entries.tailMap(index, true).clear();", "")),
          MembershipBugs::aLeaderIsCutOffWithAChange,
          "I11");

  private static final PlantedBug SURVIVES_INSTALL =
      new PlantedBug(
          "configuration-survives-install",
          "databendlabs/openraft #1808",
          "Installing a snapshot does not restore its configuration.",
          List.of(consensus("MembershipLog", "entries.put(index, asOfSnapshot);", "")),
          MembershipBugs::aMemberSleepsThroughAChange,
          "I11");

  private static final PlantedBug ONE_HALF_ELECTS =
      new PlantedBug(
          "one-half-elects",
          "classic",
          "During joint consensus, the new voters alone elect a leader.",
          List.of(
              consensus(
                  "Quorum",
                  "&& (!configuration.isJoint() || reached(configuration.outgoing(), test));",
                  ";")),
          MembershipBugs::theNewMembersAreCutOffInTheJointPhase,
          "I1");

  private static final PlantedBug ONE_HALF_COMMITS =
      new PlantedBug(
          "one-half-commits",
          "classic",
          "During joint consensus, the new voters alone commit entries.",
          List.of(
              consensus(
                  "Quorum",
                  "return configuration.isJoint()\n"
                      + "        ? Math.min(incoming, reachedValue(configuration.outgoing(),"
                      + " value))\n"
                      + "        : incoming;",
                  "return incoming;")),
          MembershipBugs::theOldMembersAreCutOffInTheJointPhase,
          "I7");

  private static final PlantedBug JOINER_VOTES_AT_ONCE =
      new PlantedBug(
          "joiner-votes-at-once",
          "etcd-io/etcd #6420",
          "New members count towards the quorum before they have responded.",
          List.of(
              consensus(
                  "MembershipSteps",
                  "wished.isPending() ? wished : seated(wished)",
                  "seated(wished)")),
          MembershipBugs::fourMembersAreAddedThatNeverCome,
          Stories.LIVENESS);

  private static final PlantedBug REMOVED_LEADER_LEADS_ON =
      new PlantedBug(
          "removed-leader-keeps-final-configuration",
          "rethinkdb/rethinkdb #4234",
          "A removed leader does not transfer leadership.",
          List.of(
              consensus(
                  "MembershipDriver",
                  "if (!state.configuration().voters().contains(state.nodeId())) {",
                  "if (false) {")),
          MembershipBugs::theLeaderIsRemoved,
          CHANGES);

  private static final PlantedBug REMOVED_VOTER_NEVER_CAMPAIGNS =
      new PlantedBug(
          "removed-voter-never-campaigns",
          "baidu/braft #407",
          "A member that alone holds the entry that removes it blocks the election.",
          List.of(
              consensus(
                  "MemberState",
                  "before.isKnown() && before.counts(nodeId(), incarnation)",
                  "false")),
          MembershipBugs::onlyTheRemovedMemberHasTheEntry,
          Stories.LIVENESS);

  private static final PlantedBug LEARNER_NEVER_CAMPAIGNS =
      new PlantedBug(
          "learner-never-campaigns",
          "classic",
          "A learner that alone has the latest log blocks the members that need its vote.",
          List.of(
              consensus(
                  "MemberState", "&& eligibility.isAskedByOutdatedCandidate(now)", "&& false")),
          MembershipBugs::onlyTheLearnerHasTheNewestLog,
          Stories.LIVENESS);

  private static final PlantedBug REMOVED_MEMBER_NEVER_TOLD =
      new PlantedBug(
          "removed-member-is-never-told",
          "etcd-io/etcd #796",
          "A leaving member stops receiving the log as soon as its removal starts.",
          List.of(
              consensus(
                  "MembershipSteps",
                  "view.silence(member.id()) >= FAREWELL_TIMEOUTS * electionTimeoutNanos",
                  "true")),
          MembershipBugs::aFollowerIsRemoved,
          CHANGES);

  private static final PlantedBug VOTERS_ASK_THEIR_OWN_LIST =
      new PlantedBug(
          "voters-ask-their-own-list",
          "apache/ratis #943",
          "A member follows only leaders that are in its own, outdated configuration.",
          List.of(
              consensus(
                  "Admission",
                  "!isReply(message) && !isOutsideBootstrap && answers(from)",
                  "false"),
              consensus(
                  "Admission",
                  "return membersMayChange || state.configuration().isMember(from);",
                  "return state.configuration().isMember(from);")),
          MembershipBugs::aMemberSleepsWhileAllOthersAreReplaced,
          Stories.LIVENESS);

  private static final PlantedBug NEXT_BEFORE_THE_LAST_IS_COMMITTED =
      new PlantedBug(
          "next-configuration-before-the-last-is-committed",
          "baidu/braft #182",
          "A leader leaves the joint configuration before any other member has it.",
          List.of(
              consensus(
                  "MembershipDriver",
                  "state.commitIndex() >= Math.max(firstOwnIndex, state.log().memberships().index())",
                  "true")),
          MembershipBugs::theLeaderStaysAndBothOthersAreCutOff,
          "I5");

  private static final PlantedBug ONE_HALF_CONFIRMS_READS =
      new PlantedBug(
          "one-half-confirms-reads",
          "classic",
          "During joint consensus, the new voters alone confirm a read.",
          List.of(
              consensus(
                  "HeartbeatRounds",
                  "private long answeredSince() {",
"""
private long answeredSince() {
    if (state.configuration().isJoint()) {
      return Quorum.reachedValue(
          io.vertxraft.protocol.Configuration.of(state.configuration().voters()),
          id -> id.equals(state.nodeId())
              ? lastSentAt - startedAt
              : followers.get(id).contactSince(startedAt));
    }
""")),
          MembershipBugs::theOldMembersElectAnotherLeader,
          Stories.FRESH);

  private static final PlantedBug SNAPSHOT_WITH_THE_NEWEST =
      new PlantedBug(
          "snapshot-with-newest-configuration",
          "canonical/raft #250",
          "A snapshot records the latest configuration instead of the one at its last entry.",
          List.of(
              SourceEdits.runtime(
                  "snapshot.SnapshotSave", "memberships().at(index);", "memberships().inForce();")),
          MembershipBugs::aSnapshotIsTakenBelowAChangeThatIsLost,
          "I11");

  private static final PlantedBug JOINER_HOLDS_EVERYTHING =
      new PlantedBug(
          "joiner-starts-with-match-index",
          "apache/ratis #1246",
          "A new member is assumed to hold the leader's log from the start.",
          List.of(
              consensus(
                  "Progress",
                  "  boolean keepsUp(",
                  "  void assume(long index) {\n    matchIndex = index;\n  }\n\n"
                      + "  boolean keepsUp("),
              consensus(
                  "Leader",
                  "    followers.put(id, follower);\n",
                  """
                      if (known != null && known.arrival() == MembershipEntry.Arrival.NEW) {
                            follower.assume(next - 1);
                          }
                          followers.put(id, follower);
                    """)),
          MembershipBugs::aNewMemberIsNeededAtOnce,
          "I7");

  private MembershipBugs() {}

  static List<PlantedBug> all() {
    return Stream.of(
            PENDING_FORGOTTEN,
            SURVIVES_TRUNCATION,
            SURVIVES_INSTALL,
            ONE_HALF_ELECTS,
            ONE_HALF_COMMITS,
            JOINER_VOTES_AT_ONCE,
            REMOVED_LEADER_LEADS_ON,
            REMOVED_VOTER_NEVER_CAMPAIGNS,
            REMOVED_MEMBER_NEVER_TOLD,
            VOTERS_ASK_THEIR_OWN_LIST,
            NEXT_BEFORE_THE_LAST_IS_COMMITTED,
            ONE_HALF_CONFIRMS_READS,
            SNAPSHOT_WITH_THE_NEWEST,
            JOINER_HOLDS_EVERYTHING,
            LEARNER_NEVER_CAMPAIGNS)
        .map(bug -> bug.among(Profile.MEMBERS))
        .toList();
  }

  // --- shared setup
  // -------------------------------------------------------------------------

  /** Three members of which n1 leads, and nodes that wait. */
  static SimCluster begun(int... waiting) {
    return begun(T, waiting);
  }

  private static SimCluster begun(long electionTimeoutMs, int... waiting) {
    SimCluster cluster =
        new SimCluster(
            SEED,
            7,
            3,
            Stories.options()
                .setElectionTimeoutMs(electionTimeoutMs)
                .setSnapshots(new SnapshotOptions().setEntries(20).setRetainEntries(0)));
    for (int number = 1; number <= 3; number++) {
      cluster.boot(cluster.node("n" + number));
    }
    Stories.letLead(cluster, "n1");
    for (int number : waiting) {
      cluster.boot(cluster.node("n" + number));
    }
    write(cluster, 3);
    cluster.run(2 * T);
    return cluster;
  }

  static Member member(int number) {
    return new Member("n" + number, "sim", number);
  }

  private static MembershipChange moved() {
    return new MembershipChange().setMembers(List.of(member(4), member(5), member(6)));
  }

  static Future<MembershipReport> ask(SimCluster cluster, MembershipChange change) {
    return cluster.leader().runtime().changeMembership(change);
  }

  static void change(SimCluster cluster, MembershipChange change) {
    Future<MembershipReport> done = ask(cluster, change);
    until(cluster, done::isComplete, "the change does not end");
  }

  static void until(SimCluster cluster, BooleanSupplier condition, String otherwise) {
    Stories.require(cluster.runUntil(condition, PATIENCE_MS), Stories.LIVENESS, otherwise);
  }

  private static boolean isJoint(SimNode node) {
    return node.isRunning() && node.configuration().isJoint();
  }

  // --- scenarios
  // ----------------------------------------------------------------------------

  private static void aMemberStartsAgainAfterAChange() {
    SimCluster cluster = begun(4);
    change(cluster, new MembershipChange().add(member(4)));
    SimNode n2 = cluster.node("n2");
    n2.machine().crash();
    cluster.boot(n2);
    write(cluster, 3);
    cluster.finish();
  }

  private static void aLeaderIsCutOffWithAChange() {
    SimCluster cluster = begun(4);
    cluster.network().partition(Set.of("n1"));
    Future<MembershipReport> unused = ask(cluster, new MembershipChange().add(member(4)));
    cluster.run(5 * T);
    write(cluster, 3);
    cluster.network().healAll();
    cluster.run(5 * T);
    write(cluster, 3);
    cluster.finish();
  }

  private static void aMemberSleepsThroughAChange() {
    SimCluster cluster = begun(4);
    cluster.node("n3").machine().crash();
    change(cluster, new MembershipChange().add(member(4)));
    write(cluster, 100);
    cluster.boot(cluster.node("n3"));
    cluster.run(20 * T);
    write(cluster, 3);
    cluster.finish();
  }

  private static void theNewMembersAreCutOffInTheJointPhase() {
    SimCluster cluster = begun(4, 5, 6);
    Future<MembershipReport> unused = ask(cluster, moved());
    until(cluster, () -> isJoint(cluster.node("n5")), "there is no joint phase");
    cluster.network().partition(Set.of("n4", "n5", "n6"));
    cluster.run(20 * T);
    cluster.network().healAll();
    write(cluster, 3);
    cluster.finish();
  }

  private static void theOldMembersAreCutOffInTheJointPhase() {
    SimCluster cluster = begun(4, 5, 6);
    cluster.network().cutOneWay("n1", "n2");
    Future<MembershipReport> unused = ask(cluster, moved());
    until(cluster, () -> isJoint(cluster.node("n1")), "there is no joint phase");
    cluster.network().partition(Set.of("n2", "n3"));
    cluster.run(5 * T);
    cluster.network().healAll();
    write(cluster, 3);
    cluster.finish();
  }

  private static void fourMembersAreAddedThatNeverCome() {
    SimCluster cluster = begun();
    MembershipChange four = new MembershipChange();
    for (int number = 4; number <= 7; number++) {
      four.add(member(number));
    }
    Future<MembershipReport> unused = ask(cluster, four);
    cluster.run(T);
    write(cluster, 3);
  }

  private static void theLeaderIsRemoved() {
    SimCluster cluster = begun();
    change(cluster, new MembershipChange().remove("n1"));
    cluster.run(5 * T);
    Stories.require(
        !cluster.node("n1").isLeader(), CHANGES, "n1 is no member any more, and leads on");
  }

  private static void onlyTheRemovedMemberHasTheEntry() {
    SimCluster cluster = begun(4);
    Future<MembershipReport> unused = ask(cluster, new MembershipChange().replace("n3", member(4)));
    until(cluster, () -> isJoint(cluster.node("n1")), "there is no joint phase");
    until(cluster, () -> isJoint(cluster.node("n2")), "n2 does not hear of it");
    cluster.network().cutOneWay("n1", "n2");
    cluster.network().cutOneWay("n1", "n4");
    cluster.runUntil(
        () -> !isJoint(cluster.node("n3")) && !isJoint(cluster.node("n1")), PATIENCE_MS);
    cluster.node("n1").machine().crash();
    cluster.network().healAll();
    write(cluster, 3);
    cluster.finish();
  }

  private static void onlyTheLearnerHasTheNewestLog() {
    SimCluster cluster = begun(4);
    Future<MembershipReport> unused = ask(cluster, new MembershipChange().add(member(4)));
    until(cluster, () -> isJoint(cluster.node("n1")), "there is no joint phase");
    cluster.network().isolate("n1");
    until(
        cluster,
        () -> cluster.node("n2").isLeader() || cluster.node("n3").isLeader(),
        "n2 and n3 elect nobody");
    SimNode leader = cluster.leader();
    String follower = leader.nodeId().equals("n2") ? "n3" : "n2";
    cluster.network().cutOneWay(leader.nodeId(), follower);
    until(cluster, () -> cluster.node("n4").lastTerm() == leader.term(), "n4 is given nothing");
    leader.machine().crash();
    cluster.network().healAll();
    write(cluster, 3);
    cluster.finish();
  }

  private static void aFollowerIsRemoved() {
    SimCluster cluster = begun();
    change(cluster, new MembershipChange().remove("n3"));
    var status = cluster.node("n3").runtime().status();
    cluster.run(T);
    Stories.require(
        status.result().getState() == NodeState.REMOVED,
        CHANGES,
        "the change is done, and n3 does not know that it has left");
  }

  private static void aMemberSleepsWhileAllOthersAreReplaced() {
    SimCluster cluster = begun(4, 5);
    cluster.node("n3").machine().crash();
    cluster.run(3 * T);
    change(cluster, new MembershipChange().setMembers(List.of(member(3), member(4), member(5))));
    cluster.node("n1").machine().crash();
    cluster.node("n2").machine().crash();
    write(cluster, 3);
    cluster.boot(cluster.node("n3"));
    cluster.run(5 * T);
    cluster.node(cluster.leader() == cluster.node("n4") ? "n5" : "n4").machine().crash();
    write(cluster, 3);
    cluster.finish();
  }

  private static void theLeaderStaysAndBothOthersAreCutOff() {
    SimCluster cluster = begun(4, 5);
    Future<MembershipReport> unused =
        ask(cluster, new MembershipChange().setMembers(List.of(member(1), member(4), member(5))));
    until(cluster, () -> isJoint(cluster.node("n1")), "there is no joint phase");
    cluster.network().partition(Set.of("n2", "n3"));
    cluster.run(20 * T);
    cluster.network().healAll();
    write(cluster, 3);
    cluster.finish();
  }

  /**
   * The old members do not know the joint configuration and consider n1 down, while the new members
   * follow it.
   */
  private static void theOldMembersElectAnotherLeader() {
    SimCluster cluster = begun(10 * T, 4, 5, 6);
    SimNode n1 = cluster.node("n1");
    Future<MembershipReport> unused = ask(cluster, moved());
    until(cluster, () -> isJoint(n1), "there is no joint phase");
    cluster.network().seemsGone("n1");
    cluster.network().partition(Set.of("n2", "n3"));
    until(cluster, () -> cluster.leader() != n1, "n2 and n3 elect nobody");
    write(cluster, 1);
    Future<Buffer> read =
        n1.runtime()
            .read(
                Consistency.LINEARIZABLE, new SimCommand(Operation.GET, 1, 0, 0, 0, 0, 0).encode());
    cluster.run(5 * T);
    Stories.require(!read.succeeded(), Stories.FRESH, "n1 answers a read when others have written");
    cluster.network().healAll();
    write(cluster, 3);
    cluster.finish();
  }

  private static void aSnapshotIsTakenBelowAChangeThatIsLost() {
    SimCluster cluster = begun(4);
    SimNode n1 = cluster.node("n1");
    write(cluster, 1);
    cluster.network().partition(Set.of("n1"));
    Future<MembershipReport> unused = ask(cluster, new MembershipChange().add(member(4)));
    until(cluster, () -> !n1.configuration().learners().isEmpty(), "n1 does not begin");
    until(cluster, n1.runtime().snapshot()::isComplete, "there is no snapshot");
    n1.machine().crash();
    cluster.network().healAll();
    write(cluster, 3);
    cluster.boot(n1);
    cluster.run(5 * T);
    write(cluster, 3);
    cluster.finish();
  }

  private static void aNewMemberIsNeededAtOnce() {
    SimCluster cluster = begun(4);
    change(cluster, new MembershipChange().add(member(4)));
    cluster.node("n3").machine().crash();
    write(cluster, 3);
    cluster.finish();
  }
}
