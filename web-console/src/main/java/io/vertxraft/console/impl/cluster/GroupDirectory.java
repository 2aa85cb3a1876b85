package io.vertxraft.console.impl.cluster;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Lists this process's groups from their local members' status, on demand and at most once a
 * second. Confined to the console's context.
 */
public final class GroupDirectory {
  private static final long FRESH_MS = 1_000;

  /** A member that does not respond within this time is omitted from the listing. */
  private static final long ANSWER_MS_MAX = 2_000;

  private final Vertx vertx;
  private final Context context;
  private final Supplier<? extends Collection<RaftNode>> nodes;
  private Listing newest;
  private Promise<Listing> refreshing;

  /** All groups at one moment, in the order of the registry. */
  public record Listing(long takenNanos, Map<String, Known> groups) {
    public long ageMs() {
      return (System.nanoTime() - takenNanos) / 1_000_000;
    }
  }

  /** A group's local member and its status. */
  public record Known(RaftNode node, RaftStatus status) {}

  public GroupDirectory(
      Vertx vertx, Context context, Supplier<? extends Collection<RaftNode>> nodes) {
    this.vertx = vertx;
    this.context = context;
    this.nodes = nodes;
  }

  /** Returns a listing that is at most a second old; fails if the supplier of nodes throws. */
  public Future<Listing> list() {
    if (refreshing != null) {
      return refreshing.future();
    }
    if (newest != null && newest.ageMs() < FRESH_MS) {
      return Future.succeededFuture(newest);
    }
    Promise<Listing> promise = Promise.promise();
    refreshing = promise;
    List<RaftNode> asked;
    List<Future<RaftStatus>> answers = new ArrayList<>();
    try {
      asked = List.copyOf(nodes.get());
      asked.forEach(node -> answers.add(statusOf(node)));
    } catch (RuntimeException e) {
      refreshing = null;
      promise.fail(e);
      return promise.future();
    }
    Future<?> all = answers.isEmpty() ? Future.succeededFuture() : Future.join(answers);
    long timer = vertx.setTimer(ANSWER_MS_MAX, id -> taken(asked, answers, promise));
    all.onComplete(
        done ->
            context.runOnContext(
                v -> {
                  vertx.cancelTimer(timer);
                  taken(asked, answers, promise);
                }));
    return promise.future();
  }

  private static Future<RaftStatus> statusOf(RaftNode node) {
    return Future.succeededFuture().compose(v -> node.status());
  }

  /** Completes the listing. A node without a status is omitted, because its group is unknown. */
  private void taken(
      List<RaftNode> asked, List<Future<RaftStatus>> answers, Promise<Listing> promise) {
    if (refreshing != promise) {
      return;
    }
    Map<String, Known> groups = new LinkedHashMap<>();
    for (int i = 0; i < asked.size(); i++) {
      RaftStatus status = answers.get(i).result();
      if (status != null) {
        groups.putIfAbsent(status.getGroupId(), new Known(asked.get(i), status));
      }
    }
    newest = new Listing(System.nanoTime(), groups);
    refreshing = null;
    promise.complete(newest);
  }
}
