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
import io.vertxraft.app.impl.json.Description;
import io.vertxraft.app.impl.json.StoredJson;
import io.vertxraft.app.impl.managed.RowCorrection;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.console.impl.http.RowService;
import io.vertxraft.impl.rows.RowJson;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/**
 * Turns the console's requests for rows into calls of a model.
 *
 * @param model has the {@link OperatorCalls}
 * @param clients returns the client of a member's group
 */
record ConsoleRows(Model<?> model, Function<RaftNode, Future<AppClient>> clients)
    implements RowService {
  @Override
  public Future<Result> read(RaftNode node, JsonObject request) {
    return clients
        .apply(node)
        .compose(
            client -> {
              require(model.hasRows(), "only a transactional or managed model has rows");
              return client.readWithRevision(new OperatorCalls.Browse(request));
            })
        .map(read -> read.value().put("revision", read.revision()))
        .map(body -> body.containsKey("containers") ? describeModel(body) : body)
        .map(body -> new Result(200, body, null))
        .otherwise(cause -> failed(unlessServed(cause, "the member that has answered"), null));
  }

  private JsonObject describeModel(JsonObject body) {
    List<JsonObject> calls =
        calls().stream()
            .map(each -> JsonObject.of("tag", each.tag(), "kind", each.kind().toString()))
            .toList();
    return body.put("transactional", model.isTransactional()).put("calls", calls);
  }

  private List<? extends Registered<?>> calls() {
    return model.all().stream()
        .filter(each -> model.isTransactional() && each.kind() != Kind.EVENT)
        .filter(each -> !each.tag().startsWith("$"))
        .toList();
  }

  @Override
  public Future<Result> correct(RaftNode node, JsonObject request) {
    String name = request.getString("container");
    // Any other name may be a misplaced key.
    boolean isKnown = model.hasRows() && model.schema().kinds().containsKey("." + name);
    JsonObject subject = JsonObject.of("container", isKnown ? name : "unknown");
    return clients
        .apply(node)
        .compose(
            client -> {
              require(model.isTransactional(), "only a transactional model takes corrections");
              String expected = RowCorrection.digest(request.getString("expected"));
              return client.apply(
                  new OperatorCalls.Correct(request.copy().put("expected", expected)));
            })
        .map(row -> new Result(200, row.put("outcome", "DONE"), subject))
        .otherwise(cause -> failed(unlessServed(cause, "the leader"), subject));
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
              Object decoded = decode(call, request.getString("json"));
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
    StoredJson json = call.encoding().stored();
    if (json == null) {
      throw new IllegalArgumentException(
          format("%s has a codec instead of JSON: call it from the application", call));
    }
    Buffer payload = Buffer.buffer(text == null ? "{}" : text);
    String problem;
    try {
      Object decoded = call.decode(payload);
      if (!json.callerOf(payload, decoded).hasFurther()) {
        return decoded;
      }
      problem = format("the JSON has a property that %s lacks", call);
    } catch (CodecException invalid) {
      problem = invalid.getMessage();
    }
    throw new IllegalArgumentException(format("%s; it has %s", problem, componentsOf(call)));
  }

  private static List<String> componentsOf(Registered<?> call) {
    return call.encoding().description().types().entrySet().stream()
        .filter(path -> path.getKey().startsWith("."))
        .map(path -> path.getKey().substring(1) + ": " + path.getValue())
        .toList();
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
            "ROWS_NOT_SERVED",
            format(
                "%s does not serve rows, and nothing was changed: upgrade all members, and set"
                    + " console.rows on each",
                who))
        : cause;
  }

  private static Result failed(Throwable cause, JsonObject subject) {
    JsonObject body = JsonObject.of("error", cause.getMessage(), "outcome", "REFUSED");
    HttpOutcome outcome = HttpOutcome.of(cause);
    if (cause instanceof IllegalArgumentException
        || (outcome != null && outcome.code().equals(OperatorCalls.INVALID))) {
      return new Result(400, body.put("code", OperatorCalls.INVALID), null);
    } else if (outcome == null) {
      return new Result(500, body.put("outcome", "UNKNOWN"), subject);
    }
    boolean isUnknown = cause instanceof RaftException && !(cause instanceof Rejected);
    return new Result(
        outcome.code().equals(RowCorrection.CHANGED) ? 409 : outcome.status(),
        body.put("code", outcome.code()).put("outcome", isUnknown ? "UNKNOWN" : "REFUSED"),
        subject);
  }
}
