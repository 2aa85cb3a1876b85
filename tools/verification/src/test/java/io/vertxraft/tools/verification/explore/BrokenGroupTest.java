package io.vertxraft.tools.verification.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The exchange search finds injected bugs in bootstrap, recovery and membership changes. It starts
 * from empty nodes or an idle group, and gets only budgets.
 */
@Tag("search")
class BrokenGroupTest {
  @TempDir Path directory;

  @Test
  void a_wiped_voter_that_counts_itself_by_its_id_is_elected_without_committed_entries() {
    MutantCore mutant = MutantCore.of(directory, Mutation.WIPED_VOTER_COUNTS_ITSELF);

    assertThat(mutant.explore("refill-restart", "restarts=0"))
        .contains("leader completeness", "restart with an empty disk");
  }

  @Test
  void a_half_refilled_voter_that_campaigns_as_a_learner_and_counts_its_own_vote_is_found() {
    MutantCore mutant = MutantCore.of(directory, Mutation.HALF_REFILLED_VOTER_COUNTS_ITSELF);

    assertThat(mutant.explore("disk-loss", "values=2", "cuts=1"))
        .contains("leader completeness", "restart with an empty disk", "LEARNER_CAMPAIGNED");
  }

  @Test
  void a_sole_initial_member_that_bootstraps_whenever_it_is_empty_creates_a_second_group() {
    MutantCore mutant = MutantCore.of(directory, Mutation.EMPTY_MEMBER_ALWAYS_BOOTSTRAPS);

    assertThat(mutant.explore("growth")).contains("second group: a commits [");
  }

  @Test
  void empty_nodes_that_bootstrap_without_a_permit_create_a_second_group() {
    MutantCore mutant = MutantCore.of(directory, Mutation.PERMIT_NOT_NEEDED);

    assertThat(mutant.explore("empty-majority")).contains("second group");
  }

  @Test
  void a_restored_group_that_starts_without_an_identity_counts_the_vote_of_an_emptied_member() {
    MutantCore mutant = MutantCore.of(directory, Mutation.RESTORED_WITHOUT_IDENTITY);

    assertThat(mutant.explore("restore"))
        .contains("election safety: c is the second leader", "restart with an empty disk");
  }

  @Test
  void a_handshake_that_takes_figure_8_for_another_history_is_found() {
    MutantCore mutant = MutantCore.of(directory, Mutation.FIGURE_8_TAKEN_FOR_ANOTHER_HISTORY);

    assertThat(mutant.explore("divergent-logs"))
        .contains("healthy member reported as foreign", "another history");
  }

  @Test
  void a_member_that_takes_the_group_of_its_own_first_entry_for_another_is_found() {
    MutantCore mutant = MutantCore.of(directory, Mutation.OWN_GROUP_TAKEN_FOR_ANOTHER);

    assertThat(mutant.explore("bootstrap"))
        .contains("healthy member reported as foreign", "another group");
  }

  @Test
  void a_leader_that_commits_without_the_outgoing_voters_is_found() {
    MutantCore mutant = MutantCore.of(directory, Mutation.OUTGOING_VOTERS_IGNORED);

    assertThat(mutant.explore("joint-restart", "restarts=0"))
        .contains("leader completeness", "membership request -b-c");
  }
}
