package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateRange;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class PrefixBoundsTest {
  record Due(int day, UUID id) {}

  record State(StateMap<Due, Boolean> due, StateMap<String, Boolean> names) {}

  private final Scripted<State> model = new Scripted<>(State.class);

  private void assertDays(StateRange<Due, Boolean> range, IntPredicate day) {
    assertThat(range.keys())
        .containsExactlyElementsOf(
            model.state().due().keys().filter(key -> day.test(key.day())).toList());
  }

  @Test
  void aBoundIncludesOrExcludesEveryKeyWithItsPrefix() {
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      Due key = new Due(random.nextInt(-2, 3), new UUID(random.nextLong(), random.nextLong()));
      model.write(state -> state.due().put(key, true));
    }
    StateMap<Due, Boolean> due = model.state().due();

    for (int bound : List.of(-3, -2, 0, 2, 3)) {
      assertDays(due.atLeastPrefix(bound), day -> day >= bound);
      assertDays(due.abovePrefix(bound), day -> day > bound);
      assertDays(due.atMostPrefix(bound), day -> day <= bound);
      assertDays(due.belowPrefix(bound), day -> day < bound);
      assertDays(due.abovePrefix(-2).belowPrefix(bound), day -> day > -2 && day < bound);
    }
  }

  @Test
  void theStartOfAStringIsAPrefix() {
    model.write(s -> List.of("a", "b", "bz", "c").forEach(name -> s.names().put(name, true)));

    assertThat(model.state().names().atMostPrefix("b").keys()).containsExactly("a", "b", "bz");
    assertThat(model.state().names().abovePrefix("b").keys()).containsExactly("c");
  }
}
