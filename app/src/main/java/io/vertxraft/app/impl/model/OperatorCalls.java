package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Codec;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.impl.browse.RowBrowser;
import io.vertxraft.app.impl.browse.RowCorrection;
import io.vertxraft.app.impl.browse.TaskBrowser;
import io.vertxraft.app.impl.evolution.RecordedExpiries;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.service.Expiry;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.StateRecord;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.rows.RowFilter;
import io.vertxraft.impl.rows.RowIndex;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The calls with which an operator browses and corrects rows, changes tasks, deletes discarded
 * values, confirms an expiry, changes idempotency keys and begins a purge. Only a member with
 * {@code console.rows} registers the first three, so any other rejects them. They have tags that no
 * application can use, and the log holds only their effects.
 */
public final class OperatorCalls {
  /** The kind of the refusal of an invalid request. */
  public static final String INVALID = "INVALID_REQUEST";

  /** Marks a reply of {@link Browse}. Without it, the console of 0.0.9 refuses to show a range. */
  public static final String TYPED = "typed";

  /**
   * Lists the containers, or with {@code container} a page of its rows.
   *
   * @param timers are added by the member that answers
   */
  public record Browse(JsonObject get, Collection<? extends RowBrowser.Timer> timers)
      implements Query<JsonObject>, Supplier<JsonObject> {
    /** Creates the query of a caller. */
    public Browse(JsonObject request) {
      this(request, List.of());
    }
  }

  /** Has the arguments of {@link RowCorrection#apply}. */
  public record Correct(JsonObject get) implements Write<JsonObject>, Supplier<JsonObject> {}

  /** Has the request of {@link TaskCorrection#apply}, which obeys the state limit by itself. */
  public record ChangeTasks(JsonObject get) implements Write<JsonObject>, Supplier<JsonObject> {
    static final String TAG = "$changeTasks";
  }

  /** Has the arguments of {@link ManagedState#deleteDiscarded}. */
  public record Delete(JsonObject get) implements Write<JsonObject>, Supplier<JsonObject> {
    static final String TAG = "$delete";

    /** Returns a new request for what a model discards. */
    public static Delete of(Model<?> model) {
      long request = UUID.randomUUID().getLeastSignificantBits();
      return new Delete(
          JsonObject.of("digest", model.schema().digestOfDiscards(), "request", request));
    }
  }

  /** Has the argument of {@link ManagedState#confirmExpiry}. */
  public record ConfirmExpiry(JsonObject get) implements Write<JsonObject>, Supplier<JsonObject> {
    static final String TAG = "$confirmExpiry";

    /** Returns the request for the expiries of a model. */
    public static ConfirmExpiry of(Model<?> model) {
      return new ConfirmExpiry(JsonObject.of("digest", RecordedExpiries.digestOf(model.schema())));
    }
  }

  /** Has the argument of {@link Expiry#countOverdue}. */
  public record CountOverdue(JsonObject get) implements Query<JsonObject>, Supplier<JsonObject> {
    static final String TAG = "$countOverdue";

    /** Returns the query for a time of day. */
    public static CountOverdue at(Instant now) {
      return new CountOverdue(JsonObject.of("now", now));
    }
  }

  /** Has the request of {@link KeyCorrection#apply}. */
  public record ChangeKeys(JsonObject get) implements Write<JsonObject>, Supplier<JsonObject> {
    static final String TAG = "$changeKeys";
  }

  /**
   * Removes deleted data from the next snapshot. Each reply is the next request, until one is
   * {@code done}.
   */
  public record Purge(JsonObject get) implements Write<JsonObject>, Supplier<JsonObject> {
    static final String TAG = "$purge";
  }

  private static final Map<Class<?>, String> BUILT_IN =
      Map.of(
          Delete.class,
          Delete.TAG,
          ConfirmExpiry.class,
          ConfirmExpiry.TAG,
          CountOverdue.class,
          CountOverdue.TAG,
          ChangeKeys.class,
          ChangeKeys.TAG,
          Purge.class,
          Purge.TAG);

  private interface Handler<C> {
    JsonObject handle(ManagedState<?> rows, C call, WriteContext context);
  }

  private OperatorCalls() {}

  /** Returns the tag of a call that every transactional model has, or null for another class. */
  static String builtInTag(Class<?> type) {
    return BUILT_IN.get(type);
  }

