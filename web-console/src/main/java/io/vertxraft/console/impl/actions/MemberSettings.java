package io.vertxraft.console.impl.actions;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Reads and changes the runtime settings of a group's members, through one of them. */
public final class MemberSettings {
  private static final String SNAPSHOTS = "snapshots";

  private MemberSettings() {}

  /** Returns each member's settings, or the {@code error} that kept it from reporting them. */
  public static Future<JsonObject> read(RaftNode node) {
    return node.status()
        .compose(
            own -> {
              List<String> ids = own.getMembers().stream().map(Member::getNodeId).sorted().toList();
              List<Future<JsonObject>> answers = new ArrayList<>();
              for (String id : ids) {
                answers.add(
                    node.admin(id)
                        .settings()
                        .otherwise(cause -> new JsonObject().put("error", cause.getMessage())));
              }
              return Future.all(answers).map(all -> byMember(ids, answers));
            });
  }

  private static JsonObject byMember(List<String> ids, List<Future<JsonObject>> answers) {
    JsonObject members = new JsonObject();
    for (int i = 0; i < ids.size(); i++) {
      members.put(ids.get(i), answers.get(i).result());
    }
    return new JsonObject().put("members", members);
  }

  /**
   * Converts {@code a=1, snapshots.b=2} to the JSON form of the options.
   *
   * @throws IllegalArgumentException if the text, a name or a value is invalid
   */
  static JsonObject parse(String text) {
    JsonObject changes = new JsonObject();

    for (String setting : text.split("[,\\n]", -1)) {
      String[] parts = setting.split("=", -1);
      if (parts.length != 2 || parts[0].isBlank() || parts[1].isBlank()) {
        throw new IllegalArgumentException(
            format(
                "'%s' does not have the form name=value, such as electionTimeoutMs=2000",
                Words.plain(setting.strip())));
      }
      changes.put(parts[0].strip(), parts[1].strip());
    }
    return OptionReader.strict(RaftOptions.class).read(changes);
  }

  /** Fails if this member would refuse the changes. Each member checks them again. */
  static Future<Void> check(RaftNode node, JsonObject changes) {
    return node.admin(node.nodeId())
        .settings()
        .map(
            current -> {
              SortedSet<String> fixed = names(changes);
              fixed.removeAll(names(current));
              if (!fixed.isEmpty()) {
                throw new IllegalArgumentException(
                    format(
                        "%s cannot change at runtime: restart the members with the new value; only %s can",
                        fixed.first(), Words.list(List.copyOf(names(current)))));
              }
              new RaftOptions(node.options().toJson().mergeIn(changes, true)).validate();
              return null;
            });
  }

  private static SortedSet<String> names(JsonObject settings) {
    SortedSet<String> names = new TreeSet<>(settings.fieldNames());
    if (names.remove(SNAPSHOTS)) {
      settings
          .getJsonObject(SNAPSHOTS)
          .fieldNames()
          .forEach(name -> names.add(SNAPSHOTS + '.' + name));
    }
    return names;
  }

  /** Changes the members' settings. Fails, naming the members, unless all of them have changed. */
  static Future<Void> change(RaftNode node, List<String> ids, JsonObject changes) {
    List<Future<Void>> results =
        ids.stream().map(id -> node.admin(id).reconfigure(changes)).toList();
    return Future.join(results)
        .transform(
            all ->
                all.succeeded()
                    ? Future.succeededFuture()
                    : Future.failedFuture(failure(ids, results)));
  }

  private static Throwable failure(List<String> ids, List<Future<Void>> results) {
    List<String> changed = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    boolean allRefused = true;
    for (int i = 0; i < ids.size(); i++) {
      Throwable cause = results.get(i).cause();
      allRefused &= cause instanceof Rejected || cause instanceof IllegalArgumentException;
      if (cause == null) {
        changed.add(ids.get(i));
      } else {
        problems.add(cause.getMessage());
      }
    }
    String why = String.join("; ", problems);
    if (allRefused) {
      return new Rejected(Rejected.Reason.INVALID_COMMAND, "nothing changed: " + why, null);
    }
    return new VertxException(
        format(
            "the settings changed on %s, but %s. It is safe to repeat the change",
            changed.isEmpty() ? "no member so far" : Words.list(changed), why),
        true);
  }
}
