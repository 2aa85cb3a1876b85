package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.console.impl.text.WrongParameter;
import java.util.List;
import java.util.Map;

/** The routes of a {@link RowService}. All are POST, so that no URL holds a key. */
record RowRoutes(ConsoleImpl console) {
  /** Holds two values of 1 MiB with their escapes and indentation. */
  private static final int BODY_BYTES_MAX = 16 * 1024 * 1024;

  static final Map<String, List<String>> FIELDS =
      Map.of(
          "read",
              List.of(
                  "container",
                  "key",
                  "prefix",
                  "from",
                  "to",
                  "duplicates",
                  "reverse",
                  "after",
                  "limit"),
          "put", List.of("container", "value", "key", "expected"),
          "remove", List.of("container", "expected", "key"),
          "retry-tasks", List.of("container", "key", "keys", "tag", "after"),
          "remove-tasks", List.of("container", "key", "keys", "tag", "after"),
          "call", List.of("tag", "json"));

  private static final Map<String, List<String>> REQUIRED =
      Map.of(
          "put", List.of("container", "value"),
          "remove", List.of("container", "expected"),
          "retry-tasks", List.of("container"),
          "remove-tasks", List.of("container"));

  void handle(RoutingContext request, String operation) {
    if (console.setup().rows() == null) {
      Responses.error(
          request, 404, "rows are not served: set console.rows of a RaftApp or of AppGroups");
    } else if (ActionRequests.admits(request)) {
      Context own = request.vertx().getOrCreateContext();
      long beganNanos = System.nanoTime();
      RequestBodies.read(request, BODY_BYTES_MAX)
          .compose(body -> run(operation, parse(operation, body)))
          .onComplete(
              result -> own.runOnContext(v -> respond(request, operation, result, beganNanos)),
              cause ->
                  Responses.error(
                      request,
                      cause instanceof RequestBodies.TooLarge ? 413 : 400,
                      cause.getMessage()));
    }
  }

  private Future<RowService.Result> run(String operation, JsonObject body) {
    RowService rows = console.setup().rows();
    return switch (operation) {
      case "read" -> rows.read(console.node(), body);
      case "call" -> rows.call(console.node(), body);
      case "retry-tasks" -> rows.changeTasks(console.node(), body, true);
      case "remove-tasks" -> rows.changeTasks(console.node(), body, false);
      default -> rows.correct(console.node(), body);
    };
  }

  /** The entry has only the code of an error, whose message may quote a row. */
  private void respond(
      RoutingContext request, String operation, RowService.Result result, long beganNanos) {
    if (result.subject() != null) {
      String outcome = result.body().getString("outcome");
      String who = console.setup().security().caller(request).toString();
      if (outcome.equals("DONE")) {
        addEvent(
            format("%s %s by %s", operation, result.subject().iterator().next().getValue(), who));
      }
      console.audit(
          new AuditLog.Entry(
              who,
              "rows/" + operation,
              result.subject(),
              "",
              outcome.equals("UNKNOWN") ? "FAILED" : outcome,
              result.body().getString("code", ""),
              (System.nanoTime() - beganNanos) / 1_000_000));
    }
    Responses.json(request, result.status(), result.body());
  }

  private void addEvent(String cause) {
    RaftEvent event = new RaftEvent().setType(RaftEventType.ROWS_CHANGED).setCause(cause);
    console
        .node()
        .status()
        .map(
            own ->
                event
                    .setGroupId(own.getGroupId())
                    .setNodeId(own.getNodeId())
                    .setTerm(own.getTerm())
                    .setTimeMs(own.getTimeMs()))
        .onSuccess(whole -> console.context().runOnContext(v -> console.events().add(whole)));
  }

  private static JsonObject parse(String operation, Buffer bytes) {
    List<String> fields = FIELDS.get(operation);
    JsonObject body;
    try {
      body = new JsonObject(bytes);
    } catch (DecodeException | ClassCastException quotesTheBody) {
      throw new WrongParameter("body", format("the body must be a JSON object with %s", fields));
    }
    body.getMap().values().removeIf(value -> value == null);
    if (!fields.containsAll(body.fieldNames())) {
      throw new WrongParameter("body", format("the body may have only the fields %s", fields));
    }
    for (String name : fields) {
      Class<?> type =
          Map.<String, Class<?>>of(
                  "reverse",
                  Boolean.class,
                  "duplicates",
                  Boolean.class,
                  "limit",
                  Integer.class,
                  "keys",
                  JsonArray.class)
              .getOrDefault(name, String.class);
      boolean isRequired = REQUIRED.getOrDefault(operation, List.of()).contains(name);
      if (body.containsKey(name) ? !type.isInstance(body.getValue(name)) : isRequired) {
        throw new WrongParameter(
            name,
            format(
                "%s must be set to a JSON %s; keys and values are strings that contain their JSON",
                name, type.getSimpleName()));
      }
    }
    return body;
  }
}