  /** Returns a call that every transactional model has, or null for another tag. */
  static <S> Registered<S> builtIn(Model<S> model, String tag) {
    return switch (tag) {
      case Delete.TAG ->
          call(
              model,
              Kind.WRITE,
              tag,
              Delete.class,
              Delete::new,
              (rows, call, context) ->
                  rows.deleteDiscarded(
                      call.get().getString("digest"), call.get().getLong("request")));
      case ConfirmExpiry.TAG ->
          call(
              model,
              Kind.WRITE,
              tag,
              ConfirmExpiry.class,
              ConfirmExpiry::new,
              (rows, call, context) ->
                  JsonObject.of("done", rows.confirmExpiry(call.get().getString("digest"))));
      case CountOverdue.TAG ->
          call(
              model,
              Kind.QUERY,
              tag,
              CountOverdue.class,
              CountOverdue::new,
              (rows, query, none) ->
                  JsonObject.of(
                      "rows", new Expiry(rows).countOverdue(query.get().getInstant("now"))));
      case ChangeKeys.TAG ->
          call(
              model,
              Kind.WRITE,
              tag,
              ChangeKeys.class,
              ChangeKeys::new,
              (rows, write, call) -> KeyCorrection.apply(rows, write.get(), (HandlerCall) call));
      case Purge.TAG ->
          call(
              model,
              Kind.WRITE,
              tag,
              Purge.class,
              Purge::new,
              (rows, write, call) -> purge(rows, write.get(), (HandlerCall) call));
      default -> null;
    };
  }

  /** Returns whether a write starts background work, and is repeated until that is done. */
  public static boolean isRepeated(String tag) {
    return tag.equals(Delete.TAG) || tag.equals(ConfirmExpiry.TAG);
  }

  /** Returns the calls that a model's kind supports. */
  static <S> List<Registered<S>> of(Model<S> model, boolean isWritable) {
    Registered<S> browse =
        call(
            model,
            Kind.QUERY,
            "$rows",
            Browse.class,
            Browse::new,
            (rows, query, none) -> browse(rows, query, model.taskTags()));
    Registered<S> correct =
        call(model, Kind.WRITE, "$correct", Correct.class, Correct::new, OperatorCalls::correct);
    Registered<S> changeTasks =
        call(
            model,
            Kind.WRITE,
            ChangeTasks.TAG,
            ChangeTasks.class,
            ChangeTasks::new,
            (rows, write, call) -> TaskCorrection.apply(rows, write.get(), (HandlerCall) call));
    if (model.isTransactional() && isWritable) {
      return List.of(browse, correct, changeTasks);
    }
    return model.hasRows() ? List.of(browse) : List.of();
  }

  private static JsonObject browse(ManagedState<?> rows, Browse query, List<String> taskTags) {
    String name = query.get().getString("container");
    RowBrowser browser = new RowBrowser(rows, query.timers());
    if (name == null) {
      return browser.containers(taskTags).put(TYPED, true);
    }
    RowFilter filter = RowFilter.of(query.get());
    return (RowIndex.WITH_TASKS.contains(name)
            ? new TaskBrowser(browser).page(name, filter)
            : browser.page(name, filter))
        .put(TYPED, true);
  }

  private static JsonObject correct(ManagedState<?> rows, Correct write, WriteContext context) {
    JsonObject request = write.get();
    if (RowIndex.TIMERS.equals(request.getString("container"))) {
      return RowCorrection.cancel(
          request.getString("key"), request.getString("value"), context::cancel);
    }
    return new RowCorrection(rows)
        .apply(
            request.getString("container"),
            request.getString("key"),
            request.getString("expected"),
            request.getString("value"));
  }

  /** Rewrites the next part of the files, once the erased replies are no longer stored. */
  private static JsonObject purge(ManagedState<?> rows, JsonObject request, HandlerCall call) {
    if (!ModelCapability.PURGE.isIn(call.moment().formatVersion())) {
      throw new IllegalArgumentException("a purge needs " + ModelCapability.PURGE.remedy());
    }
    Freezes freezes = call.fork().size().freezes();
    Rewrite next =
        request.containsKey("part")
            ? new Rewrite(request.getInteger("part"), request.getInteger("parts"))
            : freezes.firstRewrite(rows);
    boolean waits = next.part() == 0 && new IdempotencyKeys(rows).isErasing();
    int part = next.part() + (!waits && freezes.rewrite(rows, next, call.effects()) ? 1 : 0);
    if (part == next.parts()) {
      call.effects().releaseEvents();
    }
    return JsonObject.of("done", part == next.parts(), "part", part, "parts", next.parts());
  }

  private static <S, C extends Supplier<JsonObject>> Registered<S> call(
      Model<S> model,
      Kind kind,
      String tag,
      Class<C> type,
      Function<JsonObject, C> create,
      Handler<C> handler) {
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
            return handler.handle(
                StateRecord.rowsOf(model.schema(), state), type.cast(call), context);
          } catch (IllegalArgumentException invalid) {
            // A refusal raises no alarm, and is not logged.
            throw new CommandRefusedException(INVALID, invalid.getMessage());
          }
        });
  }
}
