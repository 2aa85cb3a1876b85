package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.RaftMessage;
import java.util.List;

/** Bugs in what a leader considers replicated, durable and committed. */
final class CommitBugs {
  private static final String OWN_TERM_CHECK =
      """
          if (log.termAt(index) != state.term()) {
            state.reached(Mark.OLD_TERM_NOT_COMMITTED);
            return;
          }
      """;

  private static final PlantedBug COMMIT_OF_EARLIER_TERMS =
      new PlantedBug(
          "commit-of-earlier-terms",
          "logcabin 44",
          "A leader commits entries of earlier terms by counting their copies.",
          List.of(consensus("Leader", OWN_TERM_CHECK, "")),
          CommitBugs::figure8,
          "I7");

  private static final PlantedBug COMMIT_WITHOUT_QUORUM =
      new PlantedBug(
          "commit-without-quorum",
          "classic",
          "A leader commits entries that one member fewer than a quorum holds.",
          List.of(
              consensus(
                  "Quorum",
                  "return values[values.length - majority(values.length)];",
                  "return values[Math.min(values.length - 1, values.length / 2 + 1)];")),
          CommitBugs::aLeaderHearsNobody,
          "I7");

  private static final PlantedBug MATCH_INDEX_STARTS_AT_LAST =
      new PlantedBug(
          "match-index-starts-at-last",
          "async-raft 113",
          "A new leader initializes every match index to its own last index.",
          List.of(
              consensus(
                  "Progress",
                  "    this.nextIndex = nextIndex;\n",
                  "    this.matchIndex = nextIndex;\n    this.nextIndex = nextIndex + 1;\n")),
          CommitBugs::aLeaderHearsNobody,
          "I7");

  private static final PlantedBug PROGRESS_OF_AN_EARLIER_REIGN =
      new PlantedBug(
          "progress-of-an-earlier-reign",
          "async-raft 113",
          "A re-elected leader reuses the follower progress of its previous term.",
          List.of(
              consensus(
                  "MemberState",
                  "  private long announcedTerm = -1;\n",
                  """
                      private long announcedTerm = -1;
                      final java.util.Map<String, Progress> remembered = new java.util.TreeMap<>();
                    """),
              consensus(
                  "Leader",
                  "Progress follower = new Progress(id, next, window, clock, now);",
                  """
                  Progress follower =
                            state.remembered.computeIfAbsent(
                                id, member -> new Progress(member, next, window, clock, now));\
                  """)),
          CommitBugs::aLeaderIsDeposedAndLeadsAgain,
          "I7");

  private static final PlantedBug STALE_CONFIRMATION_COUNTED =
      new PlantedBug(
          "stale-confirmation-counted",
          "classic",
          "A follower's reply to an AppendEntries of an earlier term counts in the"
              + " current term.",
          List.of(
              consensus(
                  "RaftCore",
                  "} else if (message.term() < state.term()) {",
                  """
                    } else if (message.term() < state.term()
                            && !(message instanceof AppendEntriesReply late && late.accepted())) {
                    """)),
          CommitBugs::aConfirmationArrivesTwoTermsLate,
          "I7");

  private static final PlantedBug LEADER_COUNTS_BEFORE_ITS_DISK =
      new PlantedBug(
          "leader-counts-before-its-disk",
          "hashicorp/raft 507",
          "A leader counts itself for entries that are not on its disk yet.",
          List.of(
              consensus(
                  "Leader", "reachedValue(log.durableIndex(),", "reachedValue(log.lastIndex(),")),
          CommitBugs::theLeadersDiskIsSlow,
          "I7");

  private static final PlantedBug LONE_VOTER_COMMITS_BEFORE_ITS_DISK =
      new PlantedBug(
          "lone-voter-commits-before-its-disk",
          "etcd 14370",
          "A single-member group commits a command while its write is in flight.",
          List.of(
              consensus(
                  "Leader",
                  "state.log().append(entry);",
                  """
                    state.log().append(entry);
                        if (state.isLoneVoter()) {
                          state.commitTo(state.log().lastIndex());
                        }
                    """)),
          CommitBugs::aLoneVotersDiskIsSlow,
          "I7");

  private static final PlantedBug WRITE_OUTLIVES_ITS_TRUNCATION =
      new PlantedBug(
          "write-outlives-its-truncation",
          "nebula 2419",
          "A write that completes after its entries were truncated still marks them as"
              + " durable. To expose this, a leader's first message carries entries, which is"
              + " allowed.",
          List.of(
              consensus(
                  "Leader",
                  "build(follower.nextIndex(), List.of())",
                  """
                    build(
                                  follower.nextIndex(),
                                  state.log()
                                      .cachedFrom(
                                          follower.nextIndex(),
                                          state.settings().appendEntriesMax(),
                                          state.settings().appendBytesMax()))
                    """),
              consensus(
                  "LogView",
                  "issued.forEach("
                      + "write -> write.lastIndex = Math.min(write.lastIndex, index - 1));",
                  "")),
          CommitBugs::aDeposedLeadersWriteCompletesLate,
          "R-16");

  private static final PlantedBug DURABLE_MARK_SURVIVES_TRUNCATION =
      new PlantedBug(
          "durable-mark-survives-truncation",
          "nebula 2419",
          "A deposed leader keeps its durable index when its log is truncated.",
          List.of(
              consensus(
                  "LogView", "      durableIndex = Math.min(durableIndex, index - 1);\n", "")),
          CommitBugs::aDeposedLeadersDurableEntriesAreReplaced,
          Stories.SELF);

