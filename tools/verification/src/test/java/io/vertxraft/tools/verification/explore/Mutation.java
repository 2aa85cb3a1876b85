package io.vertxraft.tools.verification.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The bugs that are injected for the explorer. */
enum Mutation {
  OLD_TERM_COMMITTED_BY_COUNTING(
      consensus("Leader.java", "log.termAt(index) != state.term()", "log.termAt(index) < 0")),
  SECOND_VOTE_IN_A_TERM(
      consensus(
          "Role.java", "state.votedFor() == null || state.votedFor().equals(from);", "true;")),
  LOGS_NOT_COMPARED(consensus("Role.java", "granted = free && upToDate", "granted = free")),
  VOTE_NOT_PERSISTED(
      consensus(
          "MemberState.java",
          "      votedFor = candidate;\n      hardStateChanged = true;",
          "      votedFor = candidate;")),
  ACKNOWLEDGED_BEFORE_DURABLE(
      consensus(
          "Effects.java",
          "new Outbound(to, message).addTo(whenDurable);",
          "(message instanceof io.vertxraft.protocol.AppendEntriesReply ? sends : whenDurable)"
              + ".add(new Outbound(to, message));")),
  LEADER_COUNTS_BEFORE_DURABLE(
      consensus(
          "Leader.java", "reachedValue(log.durableIndex(),", "reachedValue(log.lastIndex(),")),
  UNVERIFIED_ENTRIES_COMMITTED(
      consensus(
          "Follower.java",
          "commitTo(Math.min(message.leaderCommit(), verifiedIndex));",
          "commitTo(Math.min(message.leaderCommit(), state.log().lastIndex()));")),
  OWN_INVARIANT_BROKEN(
      consensus(
          "Follower.java",
          "log.truncateFrom(index);",
          "state.requireInvariant(false, \"conflict met\", entry.index());")),
  WIPED_VOTER_COUNTS_ITSELF(
      consensus(
          "Voters.java",
          "if (inForce.isKnown()) {",
          "if (inForce.isKnown() && !id.equals(state.nodeId())) {")),
  HALF_REFILLED_VOTER_COUNTS_ITSELF(
      consensus("MemberState.java", " && self.matches(incarnation);", ";"),
      consensus(
          "Ballots.java",
          "if (state.voters().counts(id, incarnation))",
          "if (id.equals(state.nodeId()) || state.voters().counts(id, incarnation))")),
  EMPTY_MEMBER_ALWAYS_BOOTSTRAPS(
      consensus("MemberState.java", "&& bootstrap.mayBootstrap();", ";")),
  PERMIT_NOT_NEEDED(
      consensus("BootstrapGuard.java", "(!permitted.isEmpty() || startIndex() > 0) && ", "")),
  RESTORED_WITHOUT_IDENTITY(
      consensus("BootstrapGuard.java", "log.lastIndex() < IndexGap.INDEXES_MIN ||", "true ||")),
  FIGURE_8_TAKEN_FOR_ANOTHER_HISTORY(
      consensus("Histories.java", "if (fork <= bound", "if (fork != LogHistory.NO_FORK")),
  OWN_GROUP_TAKEN_FOR_ANOTHER(
      consensus(
          "BootstrapGuard.java",
          "isOfOtherGroup(origin) && origin.groupId() != winningRival && !isRival(from, origin);",
          "firstEntry().isKnown();")),
  OUTGOING_VOTERS_IGNORED(
      consensus(
          "Quorum.java",
          "Math.min(incoming, reachedValue(configuration.outgoing(), value))",
          "incoming")),
  PING_COUNTS_AS_A_REPLY(
      consensus(
          "Progress.java", "contacted ? lastContact - start", "contacted ? lastSeen() - start")),
  RETURNED_FOLLOWER_IGNORED(
      consensus("LeaderQuiescence.java", "wake(WakeCause.FOLLOWER_RETURNED, now);", "")),
  UNCOMMITTED_REMOVAL_TRUSTED(
      host(
          "lifecycle/ReplicaAudit.java",
          "return !proof.members().isEmpty()",
          "var self = own.newest().member(nodeId);"
              + " return (self != null && own.newest().hasLeft(self))"
              + " || !proof.members().isEmpty()")),
  PROOF_OLDER_THAN_THE_ADMISSION(
      host("lifecycle/ReplicaAudit.java", "&& proof.index() > admission", "")),
  TOMBSTONE_PASSED(host("model/Tombstone.java", "admission <= removalIndex", "false")),
  INCARNATION_REUSED(
      explorer("NodeDisk.java", "long drawn = incarnation + 1;", "long drawn = incarnation;"));

  /** Replaces a snippet that occurs once in a source file. */
  record Edit(Path file, String snippet, String replacement) {
    /** Returns the edited source. */
    String apply() throws IOException {
      String source = Files.readString(file);
      assertThat(source.split(Pattern.quote(snippet), -1).length - 1)
          .as("occurrences in %s of: %s", file, snippet)
          .isOne();
      return source.replace(snippet, replacement);
    }
  }

  final List<Edit> edits;

  Mutation(Edit... edits) {
    this.edits = List.of(edits);
  }

  private static Edit consensus(String file, String snippet, String replacement) {
    return new Edit(
        Path.of("../../consensus/src/main/java/io/vertxraft/consensus", file),
        snippet,
        replacement);
  }

  private static Edit host(String file, String snippet, String replacement) {
    return new Edit(
        Path.of("../../core/src/main/java/io/vertxraft/runtime/host", file), snippet, replacement);
  }

  private static Edit explorer(String file, String snippet, String replacement) {
    return new Edit(
        Path.of("src/main/java/io/vertxraft/tools/verification/explore", file),
        snippet,
        replacement);
  }
}
