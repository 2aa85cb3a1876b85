package io.vertxraft.tools.verification.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.consensus.Mark;
import io.vertxraft.tools.verification.explore.Exchange.Fault;
import io.vertxraft.tools.verification.explore.Exchange.Move;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exhausts the presets with reduced bounds, and checks that each reaches its subject. */
@Tag("integration")
class ExchangeSearchTest {
  private static ExchangeSearch search(GroupPreset preset, String bounds) {
    return new ExchangeSearch(
        preset.scope().with(bounds), (states, transitions, depth, waiting) -> {});
  }

  private static void exhaust(GroupPreset preset, String bounds, Mark subject) {
    Result result = search(preset, bounds).run();

    assertThat(result.violation()).isNull();
    assertThat(result.complete()).isTrue();
    assertThat(result.marks()).contains(subject);
  }

  @ParameterizedTest
  @CsvSource({
    "REFILL_RESTART, timeouts=0, DIRECTORY_TAKEN_IN",
    "BOOTSTRAP, values=0 cuts=0, LEADER_DEPOSED",
    "RESTORE, timeouts=1, SNAPSHOT_REPLACED_LOG",
    "RESTORE, timeouts=1 handshakes=1 diskLosses=0, LATE_VOTE_IGNORED",
    "DIVERGENT_LOGS, timeouts=1, OLD_TERM_NOT_COMMITTED",
    "GROWTH, timeouts=1, MEMBERSHIP_CHANGED",
    "PROMOTION, timeouts=0, MEMBERSHIP_CHANGE_CANCELLED",
    "WITNESS, diskLosses=0 timeouts=2, WITNESS_HANDED_OVER",
    "WITNESS_REPLACEMENT, changes=1, MEMBERSHIP_CHANGED",
    "JOINT_DISK_LOSS, timeouts=0, REMOVED_LEADER_HANDED_OVER"
  })
  @Tag("search")
  void small_scopes_are_safe(GroupPreset preset, String bounds, Mark subject) {
    exhaust(preset, bounds, subject);
  }

  @Tag("search")
  @ParameterizedTest
  @CsvSource({
    "REFILL_RESTART, restarts=0, OTHER_DIRECTORY_IGNORED",
    "BOOTSTRAP, values=0 cuts=1, CONFLICT_TRUNCATED",
    "GROWTH, timeouts=2, DIRECTORY_TAKEN_IN"
  })
  void scopes_with_an_election_during_the_recovery_are_safe(
      GroupPreset preset, String bounds, Mark subject) {
    exhaust(preset, bounds, subject);
  }

  @Test
  void a_small_scope_of_quiescence_is_safe() {
    small_scopes_of_hosted_groups_are_safe(
        GroupPreset.QUIESCENCE, "opinions=1", Milestone.QUIESCENT_AND_BEHIND);
  }

  @Tag("search")
  @ParameterizedTest
  @CsvSource({
    "QUIESCENT_ELECTION, restarts=0 opinions=0 wakes=2, QUIESCENT_AFTER_ELECTION",
    "QUIESCENT_MESSAGES, wakes=0 delays=0, QUIESCENT_AFTER_COMMAND",
    "READMISSION, delays=1, VOTES_AGAIN",
    "DESTRUCTION, timeouts=0, DESTROYED_WHILE_OFFLINE"
  })
  void small_scopes_of_hosted_groups_are_safe(
      GroupPreset preset, String bounds, Milestone subject) {
    ExchangeSearch search = search(preset, bounds);

    Result result = search.run();

    assertThat(result.violation()).isNull();
    assertThat(result.complete()).isTrue();
    assertThat(search.milestones()).contains(subject);
  }

  @Test
  void a_read_of_a_quiescent_group_is_granted_only_after_a_later_round() {
    exhaust(GroupPreset.QUIESCENT_READ, "timeouts=0 wakes=0", Mark.READ_CONFIRMED);
  }

  @Test
  void a_scope_refuses_bounds_that_it_cannot_honour() {
    assertThatThrownBy(() -> search(GroupPreset.DISK_LOSS, "opinions=1"))
        .hasMessageContaining("unknown bound opinions");
    assertThatThrownBy(() -> search(GroupPreset.QUIESCENT_MESSAGES, "duplicates=2"))
        .hasMessageContaining("duplicates");
  }

  @Test
  void the_same_scope_gives_the_same_result_and_stops_at_its_number_of_states() {
    Result result = search(GroupPreset.LATE_HANDSHAKE, "states=2000").run();

    assertThat(result).isEqualTo(search(GroupPreset.LATE_HANDSHAKE, "states=2000").run());
    assertThat(result.states()).isEqualTo(2_000);
    assertThat(result.complete()).isFalse();
  }

  @Test
  void a_move_survives_packing() {
    Move move = new Move(4, NodeEvent.CHANGE.code(15), 31, 17, Fault.DUPLICATE, 255);

    assertThat(Move.unpack(move.pack())).isEqualTo(move);
  }
}
