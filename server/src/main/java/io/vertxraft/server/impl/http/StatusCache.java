package io.vertxraft.server.impl.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.NodeState;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;

/** Caches a node's status for any thread. It is refreshed periodically and on each event. */
public final class StatusCache {
  private static final long REFRESH_INTERVAL_MS = 500;

  private final RaftNode node;
  private volatile RaftStatus newest = new RaftStatus().setState(NodeState.STARTING);
  private Vertx vertx;
  private long timer;
  private ReadStream<RaftEvent> events;

  StatusCache(RaftNode node) {
    this.node = node;
  }

  /** Starts refreshing on the caller's context. */
  Future<Void> start(Vertx vertx) {
    this.vertx = vertx;
    events = node.events();
    events.handler(event -> refresh());
    timer = vertx.setPeriodic(REFRESH_INTERVAL_MS, id -> refresh());
    return refresh();
  }

  void stop() {
    vertx.cancelTimer(timer);
    events.handler(null);
  }

  private Future<Void> refresh() {
    return node.status()
        .map(
            status -> {
              newest = status;
              return null;
            });
  }

  /** Returns a status that is at most 500 ms old, unless the node's context is blocked. */
  public RaftStatus newest() {
    return newest;
  }

  /** Returns the cause of the node's failure, or null. */
  public String failure() {
    RaftStatus status = newest;
    return status.getState() == NodeState.FAILED ? String.valueOf(status.getFailure()) : null;
  }
}
