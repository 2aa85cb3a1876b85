package io.vertxraft.examples.guide;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.Command;
import io.vertxraft.LogCompactedException;
import io.vertxraft.RaftNode;

/** Somebody who follows what a member applies, and stops doing so in the middle. */
final class Follower {
  private static final int READ_FIRST = 1_000;

  private final Context context;
  private final RaftNode node;
  private final Promise<Void> stopped = Promise.promise();
  private final Promise<Void> arrived = Promise.promise();
  private ReadStream<Command> feed;
  private boolean leaves;
  private long lastIndex;
  private long goal = Long.MAX_VALUE;
  private int read;

  Follower(Vertx vertx, RaftNode node) {
    this.context = vertx.getOrCreateContext();
    this.node = node;
  }

  /** Reads for a while; then pauses, or leaves for ever. Completes when it has stopped. */
  Future<Void> start(boolean leaving) {
    leaves = leaving;
    context.runOnContext(now -> follow(1));
    return stopped.future();
  }

  /** Goes on from where it paused; completes when it has read as far as {@code index}. */
  Future<Void> goOn(long index) {
    context.runOnContext(
        now -> {
          goal = index;
          feed.resume();
        });
    return arrived.future();
  }

  /** How many commands it has read. */
  int read() {
    return read;
  }

  private void follow(long index) {
    feed = node.committed(index).exceptionHandler(this::failed).handler(this::take);
  }

  private void take(Command command) {
    if (command.index() <= lastIndex) {
      arrived.tryFail(command + " comes after index " + lastIndex);
    }
    lastIndex = command.index();
    read++;
    if (read == READ_FIRST) {
      if (leaves) {
        feed.handler(null);
      } else {
        feed.pause();
      }
      stopped.tryComplete();
    }
    if (lastIndex >= goal) {
      arrived.tryComplete();
    }
  }

  /** What is gone from the log an application would take from the state. */
  private void failed(Throwable cause) {
    if (cause instanceof LogCompactedException gone && gone.firstIndex() > lastIndex) {
      follow(gone.firstIndex());
    } else {
      stopped.tryFail(cause);
      arrived.tryFail(cause);
    }
  }
}