  private CommitBugs() {}

  static List<PlantedBug> all() {
    return List.of(
        COMMIT_OF_EARLIER_TERMS,
        COMMIT_WITHOUT_QUORUM,
        MATCH_INDEX_STARTS_AT_LAST,
        PROGRESS_OF_AN_EARLIER_REIGN,
        STALE_CONFIRMATION_COUNTED,
        LEADER_COUNTS_BEFORE_ITS_DISK,
        LONE_VOTER_COMMITS_BEFORE_ITS_DISK,
        WRITE_OUTLIVES_ITS_TRUNCATION,
        DURABLE_MARK_SURVIVES_TRUNCATION);
  }

  /**
   * Figure 8 of the Raft paper, with members n1 to n5. The entry of term 1 reaches a majority in
   * term 3 but must not be committed, because n5 can still be elected and replace it.
   */
  private static void figure8() {
    HandMovedGroup group = new HandMovedGroup(5, 1);
    group.elect("n1");
    group.member("n1").propose("a");
    group.bring("n1", "n2", AppendEntries.class);
    group.member("n1").sync();
    group.member("n2").sync();
    group.crash("n1");
    group.campaign("n5", "n3", "n4");
    group.crash("n5");
    group.restart("n1");
    group.loseAll();
    group.campaign("n1", "n2", "n3");
    group.settleAmong("n1", "n2");
    while (group.member("n3").disk().lastIndex() < 2) {
      group.bring("n1", "n3", AppendEntries.class);
      group.member("n3").syncUpTo(2);
      group.bring("n3", "n1", AppendEntriesReply.class);
    }
    group.crash("n1");
    group.crash("n3");
    group.restart("n3");
    group.restart("n5");
    group.campaign("n5", "n3", "n4");
    group.settleAmong("n2", "n3", "n4", "n5");
  }

  private static void aLeaderHearsNobody() {
    HandMovedGroup group = new HandMovedGroup(3);
    group.campaign("n1", "n2");
    group.member("n1").sync();
  }

  /** n1's first term ends before its commands are committed; n3's entry replaces them. */
  private static void aLeaderIsDeposedAndLeadsAgain() {
    HandMovedGroup group = new HandMovedGroup(5);
    group.elect("n1");
    group.member("n1").propose("a");
    group.member("n1").propose("b");
    group.settleAmong("n1", "n2");
    replaceAndLeadAgain(group);
  }

  /** As above, but n2's acknowledgement of n1's commands arrives only when n1 leads again. */
  private static void aConfirmationArrivesTwoTermsLate() {
    HandMovedGroup group = new HandMovedGroup(5);
    group.elect("n1");
    group.member("n1").propose("a");
    group.member("n1").propose("b");
    group.bring("n1", "n2", AppendEntries.class);
    group.member("n2").sync();
    final List<RaftMessage> late = group.setAside("n2", "n1", AppendEntriesReply.class);
    replaceAndLeadAgain(group);
    group.putBack("n2", "n1", late);
    group.bring("n2", "n1", AppendEntriesReply.class);
  }

  /**
   * n3 replaces everything after the first entry; then n1 leads. n2 answers its heartbeats, and n4
   * alone gets its entries.
   */
  private static void replaceAndLeadAgain(HandMovedGroup group) {
    group.campaign("n3", "n4", "n5");
    group.settle();
    group.crash("n3");
    group.campaign("n1", "n4", "n5");
    for (int i = 0; i < 2; i++) {
      group.bring("n1", "n2", Heartbeat.class);
      group.bring("n2", "n1", HeartbeatReply.class);
      group.settleAmong("n1", "n4");
      group.member("n1").timeOut();
    }
    group.settleAmong("n1", "n4");
  }

  private static void theLeadersDiskIsSlow() {
    HandMovedGroup group = new HandMovedGroup(3);
    group.elect("n1");
    group.member("n1").propose("a");
    group.bring("n1", "n2", AppendEntries.class);
    group.member("n2").sync();
    group.bring("n2", "n1", AppendEntriesReply.class);
  }

  private static void aLoneVotersDiskIsSlow() {
    HandMovedGroup group = new HandMovedGroup(1);
    group.elect("n1");
    group.member("n1").propose("a");
  }

  /**
   * n1's write of three commands is in flight when n2's first entry replaces them. This needs a
   * leader whose first message carries entries: the reply to an empty probe waits for that write,
   * and the entries wait for the reply. The bug therefore also changes the first message.
   */
  private static void aDeposedLeadersWriteCompletesLate() {
    HandMovedGroup group = aLeaderHasThreeCommandsOfItsOwn();
    group.bring("n2", "n1", AppendEntries.class);
    group.member("n1").sync();
  }

  /** n1's three commands are on its disk alone when n2's first entry replaces them. */
  private static void aDeposedLeadersDurableEntriesAreReplaced() {
    HandMovedGroup group = aLeaderHasThreeCommandsOfItsOwn();
    group.member("n1").sync();
    group.settle();
  }

  /** n1 has appended three commands, nothing of it is on disk, and n2 leads by n3's vote. */
  private static HandMovedGroup aLeaderHasThreeCommandsOfItsOwn() {
    HandMovedGroup group = new HandMovedGroup(3);
    group.elect("n1");
    for (String command : List.of("a", "b", "c")) {
      group.member("n1").propose(command);
    }
    group.loseAll();
    group.campaign("n2", "n3");
    return group;
  }
}
