package io.vertxraft.console.impl.actions;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.MemberAdmin;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.SettingsCheck;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;

/** Reads and changes the runtime settings of a group's members, through one of them. */
public final class MemberSettings {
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

  /** Fails if one of the members would refuse the changes, or does not answer. */
  static Future<Void> check(RaftNode node, List<String> ids, JsonObject changes) {
    return Future.all(ids.stream().map(id -> check(node.admin(id), changes)).toList()).mapEmpty();
  }

  private static Future<Void> check(MemberAdmin member, JsonObject changes) {
    if (!(member instanceof SettingsCheck own)) {
      return Future.succeededFuture();
    }
    return own.checkSettings(changes)
        .recover(
            cause ->
                cause instanceof Unknown
                    ? Future.failedFuture(
                        cause.getMessage()
                            + ": start it, or change the other members one at a time")
                    : Future.failedFuture(cause));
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
