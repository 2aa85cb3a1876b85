package io.vertxraft.compatibility.corpus;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.math.BigDecimal;
import java.util.List;

/** Keeps flags as Vert.x JSON, each merged from common defaults. */
@SuppressWarnings("deprecation") // the JSON state
public final class FeatureFlags implements Sample {
  static class State {
    JsonObject defaults =
        new JsonObject().put("enabled", false).put("limits", new JsonObject().put("ratio", 0.25f));
    JsonObject flags = new JsonObject();
  }

  record Define(String flag, JsonObject settings) implements Write<Integer> {}

  record Allow(String flag, long user) implements Write<Boolean> {}

  record Price(String flag, BigDecimal price) implements Write<Void> {}

  record IsOn(String flag, long user) implements Query<Boolean> {}

  record Dump() implements Query<String> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "define",
            Define.class,
            (state, define, ctx) ->
                state
                    .flags
                    .put(
                        define.flag(),
                        new JsonObject()
                            .mergeIn(state.defaults)
                            .mergeIn(define.settings())
                            .put("users", new JsonArray()))
                    .size())
        .write(
            "allow",
            Allow.class,
            (state, allow, ctx) -> {
              JsonArray users = state.flags.getJsonObject(allow.flag()).getJsonArray("users");
              boolean isNew = !users.contains(allow.user());
              if (isNew) {
                users.add(allow.user());
              }
              return isNew;
            })
        .writeVoid(
            "price",
            Price.class,
            (state, price, ctx) ->
                state.flags.getJsonObject(price.flag()).put("price", price.price()))
        .query(
            "isOn",
            IsOn.class,
            (state, query) -> {
              JsonObject flag = state.flags.getJsonObject(query.flag());
              return flag != null
                  && (flag.getBoolean("enabled")
                      || flag.getJsonArray("users").contains(query.user()));
            })
        .query("dump", Dump.class, (state, query) -> state.flags.encode());
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Define("search", JsonObject.of("owner", "ada")),
        new Allow("search", 42),
        new Define("dark", JsonObject.of("enabled", true)),
        new Allow("search", 42),
        new Price("dark", new BigDecimal("10.50")),
        new Allow("search", 5_000_000_000L),
        new Define("beta", new JsonObject().putNull("owner")),
        new Allow("beta", 42));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new IsOn("search", 42), new IsOn("dark", 7), new IsOn("beta", 42), new Dump());
  }
}
