package io.vertxraft.tools.verification.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exchange search finds injected bugs in quiescence and in the life cycle of replicas. */
@Tag("search")
class BrokenHostTest {
  @TempDir Path directory;

  private static String explore(MutantCore mutant, String arguments) {
    return mutant.explore(arguments.split(" ", -1));
  }

  @Test
  void a_ping_that_counts_as_a_reply_confirms_a_read() {
    MutantCore mutant = MutantCore.of(directory, Mutation.PING_COUNTS_AS_A_REPLY);

    assertThat(explore(mutant, "quiescent-read timeouts=0 wakes=0"))
        .contains("a read is granted although no quorum has answered a later round");
  }

  @Test
  void a_leader_that_sleeps_through_the_return_of_a_follower_leaves_it_behind() {
    MutantCore mutant = MutantCore.of(directory, Mutation.RETURNED_FOLLOWER_IGNORED);

    assertThat(explore(mutant, "quiescence")).contains("stuck: all members are quiescent");
  }

  @Test
  void a_replica_that_trusts_an_uncommitted_removal_is_deleted_wrongly() {
    MutantCore mutant = MutantCore.of(directory, Mutation.UNCOMMITTED_REMOVAL_TRUSTED);

    assertThat(explore(mutant, "removal delays=0")).contains("wrong deletion: c");
  }

  @Test
  void a_proof_from_before_the_admission_deletes_the_new_replica() {
    MutantCore mutant = MutantCore.of(directory, Mutation.PROOF_OLDER_THAN_THE_ADMISSION);

    assertThat(explore(mutant, "readmission")).contains("wrong deletion: b", "Join[");
  }

  @Test
  void a_late_request_that_passes_the_tombstone_revives_a_destroyed_group() {
    MutantCore mutant = MutantCore.of(directory, Mutation.TOMBSTONE_PASSED);

    assertThat(explore(mutant, "destruction timeouts=0")).contains("resurrection", "Join[");
  }

  @Test
  void a_new_replica_that_reuses_its_incarnation_elects_a_leader_without_committed_entries() {
    MutantCore mutant = MutantCore.of(directory, Mutation.INCARNATION_REUSED);

    assertThat(explore(mutant, "replica-refill")).contains("leader completeness", "Join[");
  }
}
