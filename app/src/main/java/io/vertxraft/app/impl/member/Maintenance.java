package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.HostStatus;
import io.vertxraft.Member;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Runs a {@link MaintenanceStep}. Each process advertises a digest of what its release would
 * remove. The step requires that of this model from all of them, and the leader compares it once
 * more, so only what the caller's release means is removed. Thread-safe.
 */
public record Maintenance(Vertx vertx, MaintenanceStep step) {
  private static final long PAUSE_MS = 100;

  /** Advertises the digests of a transactional model. */
  public static void advertise(Model<?> model, BiConsumer<String, String> attributes) {
    if (model.isTransactional()) {
      MaintenanceStep.of(model).forEach(each -> attributes.accept(each.attribute(), each.digest()));
    }
  }

  /** Fails with {@link Rejected} unless all data members of a group permit the step. */
  public Future<Void> check(RaftNode node, boolean force) {
    return node.status()
        .compose(
            own ->
                check(
                    own.getMembers().stream()
                        .filter(member -> !member.isWitness())
                        .map(Member::getNodeId)
                        .toList(),
                    id -> node.memberStatus(id).map(RaftStatus::getAttributes),
                    force));
  }

  /** The same for all nodes of a cluster, because a replica can move to any of them. */
  public Future<Void> check(RaftHost host, boolean force) {
    return host.status()
        .compose(
            own ->
                check(
                    own.nodes().stream().map(NodeInfo::nodeId).toList(),
                    id -> host.nodeStatus(id).map(HostStatus::attributes),
                    force));
  }

  private Future<Void> check(
      List<String> ids, Function<String, Future<Map<String, String>>> attributes, boolean force) {
    if (!step.model().isTransactional()) {
      throw new IllegalStateException(
          "only a transactional model has " + step.words().differences());
    }
    List<Future<String>> digests =
        ids.stream()
            .map(id -> attributes.apply(id).map(all -> all.get(step.attribute())).otherwiseEmpty())
            .toList();
    return Future.all(digests)
        .map(
            all -> {
              judge(ids, all.list(), force);
              return null;
            });
  }

  /** A digest is null if its member cannot say. */
  private void judge(List<String> ids, List<String> digests, boolean force) {
    String own = step.digest();
    List<String> different = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      if (!own.equals(digests.get(i))) {
        (digests.get(i) == null ? silent : different).add(ids.get(i));
      }
    }
    if (!different.isEmpty()) {
      throw new Rejected(
          Rejected.Reason.VERSION_UNSUPPORTED,
          format(
              "a release with other %s runs on %s: deploy one release on all members first",
              step.words().differences(), Words.list(different)),
          null);
    } else if (!silent.isEmpty() && !force) {
      throw new Rejected(
          Rejected.Reason.NODE_UNAVAILABLE,
          format(
              "the release on %s is unknown, because it is down or has an earlier library: start or"
                  + " upgrade it, or force the %s if that release %s",
              Words.list(silent), step.words().noun(), step.words().safeRelease()),
          null);
    }
  }

  /** Runs the step in one group, after a check, and returns its number. */
  public Future<Long> run(AppClient group) {
    return step.run(group, request -> repeat(vertx, group, reply -> request))
        .recover(cause -> Future.failedFuture(explained(cause)));
  }

  /**
   * Sends requests until a reply is {@code done}. They also begin the work on a new leader.
   *
   * @param next returns the request that follows a reply; the first follows an empty one
   */
  static Future<JsonObject> repeat(
      Vertx vertx, AppClient group, Function<JsonObject, Write<JsonObject>> next) {
    return Future.future(done -> poll(vertx, group, next, new JsonObject(), done));
  }

  private static void poll(
      Vertx vertx,
      AppClient group,
      Function<JsonObject, Write<JsonObject>> next,
      JsonObject reply,
      Promise<JsonObject> done) {
    group
        .apply(next.apply(reply))
        .onComplete(
            (JsonObject report) -> {
              if (report.getBoolean("done")) {
                done.complete(report);
              } else {
                vertx.setTimer(PAUSE_MS, timer -> poll(vertx, group, next, report, done));
              }
            },
            done::fail);
  }

  private Throwable explained(Throwable cause) {
    boolean isOfOtherRelease =
        cause instanceof CommandRefusedException
            || (cause instanceof Rejected rejected
                && rejected.reason() == Rejected.Reason.INVALID_COMMAND);
    return isOfOtherRelease
        ? new Rejected(
            Rejected.Reason.VERSION_UNSUPPORTED,
            format(
                "the leader has not run the %s (%s): let a member of this release lead",
                step.words().noun(), cause.getMessage()),
            null)
        : cause;
  }
}
