package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.impl.actions.ClusterAction;
import io.vertxraft.impl.purge.Purgeable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Purges deleted data: each group first takes it out of its state, and then each node out of its
 * directory. Results list the nodes that have not finished, each with the reason.
 */
public record PurgeAction(Vertx vertx, AppMember member) implements ClusterAction {
  private static final String EFFECT =
      " all earlier snapshots and log entries, retained events, cached replies and copies of corrupt"
          + " files (db.damaged, aside-*), which cannot be undone";

  @Override
  public String name() {
    return "purge";
  }

  @Override
  public String title() {
    return "Purge deleted data";
  }

  @Override
  public String description() {
    return "Removes the data that was deleted so far from the directories of all members.";
  }

  @Override
  public List<ActionParameter> parameters() {
    return List.of();
  }

  @Override
  public Future<ActionEffect> effect(ActionCall call) {
    String text = "every member rewrites its files, and deletes" + EFFECT;
    return MaintenanceAction.preview(call, Future.succeededFuture(text), description());
  }

  @Override
  public Future<String> effectOnAll(JsonObject parameters) {
    return Future.succeededFuture("every node rewrites its files, and deletes" + EFFECT);
  }

  @Override
  public Future<Report> report(ActionCall call) {
    return inGroup(call.node()).map(PurgeAction::outcome);
  }

  @Override
  public Future<Report> reportOnAll(JsonObject parameters) {
    return inAllGroups().map(PurgeAction::outcome);
  }

  /** Purges the group of this member, or of a replica of this host. */
  public Future<Map<String, String>> inGroup(RaftNode replica) {
    return member.clientOf(replica).compose(this::begin).compose(begun -> purgeNodes(replica));
  }

  /** Purges all groups and nodes of this host's cluster. */
  public Future<Map<String, String>> inAllGroups() {
    return member.inAllGroups("purge", this::begin).compose(begun -> purgeNodes(member.host()));
  }

  private static Future<Map<String, String>> purgeNodes(Object nodeOrHost) {
    return ((Purgeable) nodeOrHost).purge();
  }

  private Future<Long> begin(AppClient group) {
    return Maintenance.repeat(vertx, group, OperatorCalls.Purge::new)
        .map(0L)
        .recover(cause -> Future.failedFuture(KeyAction.explained(cause, 0)));
  }

  private static Report outcome(Map<String, String> unfinished) {
    String text =
        unfinished.isEmpty()
            ? "the deleted data is purged on all members"
            : format(
                "the deleted data may remain on %s: repeat the purge once that is resolved",
                unfinished.entrySet().stream()
                    .map(node -> format("%s (%s)", node.getKey(), node.getValue()))
                    .collect(Collectors.joining(", ")));
    return new Report(text, JsonObject.of("unfinished", new JsonObject(new TreeMap<>(unfinished))));
  }
}
