package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamException;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.RaftException;
import io.vertxraft.RaftSession;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends operations through the session's ordered command stream, batching those that are waiting.
 *
 * <p>{@link Op.Data} operations time out, and move to the next session if they were certainly not
 * applied. All others belong to the current session, and are retried until it ends.
 */
final class CommandQueue {
  private static final int BATCHES_IN_FLIGHT_MAX = 16;
  private static final int BATCH_BYTES = 256 * 1024;

  /** Leaves room for two calls that join the last one, and for reading the revision. */
  private static final int BATCH_OPS = Protocol.BATCH_OPS_MAX - 3;

  /** A submitted operation. */
  static final class Call {
    private final Op op;
    private final long deadlineNanos;
    private final Promise<Reply> reply = Promise.promise();
    private boolean sent;
    private boolean askedForFormat;
    private boolean joinsPrevious;
    private boolean staysInSession;

    private Call(Op op, long deadlineNanos) {
      this.op = op;
      this.deadlineNanos = deadlineNanos;
    }

    /** Returns the reply; a refusal is a failure. */
    Future<Reply> reply() {
      return reply.future();
    }

    private boolean isDone() {
      return reply.future().isComplete();
    }

    private boolean isData() {
      return op instanceof Op.Data;
    }

    private boolean movesToNextSession() {
      return isData() && !staysInSession;
    }

    /** Takes the call back, and returns true, if it has not been sent. */
    boolean withdraw() {
      return !sent && reply.tryFail(new CoordinationException(Reason.UNAVAILABLE, "withdrawn"));
    }
  }

  /** The stream of one session. */
  private static final class Lane {
    final ArrayDeque<List<Call>> inFlight = new ArrayDeque<>();
    CommandStream stream;

    /** The call whose reply, with the format version, the waiting ones need. */
    Call awaited;
  }

  private final RaftScheduler scheduler;
  private final long timeoutMs;
  private final Consumer<Throwable> broken;
  private final ArrayDeque<Call> waiting = new ArrayDeque<>();
  private final History history;
  private Lane lane;

  /** The stream of the previous session, while its last outcomes may still arrive. */
  private Lane draining;

  private Promise<Void> idle;
  private boolean flushScheduled;
  private CoordinationException closed;

  /** Creates a queue that calls {@code broken} when its session can no longer be used. */
  CommandQueue(
      RaftScheduler scheduler, long timeoutMs, History history, Consumer<Throwable> broken) {
    this.history = history;
    this.scheduler = scheduler;
    this.timeoutMs = timeoutMs;
    this.broken = broken;
  }

  History history() {
    return history;
  }

  Call submit(Op op) {
    Call call = new Call(op, scheduler.nanoTime() + MILLISECONDS.toNanos(timeoutMs));
    try {
      Protocol.checkBeforeSending(op);
    } catch (CoordinationException e) {
      call.reply.fail(e);
      return call;
    }
    if (closed != null) {
      call.reply.fail(closed);
    } else if (lane == null && !call.isData()) {
      call.reply.fail(sessionLost());
    } else {
      waiting.add(call);
      requestFlush();
    }
    return call;
  }

  /** Submits a write that fails with {@code SESSION_LOST} instead of moving to the next session. */
  Future<Reply> submitInSession(Op.Data op) {
    if (lane == null) {
      return Future.failedFuture(sessionLost());
    }
    Call call = submit(op);
    call.staysInSession = true;
    return call.reply();
  }

  /** Submits three operations for one log entry, and returns the reply to the last. */
  Future<Reply> submitTogether(Op first, Op second, Op third) {
    submit(first);
    submit(second).joinsPrevious = true;
    Call last = submit(third);
    last.joinsPrevious = true;
    return last.reply();
  }

