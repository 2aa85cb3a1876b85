package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Sends reads, so few at a time that keep-alives always fit into the channel. */
final class ReadQueue {
  private static final int IN_FLIGHT_MAX = 128;

  private record Read(
      Consistency consistency, Buffer query, long deadlineNanos, Promise<Buffer> answer) {}

  private final RaftScheduler scheduler;
  private final long timeoutMs;
  private final Supplier<RaftClient> client;
  private final ArrayDeque<Read> waiting = new ArrayDeque<>();
  private final ArrayDeque<Read> sent = new ArrayDeque<>();
  private CoordinationException closed;

  /** Creates a queue; {@code client} returns null before the first connection. */
  ReadQueue(RaftScheduler scheduler, long timeoutMs, Supplier<RaftClient> client) {
    this.scheduler = scheduler;
    this.timeoutMs = timeoutMs;
    this.client = client;
  }

  <T> Future<Page<T>> read(Consistency consistency, Query<T> query, Bytes cursor) {
    if (closed != null) {
      return Future.failedFuture(closed);
    }
    long deadline = scheduler.nanoTime() + MILLISECONDS.toNanos(timeoutMs);
    Read read = new Read(consistency, query.encode(cursor), deadline, Promise.promise());
    waiting.add(read);
    send();
    return read.answer.future().map(answer -> Page.decode(query, answer));
  }

  void send() {
    while (sent.size() < IN_FLIGHT_MAX && !waiting.isEmpty() && client.get() != null) {
      Read read = waiting.poll();
      sent.add(read);
      client.get().read(read.consistency, read.query).onComplete(done -> answered(read, done));
    }
  }

  private void answered(Read read, AsyncResult<Buffer> done) {
    sent.removeIf(each -> each.answer == read.answer);
    if (done.succeeded()) {
      read.answer.tryComplete(done.result());
    } else {
      Reason reason = done.cause() instanceof RaftException ? Reason.UNAVAILABLE : Reason.INVALID;
      read.answer.tryFail(
          new CoordinationException(
              reason, "the read has failed: " + done.cause().getMessage(), done.cause()));
    }
    send();
  }

  /** Fails the reads that have timed out. */
  void expire(String problem) {
    long now = scheduler.nanoTime();
    List<Read> late = new ArrayList<>(sent);
    late.removeIf(read -> now - read.deadlineNanos < 0);
    while (!waiting.isEmpty() && now - waiting.peek().deadlineNanos >= 0) {
      late.add(waiting.poll());
    }
    for (Read read : late) {
      read.answer.tryFail(
          new CoordinationException(
              Reason.UNAVAILABLE, format("no answer within %d ms: %s", timeoutMs, problem)));
    }
  }

  void close(CoordinationException why) {
    closed = why;
    List<Read> open = new ArrayList<>(sent);
    open.addAll(waiting);
    waiting.clear();
    open.forEach(read -> read.answer.tryFail(why));
  }
}
