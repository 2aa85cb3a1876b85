package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.testkit.TestModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The order in which the containers of timers and replies arrive. */
class ArrivalOrderTest {
  record Remind() implements Write<Void> {}

  record Notify(Set<String> names) implements Write<Void> {}

  record ByLength() implements Query<SortedMap<String, Integer>> {}

  static class Teams {
    final Map<String, Set<String>> members = new TreeMap<>();
    final List<String> notified = new ArrayList<>();
  }

  private static final RaftModel<Teams> MODEL =
      OwnState.model(Teams.class, Teams::new)
          .writeVoid(
              "remind",
              Remind.class,
              (s, w, ctx) -> ctx.schedule(Duration.ZERO, new Notify(s.members.get("red"))))
          .writeVoid(
              "notify",
              Notify.class,
              (s, w, ctx) -> {
                w.names().add("admin");
                s.notified.addAll(w.names());
              })
          .query(
              "byLength",
              ByLength.class,
              (s, q) -> {
                SortedMap<String, Integer> map =
                    new TreeMap<>(Comparator.comparing(String::length));
                map.putAll(Map.of("b", 1, "cc", 2, "aaa", 3));
                return map;
              });

  private static List<String> notified(TestModel<Teams> teams) {
    teams.apply(new Remind());
    return teams.advance(Duration.ofSeconds(1)).state().notified;
  }

  @Test
  void aTimerGetsTheSameSetWhetherOrNotItWasSorted() {
    for (Set<String> live : List.<Set<String>>of(new HashSet<>(), new TreeSet<>())) {
      TestModel<Teams> teams = TestModel.of(MODEL);
      live.add("bob");
      teams.state().members.put("red", live);

      assertThat(notified(teams)).containsExactly("bob", "admin");
    }
  }

  @Test
  void aReplyKeepsTheOrderOfTheApplicationsComparator() {
    SortedMap<String, Integer> reply = TestModel.of(MODEL).read(new ByLength());

    assertThat(reply.keySet()).containsExactly("b", "cc", "aaa");
    assertThat(reply.headMap("aaa").values()).containsExactly(1, 2);
    assertThat(reply.get("cc")).isEqualTo(2);
    assertThat(reply.get("a")).isNull();
  }
}