  /**
   * Starts to use a session, and returns the reply to its hello. The revision is raised in the same
   * entry, so that the hello's belongs to no other history.
   */
  Future<Reply> attach(RaftSession session, Op.Hello hello) {
    settle(draining, null);
    Lane next = new Lane();
    next.stream =
        session
            .commandStream(new CommandStreamOptions().setBytesMax(Integer.MAX_VALUE))
            .exceptionHandler(cause -> failed(next, cause))
            .handler(reply -> answered(next, reply));
    lane = next;
    return sendAlone(
        Capability.EPOCHS.isIn(history.formatVersion())
            ? List.of(history.floor(), hello)
            : List.of(hello));
  }

  /** Returns the reply to the last operation, for which all later calls wait. */
  private Future<Reply> sendAlone(List<Op> ops) {
    List<Call> calls = ops.stream().map(op -> new Call(op, 0)).toList();
    lane.awaited = calls.get(calls.size() - 1);
    lane.inFlight.add(calls);
    lane.stream.write(Protocol.encode(ops));
    return lane.awaited.reply();
  }

  /** Stops using the session, and fails the calls that belong to it. */
  void detach() {
    if (lane == null) {
      return;
    }
    draining = lane;
    lane = null;
    List<Call> lost = new ArrayList<>();
    draining.inFlight.forEach(lost::addAll);
    lost.removeIf(Call::isData);
    waiting.stream().filter(call -> !call.movesToNextSession()).forEach(lost::add);
    waiting.removeIf(call -> !call.movesToNextSession());
    lost.forEach(call -> call.reply.tryFail(sessionLost()));
    completeIdle();
  }

  private void requestFlush() {
    if (!flushScheduled && !waiting.isEmpty()) {
      flushScheduled = true;
      scheduler.execute(this::flush);
    }
  }

  private void flush() {
    flushScheduled = false;
    while (lane != null
        && lane.awaited.isDone()
        && !waiting.isEmpty()
        && lane.inFlight.size() < BATCHES_IN_FLIGHT_MAX) {
      Call first = waiting.peek();
      if (first.isDone()) {
        waiting.poll();
      } else if (fitsFormat(first)) {
        sendBatch();
      } else if (first.askedForFormat) {
        waiting.poll().reply.fail(Protocol.notFinalized());
      } else {
        waiting.forEach(call -> call.askedForFormat = true);
        // No request has the number 0, so this changes nothing.
        sendAlone(List.of(new Op.Unlock(0)));
      }
    }
    completeIdle();
  }

  private boolean fitsFormat(Call call) {
    return call.op.formatVersion() <= history.formatVersion();
  }

  private void sendBatch() {
    Out out = new Out().u8(Protocol.VERSION);
    List<Call> batch = new ArrayList<>();
    Consumer<Call> add =
        call -> {
          call.sent = true;
          call.op.write(out);
          batch.add(call);
        };
    Op floor = history.floor();
    if (floor != null) {
      add.accept(new Call(floor, 0));
    }
    int values = 0;
    while (!waiting.isEmpty()
        && fitsFormat(waiting.peek())
        && (waiting.peek().joinsPrevious
            || (batch.size() < BATCH_OPS
                && values < Protocol.BATCH_VALUES_MAX
                && out.length() < BATCH_BYTES))) {
      Call call = waiting.poll();
      if (!call.isDone()) {
        add.accept(call);
        values += call.op.returnsValue() ? 1 : 0;
      }
    }
    if (floor instanceof Op.Raise) {
      // Its reply is the revision that includes this batch.
      add.accept(new Call(new Op.Raise(0, 0), 0));
    }
    lane.inFlight.add(batch);
    lane.stream.write(out.toBuffer());
  }

  private void answered(Lane from, Buffer answer) {
    List<Call> batch = from.inFlight.peek();
    if (batch == null) {
      return;
    }
    List<Reply> replies;
    try {
      replies = decode(answer, batch.size());
    } catch (CommandRefusedException | IllegalArgumentException e) {
      failed(from, e);
      return;
    }
    from.inFlight.poll();
    CoordinationException superseded = null;
    for (int i = 0; i < batch.size(); i++) {
      CoordinationException refusal = replies.get(i).refusal();
      if (refusal == null) {
        history.saw(batch.get(i).op, replies.get(i));
        batch.get(i).reply.tryComplete(replies.get(i));
      } else {
        batch.get(i).reply.tryFail(refusal);
        superseded = refusal.reason() == Reason.SESSION_LOST ? refusal : superseded;
      }
    }
    if (superseded != null && from == lane) {
      broken.accept(superseded);
    }
    requestFlush();
    completeIdle();
  }

