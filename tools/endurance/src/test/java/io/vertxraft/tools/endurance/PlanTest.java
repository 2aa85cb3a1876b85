package io.vertxraft.tools.endurance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.tools.endurance.Plan.Step;
import io.vertxraft.tools.endurance.event.Event;
import io.vertxraft.tools.endurance.event.Events;
import io.vertxraft.tools.endurance.load.Workload;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlanTest {
  private static final List<Event> ALL = Events.all();

  private static List<Step> steps(long seed, int count, Predicate<Event> wanted) {
    Plan plan = new Plan(seed, ALL);
    return IntStream.range(0, count).mapToObj(i -> plan.next(wanted)).toList();
  }

  private static Stream<String> names(List<Step> steps) {
    return steps.stream().map(step -> step.event().name());
  }

  @Test
  void the_same_seed_gives_the_same_plan() {
    assertThat(steps(42, 100, event -> true)).isEqualTo(steps(42, 100, event -> true));
    assertThat(steps(42, 100, event -> true)).isNotEqualTo(steps(43, 100, event -> true));
  }

  @Test
  void every_kind_of_event_comes_before_any_comes_again() {
    for (long seed = 0; seed < 100; seed++) {
      // The update and the scenarios are never drawn.
      assertThat(names(steps(seed, ALL.size() - 4, event -> true)))
          .doesNotHaveDuplicates()
          .doesNotContain("update", "update-shards", "refill", "shards");
    }
  }

  @Test
  void the_scenarios_have_each_wanted_kind_of_event_once() {
    assertThat(names(new Plan(1, ALL).eachOnce(event -> !event.name().equals("kill"))))
        .hasSize(ALL.size() - 5)
        .doesNotHaveDuplicates()
        .doesNotContain("kill", "update", "update-shards", "refill", "shards");
  }

  @Test
  void events_that_are_left_out_change_nothing_for_the_others() {
    Predicate<Event> wanted = event -> !event.needsSmallDisks();
    List<Step> others =
        steps(42, 10 * ALL.size(), event -> true).stream()
            .filter(step -> wanted.test(step.event()))
            .toList();

    assertThat(steps(42, others.size(), wanted)).isEqualTo(others);
  }

  @Test
  void four_seeds_in_a_row_have_all_workloads_and_both_releases_to_begin_with() {
    for (long first = -5; first < 20; first++) {
      List<Plan> plans =
          LongStream.range(first, first + 4).mapToObj(seed -> new Plan(seed, ALL)).toList();

      assertThat(plans.stream().map(Plan::workload)).containsExactlyInAnyOrder(Workload.values());
      assertThat(plans.stream().map(Plan::beginsEarlier)).contains(true, false);
    }
  }

  @Test
  void a_plan_without_any_event_is_refused() {
    assertThatThrownBy(() -> new Plan(1, ALL).next(event -> false))
        .hasMessage("no kind of event is left");
  }
}
