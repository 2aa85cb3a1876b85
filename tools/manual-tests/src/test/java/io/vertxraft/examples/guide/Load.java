package io.vertxraft.examples.guide;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandStream;
import io.vertxraft.RaftCommands;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/**
 * Writes numbered commands into a stream, as fast as it takes them, and reads the replies. Once it
 * reads nothing for a while, so long that the writer has to stop, too.
 */
final class Load {
  /** Takes the reply to a command; what it throws ends the load. */
  @FunctionalInterface
  interface Replies {
    void take(int number, Buffer reply);
  }

  private static final int PAUSE_AT = 10_000;
  private static final long PAUSE_MS = 500;

  private final Context context;
  private final int commands;
  private final IntFunction<Buffer> command;
  private final Replies replies;
  private final Map<Integer, Promise<Void>> milestones = new ConcurrentHashMap<>();
  private final Promise<Void> ended = Promise.promise();
  private CommandStream stream;
  private int written;
  private int answered;

  /** Commands 1 to {@code commands}, none of which is written yet. */
  Load(Vertx vertx, int commands, IntFunction<Buffer> command, Replies replies) {
    this.context = vertx.getOrCreateContext();
    this.commands = commands;
    this.command = command;
    this.replies = replies;
  }

  /** Completes when this many replies have been read; asked before the start. */
  Future<Void> reaches(int number) {
    Promise<Void> reached = Promise.promise();
    milestones.put(number, reached);
    ended.future().onFailure(reached::tryFail);
    return reached.future();
  }

  /** Completes with the last reply. */
  Future<Void> start(RaftCommands target) {
    context.runOnContext(
        now -> {
          stream = target.commandStream();
          stream
              .exceptionHandler(ended::tryFail)
              .endHandler(ended::tryComplete)
              .handler(this::answered);
          write();
        });
    return ended.future();
  }

  private void write() {
    while (written < commands) {
      if (stream.writeQueueFull()) {
        stream.drainHandler(drained -> write());
        return;
      }
      written++;
      stream.write(command.apply(written));
    }
    stream.end();
  }

  private void answered(Buffer reply) {
    answered++;
    try {
      replies.take(answered, reply);
    } catch (Throwable e) {
      stream.close();
      ended.tryFail(e);
    }
    if (answered == PAUSE_AT) {
      pause();
    }
    Promise<Void> milestone = milestones.get(answered);
    if (milestone != null) {
      milestone.tryComplete();
    }
  }

  private void pause() {
    stream.pause();
    context.owner().setTimer(PAUSE_MS, timer -> stream.resume());
  }
}
