package io.vertxraft.compatibility.corpus;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Ranks the players of each game, and caches the podium as map entries. */
@SuppressWarnings("deprecation") // the JSON state
public final class Leaderboard implements Sample {
  record Score(String player, long points) {}

  private static final Comparator<Score> BEST_FIRST =
      Comparator.comparingLong(Score::points).reversed().thenComparing(Score::player);

  static class State {
    final Map<String, Map<String, Long>> points = new HashMap<>();
    final Map<String, NavigableSet<Score>> rankings = new HashMap<>();
    List<Map.Entry<String, Long>> podium = List.of();
  }

  record Add(String game, String player, long points) implements Write<Integer> {}

  record Ranking(String game) implements Query<List<Score>> {}

  record Podium() implements Query<String> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "add",
            Add.class,
            (state, add, ctx) -> {
              Map<String, Long> points =
                  state.points.computeIfAbsent(add.game(), game -> new HashMap<>());
              NavigableSet<Score> ranking =
                  state.rankings.computeIfAbsent(add.game(), game -> new TreeSet<>(BEST_FIRST));
              ranking.remove(new Score(add.player(), points.getOrDefault(add.player(), 0L)));
              Score score =
                  new Score(add.player(), points.merge(add.player(), add.points(), Long::sum));
              ranking.add(score);
              state.podium =
                  ranking.stream()
                      .limit(3)
                      .map(each -> Map.entry(each.player(), each.points()))
                      .toList();
              return ranking.headSet(score).size() + 1;
            })
        .query(
            "ranking",
            Ranking.class,
            (state, query) ->
                List.copyOf(
                    state.rankings.getOrDefault(query.game(), Collections.emptyNavigableSet())))
        .query("podium", Podium.class, (state, query) -> state.podium.toString());
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Add("go", "ada", 10),
        new Add("go", "bob", 30),
        new Add("chess", "cy", 5),
        new Add("go", "cy", 30),
        new Add("go", "ada", 25),
        new Add("go", "dee", 1),
        new Add("chess", "ada", 6),
        new Add("go", "dee", 5_000_000_000L));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Ranking("go"), new Ranking("chess"), new Podium());
  }
}
