package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CodecException;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftNode;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.browse.Form;
import io.vertxraft.app.impl.browse.RowBrowser;
import io.vertxraft.app.impl.browse.RowCorrection;
import io.vertxraft.app.impl.json.Description;
import io.vertxraft.app.impl.json.StoredJson;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.console.impl.http.RowService;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.rows.RowJson;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Turns the console's requests for rows into calls of a model.
 *
 * <p>A member with other classes may answer, so this one checks the operator's input, compares
 * values and completes the rows.
 *
 * @param model has the {@link OperatorCalls}
 * @param isReadOnly whether corrections and writes are refused
 * @param clients returns the client of a member's group
 */
record ConsoleRows(
    Model<?> model, boolean isReadOnly, Function<RaftNode, Future<AppClient>> clients)
    implements RowService {
  private static final String READ_ONLY = "ROWS_READ_ONLY";
  private static final String NOT_SERVED = "ROWS_NOT_SERVED";

  @Override
  public Future<Result> read(RaftNode node, JsonObject request) {
    return clients
        .apply(node)
        .compose(client -> browse(client, request))
        .map(body -> new Result(200, body, null))
        .otherwise(cause -> failed(unlessServed(cause, "the member that has answered"), null));
  }

  private Future<JsonObject> browse(AppClient client, JsonObject request) {
    require(model.hasRows(), "only a transactional or managed model has rows");
    return client
        .readWithRevision(new OperatorCalls.Browse(request))
        .map(
            read -> {
              JsonObject body = read.value().put("revision", read.revision());
              body.remove(OperatorCalls.TYPED);
              if (body.containsKey("containers")) {
                return describeModel(body);
              }
              Form form = forms().valuesOf(body.getString("container"));
              body.getJsonArray("rows").forEach(row -> complete((JsonObject) row, form));
              return body;
            });
  }

  private RowBrowser forms() {
    return RowBrowser.of(model.schema());
  }

  private static JsonObject complete(JsonObject row, Form form) {
    String value = row.getString("value");
    return row.put("complete", value == null ? null : form.complete(value));
  }

  private JsonObject describeModel(JsonObject body) {
    return body.put("transactional", model.isTransactional())
        .put("writable", model.isTransactional() && !isReadOnly)
        .put("calls", calls().stream().map(ConsoleRows::describe).toList());
  }

  private static JsonObject describe(Registered<?> call) {
    StoredJson json = call.encoding().stored();
    return JsonObject.of("tag", call.tag(), "kind", call.kind().toString())
        .put("template", json == null ? null : json.form().template());
  }

  private List<? extends Registered<?>> calls() {
    return model.all().stream()
        .filter(each -> model.isTransactional() && each.kind().isCall())
        .filter(each -> !each.tag().startsWith("$"))
        .toList();
  }

  @Override
  public Future<Result> correct(RaftNode node, JsonObject request) {
    JsonObject subject = subjectOf(request.getString("container"));
    return clients
        .apply(node)
        .compose(client -> correct(client, request, subject))
        .otherwise(cause -> failed(unlessServed(cause, "the leader"), subject));
  }

  private Future<Result> correct(AppClient client, JsonObject request, JsonObject subject) {
    require(model.isTransactional(), "only a transactional model takes corrections");
    requireWritable();
    String name = request.getString("container");
    if (RowIndex.WITH_TEXT_KEYS.contains(name)) {
      throw new IllegalArgumentException(
          format(
              "%s belongs to the library, and takes no corrections: for tasks, use retry-tasks or remove-tasks; for idempotency keys, remove-keys",
              name));
    }
    Form form = forms().valuesOf(name);
    if (request.getString("value") != null) {
      form.check(request.getString("value"), name, false);
    }
    return current(client, request)
        .map(row -> forLeader(request, row.getString("value"), form))
        .compose(client::apply)
        .map(row -> new Result(200, complete(row, form).put("outcome", "DONE"), subject))
        .recover(cause -> withCurrent(client, request, cause, subject));
  }

  private JsonObject subjectOf(String name) {
    // Any other name may be a misplaced key.
    boolean isKnown =
        name.equals(RowIndex.TIMERS)
            || RowIndex.WITH_TEXT_KEYS.contains(name)
            || (model.hasRows() && model.schema().kinds().containsKey("." + name));
    return JsonObject.of("container", isKnown ? name : "unknown");
  }

  @Override
  public Future<Result> changeTasks(RaftNode node, JsonObject request, boolean isRetry) {
    JsonObject subject = subjectOf(request.getString("container"));
    return clients
        .apply(node)
        .compose(
            client -> {
              require(model.isTransactional(), "only a transactional model has tasks");
              requireWritable();
              return client.apply(
                  new OperatorCalls.ChangeTasks(request.copy().put("retry", isRetry)));
            })
        .map(
            batch ->
                new Result(
                    200,
                    batch.put("outcome", "DONE"),
                    subject.put("tasks", batch.getValue("tasks"))))
        .otherwise(cause -> failed(unlessServed(cause, "the leader"), subject));
  }

  /** Returns the row that a correction names; its value is null if there is none. */
  private Future<JsonObject> current(AppClient client, JsonObject request) {
    String name = request.getString("container");
    String key = request.getString("key");
    return browse(client, JsonObject.of("container", name, "key", key, "limit", 1))
        .map(
            page ->
                JsonLists.objects(page.getJsonArray("rows"), row -> row).stream()
                    // The leader explains why it refuses an index, or a map without a key.
                    .filter(row -> name.equals(page.getString("container")))
                    .filter(row -> key != null || row.getString("key") == null)
                    .findAny()
                    .orElse(JsonObject.of("key", key, "value", null, "complete", null)));
  }

  private static OperatorCalls.Correct forLeader(JsonObject request, String stored, Form form) {
    String value = request.getString("value");
    return new OperatorCalls.Correct(
        request
            .copy()
            .put("expected", digestOfExpected(request, stored, form))
            .put("value", value == null ? null : form.compact(value, stored)));
  }

  /** The leader compares a digest of the stored text, so that no change in between goes unseen. */
  private static String digestOfExpected(JsonObject request, String stored, Form form) {
    String expected = request.getString("expected");
    if (expected == null || stored == null) {
      return RowCorrection.digest(expected);
    } else if (!form.isSame(expected, stored)) {
      throw RowCorrection.changed(request.getString("container"), "has another value");
    }
    return RowCorrection.digest(stored);
  }

  /** Adds the current row to the refusal of a changed one, and passes on any other failure. */
  private Future<Result> withCurrent(
      AppClient client, JsonObject request, Throwable cause, JsonObject subject) {
    if (!(cause instanceof CommandRefusedException refusal
        && refusal.kind().equals(RowCorrection.CHANGED))) {
      return Future.failedFuture(cause);
    }
    Result refused = failed(cause, subject);
    return current(client, request)
        .map(row -> new Result(refused.status(), refused.body().put("current", row), subject))
        .otherwise(refused);
  }

  private void requireWritable() {
    if (isReadOnly) {
      throw new CommandRefusedException(
          READ_ONLY,
          "console.rowsReadOnly is set, so nothing was changed: unset it on every member");
    }
  }

  @Override
  public Future<Result> call(RaftNode node, JsonObject request) {
    Registered<?> call =
        calls().stream()
            .filter(each -> each.tag().equals(request.getString("tag")))
            .findAny()
            .orElse(null);
    JsonObject subject =
        call != null && call.kind() == Kind.WRITE ? JsonObject.of("tag", call.tag()) : null;
    return clients
        .apply(node)
        .compose(
            client -> {
              require(model.isTransactional(), "only a transactional model takes calls");
              Object decoded = decode(call, request.getString("json", "{}"));
              return call.kind() == Kind.WRITE
                  ? client.apply((Write<?>) decoded).map(reply -> json(call, reply))
                  : client.read((Query<?>) decoded).map(reply -> json(call, reply));
            })
        .map(reply -> new Result(200, JsonObject.of("outcome", "DONE", "reply", reply), subject))
        .otherwise(cause -> failed(cause, subject));
  }

  /** Unlike a call from another release, this one must not have properties that are ignored. */
  private Object decode(Registered<?> call, String text) {
    if (call == null) {
      throw new IllegalArgumentException(
          format(
              "there is no query or write with that tag: use one of %s",
              calls().stream().map(Registered::tag).toList()));
    }
    if (call.kind() == Kind.WRITE) {
      requireWritable();
    }
    StoredJson json = call.encoding().stored();
    if (json == null) {
      throw new IllegalArgumentException(
          format("%s has a codec instead of JSON: call it from the application", call));
    }
    Form form = json.form();
    form.check(text, call, call.kind() == Kind.WRITE);
    Buffer payload = Buffer.buffer(text);
    String problem;
    try {
      Object decoded = call.decode(payload);
      if (!json.callerOf(payload, decoded).hasFurther()) {
        return decoded;
      }
      problem = "it has an unknown property";
    } catch (CodecException invalid) {
      problem = invalid.getMessage();
    }
    throw form.misfit(call, problem);
  }

  /** The reply of an application's codec becomes a string in Base64. */
  private static String json(Registered<?> call, Object reply) {
    try {
      Buffer bytes = reply == null ? Buffer.buffer() : call.reply().codec().encode(reply);
      if (bytes.length() == 0) {
        return "null";
      }
      return call.reply().description().equals(Description.OPAQUE)
          ? '"' + Base64.getEncoder().encodeToString(bytes.getBytes()) + '"'
          : RowJson.printable(bytes.toString().strip());
    } catch (Exception e) {
      throw new CodecException(
          format("%s has run, but its reply cannot be encoded", call), true, e);
    }
  }

  private static void require(boolean isSupported, String rule) {
    if (!isSupported) {
      throw new IllegalArgumentException(rule + ", and this application has another kind");
    }
  }

  /** This member has accepted the call, so another one does not know its tag. */
  private static Throwable unlessServed(Throwable cause, String who) {
    return cause instanceof Rejected rejected
            && rejected.reason() == Rejected.Reason.INVALID_COMMAND
        ? new CommandRefusedException(
            NOT_SERVED,
            format(
                "%s does not serve rows, or is too old for this request, and nothing was changed: set"
                    + " console.rows without console.rowsReadOnly on every member, or upgrade it",
                who))
        : cause;
  }

  /** A request without a subject is a read or a query, which never has an unknown outcome. */
  private static Result failed(Throwable cause, JsonObject subject) {
    JsonObject body = JsonObject.of("error", cause.getMessage(), "outcome", "REFUSED");
    HttpOutcome outcome = HttpOutcome.of(cause);
    if (cause instanceof IllegalArgumentException
        || (outcome != null && outcome.code().equals(OperatorCalls.INVALID))) {
      return new Result(400, body.put("code", OperatorCalls.INVALID), null);
    } else if (outcome == null && subject == null) {
      return new Result(500, body.put("code", "QUERY_FAILED"), null);
    } else if (outcome == null) {
      return new Result(500, body.put("outcome", "UNKNOWN"), subject);
    }
    boolean isUnknown =
        subject != null && cause instanceof RaftException && !(cause instanceof Rejected);
    return new Result(
        Map.of(RowCorrection.CHANGED, 409, READ_ONLY, 403)
            .getOrDefault(outcome.code(), outcome.status()),
        body.put("code", outcome.code()).put("outcome", isUnknown ? "UNKNOWN" : "REFUSED"),
        subject);
  }
}
