package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Codec;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.managed.ManagedState;
import io.vertxraft.app.impl.managed.RowBrowser;
import io.vertxraft.app.impl.managed.RowCorrection;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.impl.rows.RowFilter;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The calls with which an operator browses and corrects rows, and deletes discarded values. Only a
 * member with {@code console.rows} registers the first two, so any other rejects them like an
 * earlier release. They have tags that no application can use, and the log holds only their
 * effects.
 */
public final class OperatorCalls {
  /** The kind of the refusal of an invalid request. */
  public static final String INVALID = "INVALID_REQUEST";

  /** Lists the containers, or with {@code container} a page of its rows. */
  public record Browse(JsonObject get) implements Query<JsonObject>, Supplier<JsonObject> {}

  /** Has the arguments of {@link RowCorrection#apply}. */
  public record Correct(JsonObject get) implements Write<JsonObject>, Supplier<JsonObject> {}

  /** Has the arguments of {@link ManagedState#deleteDiscarded}. */
  public record Delete(JsonObject get) implements Write<JsonObject>, Supplier<JsonObject> {
    public static final String TAG = "$delete";

    /** Returns a new request for what a model discards. */
    public static Delete of(Model<?> model) {
      long request = UUID.randomUUID().getLeastSignificantBits();
      return new Delete(
          JsonObject.of("digest", model.schema().digestOfDiscards(), "request", request));
    }
  }

  private OperatorCalls() {}

  /** Returns the write that every transactional model has. */
  static <S> Registered<S> delete(Model<S> model) {
    return call(
        model,
        Kind.WRITE,
        Delete.TAG,
        Delete.class,
        Delete::new,
        (rows, request) ->
            rows.deleteDiscarded(request.getString("digest"), request.getLong("request")));
  }

  /** Returns the calls that a model's kind supports. */
  static <S> List<Registered<S>> of(Model<S> model) {
    Registered<S> browse =
        call(model, Kind.QUERY, "$rows", Browse.class, Browse::new, OperatorCalls::browse);
    Registered<S> correct =
        call(model, Kind.WRITE, "$correct", Correct.class, Correct::new, OperatorCalls::correct);
    if (model.isTransactional()) {
      return List.of(browse, correct);
    }
    return model.hasRows() ? List.of(browse) : List.of();
  }

  private static JsonObject browse(ManagedState<?> rows, JsonObject request) {
    String name = request.getString("container");
    RowBrowser browser = new RowBrowser(rows);
    return name == null ? browser.containers() : browser.page(name, RowFilter.of(request));
  }

  private static JsonObject correct(ManagedState<?> rows, JsonObject request) {
    return new RowCorrection(rows)
        .apply(
            request.getString("container"),
            request.getString("key"),
            request.getString("expected"),
            request.getString("value"));
  }

  private static <S, C extends Supplier<JsonObject>> Registered<S> call(
      Model<S> model,
      Kind kind,
      String tag,
      Class<C> type,
      Function<JsonObject, C> create,
      BiFunction<ManagedState<?>, JsonObject, JsonObject> handler) {
    Codec<Object> requests =
        Codec.of(
            call -> type.cast(call).get().toBuffer(), bytes -> create.apply(bytes.toJsonObject()));
    Codec<Object> replies = Codec.of(json -> ((JsonObject) json).toBuffer(), Buffer::toJsonObject);
    return new Registered<>(
        kind,
        tag,
        type,
        0,
        Encoding.of(requests),
        Encoding.of(replies),
        (state, call, context) -> {
          try {
            return handler.apply(model.schema().rowsOf(state), type.cast(call).get());
          } catch (IllegalArgumentException invalid) {
            // A refusal raises no alarm, and is not logged.
            throw new CommandRefusedException(INVALID, invalid.getMessage());
          }
        });
  }
}
