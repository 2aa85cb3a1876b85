package io.vertxraft.app.scenarios.services;

import com.google.protobuf.Timestamp;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Ranks the players of each board by their best score. */
public final class Leaderboard {
  public record Player(String board, String name) {}

  public record Position(String board, double score, String name) {}

  public record Result(String name, double score, Timestamp playedAt) {}

  public record State(StateMap<Player, Result> best, StateMap<Position, Result> ranking) {}

  /** Replies whether the result is the player's best. */
  public record Submit(String board, Result result) implements Write<Boolean> {}

  public record Page(String board, int page, int size) implements Query<List<Result>> {}

  public record Rank(String board, String name) implements Query<OptionalInt> {}

  public record Best(String board, String name) implements Query<Optional<Result>> {}

  public record CountFrom(String board, double score) implements Query<Integer> {}

  public record NewLeader(String board, Result result) {}

  private Leaderboard() {}

  /** Adds the service's codec, writes, queries and events to a model. */
  public static RaftModel<State> define(RaftModel<State> base) {
    return base.codec(
            Timestamp.class,
            Codec.of(
                time -> Buffer.buffer(time.toByteArray()),
                bytes -> Timestamp.parseFrom(bytes.getBytes())))
        .write("submit", Submit.class, Leaderboard::submit)
        .query(
            "page",
            Page.class,
            (state, query) ->
                state
                    .ranking()
                    .withPrefix(query.board())
                    .reversed()
                    .values()
                    .skip((long) query.page() * query.size())
                    .limit(query.size())
                    .toList())
        .query("rank", Rank.class, Leaderboard::rank)
        .query(
            "best",
            Best.class,
            (state, query) ->
                Optional.ofNullable(state.best().get(new Player(query.board(), query.name()))))
        .query(
            "count",
            CountFrom.class,
            (state, query) ->
                state
                    .ranking()
                    .withPrefix(query.board())
                    .atLeastPrefix(query.board(), query.score())
                    .size())
        .event("leader", NewLeader.class);
  }

  private static boolean submit(State state, Submit submit, WriteContext ctx) {
    Result result = submit.result();
    var player = new Player(submit.board(), result.name());
    Result best = state.best().get(player);
    if (best != null) {
      if (best.score() >= result.score()) {
        return false;
      }
      state.ranking().remove(new Position(submit.board(), best.score(), best.name()));
    }
    var top = state.ranking().withPrefix(submit.board()).reversed().first();
    state.best().put(player, result);
    state.ranking().put(new Position(submit.board(), result.score(), result.name()), result);
    if (top == null || top.getKey().score() < result.score()) {
      ctx.emit(new NewLeader(submit.board(), result));
    }
    return true;
  }

  /** Players with the same score share a rank. */
  private static OptionalInt rank(State state, Rank query) {
    Result best = state.best().get(new Player(query.board(), query.name()));
    if (best == null) {
      return OptionalInt.empty();
    }
    return OptionalInt.of(
        1
            + state
                .ranking()
                .withPrefix(query.board())
                .abovePrefix(query.board(), best.score())
                .size());
  }
}