  private static List<Reply> decode(Buffer answer, int expected) {
    CommandRefusedException refusal = CommandRefusedException.in(answer);
    if (refusal != null) {
      throw refusal;
    }
    List<Reply> replies = Protocol.decodeReplies(answer);
    if (replies.size() != expected) {
      throw new IllegalArgumentException(
          format("%d replies arrived for %d operations", replies.size(), expected));
    }
    return replies;
  }

  private void failed(Lane from, Throwable failure) {
    Throwable cause = failure instanceof CommandStreamException ? failure.getCause() : failure;
    if (from == lane) {
      broken.accept(cause);
    }
    settle(from, cause);
  }

  /** Decides the calls that a finished session has left unanswered. */
  private void settle(Lane finished, Throwable cause) {
    if (finished == null || finished != draining) {
      return;
    }
    draining = null;
    finished.stream.close();
    List<Call> calls = new ArrayList<>();
    finished.inFlight.forEach(calls::addAll);
    finished.inFlight.clear();
    // The stream is ordered: if its first command was not applied, no later one was.
    boolean unapplied =
        cause instanceof RaftException.Rejected rejected
            && rejected.reason() == RaftException.Rejected.Reason.SESSION_EXPIRED;
    if (unapplied && closed == null) {
      Collections.reverse(calls);
      calls.removeIf(Call::isDone);
      for (Call call : calls) {
        if (call.movesToNextSession()) {
          call.sent = false;
          waiting.addFirst(call);
        } else {
          call.reply.tryFail(sessionLost());
        }
      }
    } else {
      // A rejection says that one command was not applied, which is not known of all these calls.
      String why =
          cause == null
              ? "the session has ended"
              : cause instanceof RaftException.Rejected rejected
                  ? "the session has ended with " + rejected.reason()
                  : cause.getMessage();
      calls.forEach(call -> call.reply.tryFail(unknown(why)));
    }
  }

  /** Fails the calls that have timed out, and drops those that were withdrawn. */
  void expire(String problem) {
    long now = scheduler.nanoTime();
    List<Call> late = new ArrayList<>();
    Consumer<Call> check =
        call -> {
          if (call.isData() && now - call.deadlineNanos >= 0 && !call.isDone()) {
            late.add(call);
          }
        };
    for (Lane each : Arrays.asList(draining, lane)) {
      if (each != null) {
        each.inFlight.forEach(batch -> batch.forEach(check));
      }
    }
    waiting.forEach(check);
    for (Call call : late) {
      String why = format("no answer within %d ms: %s", timeoutMs, problem);
      call.reply.tryFail(
          call.sent ? unknown(why) : new CoordinationException(Reason.UNAVAILABLE, why));
    }
    waiting.removeIf(Call::isDone);
  }

  /** Completes when everything submitted has been answered, or there is no session. */
  Future<Void> idle() {
    if (idle == null) {
      idle = Promise.promise();
    }
    Future<Void> future = idle.future();
    completeIdle();
    return future;
  }

  private void completeIdle() {
    if (idle != null && (lane == null || (waiting.isEmpty() && lane.inFlight.isEmpty()))) {
      Promise<Void> done = idle;
      idle = null;
      done.complete();
    }
  }

  void close(CoordinationException why) {
    closed = why;
    detach();
    settle(draining, why);
    for (Call call = waiting.poll(); call != null; call = waiting.poll()) {
      call.reply.tryFail(why);
    }
  }

  private static CoordinationException unknown(String why) {
    return new CoordinationException(
        Reason.OUTCOME_UNKNOWN,
        "the write may or may not be applied, even after a later read; retry it only with a condition: "
            + why);
  }

  private static CoordinationException sessionLost() {
    return new CoordinationException(Reason.SESSION_LOST, "the session has ended");
  }
}
