package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CodecException;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamException;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.client.BoundedCommands;
import io.vertxraft.impl.client.StreamedOptions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.runtime.calls.DrainSignal;
import io.vertxraft.runtime.calls.ReadStreamHandlers;
import io.vertxraft.runtime.calls.SerialLoop;
import io.vertxraft.runtime.context.VertxScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Submits written commands as far as the target has capacity, and delivers the replies in write
 * order. Writers fill the queue from any thread; everything else runs in one loop on the stream's
 * context.
 *
 * @param <C> the command type
 * @param <R> the reply type
 * @param <S> the stream's public type
 */
abstract class CommandStreamBase<C, R, S> {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The receiver of the commands, with its notification that capacity is available again. */
  record Target(
      Function<Buffer, Future<Buffer>> commands, Consumer<Runnable> whenRoom, Executor context) {
    /** See {@link CommandStream#over}. */
    static Target of(RaftCommands commands, CommandStreamOptions options) {
      Objects.requireNonNull(commands, "commands");
      ApplyOptions each = new StreamedOptions().setExpectedTerm(options.getExpectedTerm());
      if (commands instanceof BoundedCommands bounded) {
        return new Target(
            options.isOrdered()
                ? bounded.inOrder(each)::apply
                : command -> bounded.apply(command, each),
            bounded::whenRoom,
            bounded.callerContext());
      }
      Context context = Vertx.currentContext();
      if (context == null) {
        throw new IllegalStateException(
            "a command stream needs a Vert.x context: create it in a verticle or in"
                + " Context.runOnContext, or obtain it from a RaftNode");
      }
      VertxScheduler scheduler = new VertxScheduler(context.owner(), context);
      return new Target(
          to(commands, each), retry -> scheduler.schedule(RETRY_NANOS, retry), scheduler);
    }

    /** Omits default options, because a custom implementation may not support options. */
    static Function<Buffer, Future<Buffer>> to(RaftCommands commands, ApplyOptions each) {
      return each.getExpectedTerm() == 0
          ? commands::apply
          : command -> commands.apply(command, each);
    }
  }

  private final Function<Buffer, Future<Buffer>> target;
  private final Consumer<Runnable> whenRoom;
  private final Executor context;
  private final SerialLoop loop;
  private final ReadStreamHandlers<R> handlers;
  private final int commandsMax;
  private final ConcurrentLinkedQueue<Written> queue = new ConcurrentLinkedQueue<>();
  private final AtomicInteger held = new AtomicInteger();
  private final AtomicLong heldBytes = new AtomicLong();
  private final Promise<Void> ended = Promise.promise();
  private final ArrayDeque<Written> sent = new ArrayDeque<>();
  private final DrainSignal drain = new DrainSignal(true);
  private volatile int bytesMax;
  private volatile boolean ending;
  private volatile boolean closed;

  /** Why the stream has stopped sending, or null. */
  private volatile Throwable failure;

  private volatile boolean awaitsRoom;
  private long sentCount;

  /** Whether the reader has been notified of the end or the failure. */
  private boolean over;

  CommandStreamBase(Target target, CommandStreamOptions options) {
    options.validate();
    this.target = target.commands();
    this.whenRoom = target.whenRoom();
    this.commandsMax = options.getCommandsMax();
    this.bytesMax = options.getBytesMax();
    this.context = target.context();
    this.loop = new SerialLoop(context, this::step);
    this.handlers = new ReadStreamHandlers<>(loop::request);
  }

  /** Returns this stream as its public type. */
  abstract S self();

  /**
   * Encodes a command.
   *
   * @throws RuntimeException if encoding fails; the command is then not added to the stream
   */
  abstract Buffer encode(C command);

  /**
   * Decodes a reply.
   *
   * @throws RuntimeException if decoding fails, which ends the stream
   */
  abstract R decode(Buffer reply);

  /** Returns the failure of a command as the stream's user sees it. */
  Throwable decodeFailure(Throwable cause) {
    return cause;
  }

  // --- the writer -------------------------------------------------------------------------------

  /** See {@link CommandStream#write}. */
  public Future<Void> write(C command) {
    Throwable refusal = refusal();
    if (refusal != null) {
      return CallerFutures.failed(context, refusal);
    }
    Buffer encoded;
    try {
      encoded = encode(command);
    } catch (CodecException e) {
      return CallerFutures.failed(context, e);
    }
    Written written = new Written(encoded);
    int commands = held.incrementAndGet();
    long bytes = heldBytes.addAndGet(written.bytes);
    if (commands >= commandsMax || bytes >= bytesMax) {
      drain.full();
    }
    queue.add(written);
    loop.request();
    return written.applied.future();
  }

  private Throwable refusal() {
    if (failure != null) {
      return failure;
    }
    if (ending) {
      return new IllegalStateException("the stream has ended and accepts no more commands");
    }
    if (reaches(2)) {
      return new Rejected(
          Rejected.Reason.OVERLOADED,
          format(
                  "the stream holds %d commands (limit %d) and %d bytes (limit %d), and rejects"
                      + " writes beyond twice",
                  held.get(), commandsMax, heldBytes.get(), bytesMax)
              + " a limit; wait for drainHandler when writeQueueFull",
          null);
    }
    return null;
  }

  /** Returns whether the buffer holds at least the given multiple of either limit. */
  private boolean reaches(long times) {
    return held.get() >= times * commandsMax || heldBytes.get() >= times * bytesMax;
  }

  /** See {@link CommandStream#writeQueueFull()}. */
  public boolean writeQueueFull() {
    if (failure == null && reaches(1)) {
      drain.full();
      return true;
    }
    drain.seen();
    return false;
  }

  /** See {@link CommandStream#setWriteQueueMaxSize}. */
  public S setWriteQueueMaxSize(int newBytesMax) {
    bytesMax = new CommandStreamOptions().setBytesMax(newBytesMax).validate().getBytesMax();
    loop.request();
    return self();
  }

  /** See {@link CommandStream#drainHandler}. */
  public S drainHandler(Handler<Void> handler) {
    drain.handler(handler);
    if (drain.isOwed()) {
      loop.request();
    }
    return self();
  }

  /** See {@link CommandStream#end()}. */
  public Future<Void> end() {
    ending = true;
    loop.request();
    return CallerFutures.bind(context, ended.future());
  }

  /** See {@link CommandStream#close()}. */
  public void close() {
    if (failure == null) {
      failure = new IllegalStateException("the stream was closed");
    }
    closed = true;
    loop.request();
  }

  // --- the loop ---------------------------------------------------------------------------------

  private void step() {
    handlers.tell();
    send();
    deliver();
    tellWriter();
  }

  private void send() {
    Written next = queue.peek();
    while (next != null && failure == null && !awaitsRoom) {
      Future<Buffer> outcome = applyIfRoom(next.command);
      if (isOverload(outcome)) {
        return;
      }
      queue.poll();
      if (!sent.isEmpty()) {
        sent.peekLast().following = next;
      }
      sent.add(next);
      next.number = ++sentCount;
      next.command = null;
      outcome.onComplete(next);
      next = queue.peek();
    }
    if (failure != null) {
      dropUnsent();
    }
  }

  /** Submits a command; the future has already failed if the target is overloaded. */
  private Future<Buffer> applyIfRoom(Buffer command) {
    Future<Buffer> outcome = apply(command);
    if (isOverload(outcome)) {
      awaitsRoom = true;
      whenRoom.accept(this::roomAgain);
      // Retry, in case capacity was freed before the callback was registered.
      outcome = apply(command);
      if (!isOverload(outcome)) {
        awaitsRoom = false;
      }
    }
    return outcome;
  }

  private Future<Buffer> apply(Buffer command) {
    try {
      return Objects.requireNonNull(target.apply(command), "apply returned null, not a future");
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
  }

  /** Only a synchronous rejection counts: after a late one, later commands may be accepted. */
  private static boolean isOverload(Future<Buffer> outcome) {
    return outcome.failed()
        && outcome.cause() instanceof Rejected rejected
        && rejected.reason() == Rejected.Reason.OVERLOADED;
  }

  private void roomAgain() {
    awaitsRoom = false;
    loop.request();
  }

  private void dropUnsent() {
    for (Written next = queue.poll(); next != null; next = queue.poll()) {
      CallerFutures.complete(next.applied, null, failure);
    }
  }

  private void deliver() {
    while (!over && !closed && !sent.isEmpty() && sent.peek().done) {
      Written head = sent.peek();
      if (head.cause != null) {
        over(failureOf(head));
      } else if (head.isWithoutReply || handlers.hasLeft()) {
        forget(head);
      } else {
        Handler<R> taker = handlers.taker();
        if (taker == null) {
          break;
        }
        forget(head);
        taker.handle(head.reply);
      }
    }
    if (over) {
      return;
    }
    if (closed) {
      over(failure);
    } else if (failure != null) {
      // Fail end() now, so that the writer does not wait for earlier replies to be read.
      if (ending) {
        ended.tryFail(failure);
      }
    } else if (ending && sent.isEmpty() && queue.isEmpty()) {
      over = true;
      try {
        handlers.end();
      } finally {
        ended.complete();
      }
    }
  }

  /** Releases a command whose reply has been delivered or will not be. */
  private void forget(Written head) {
    sent.poll();
    // A dead object in the old generation would otherwise keep all later commands alive.
    head.following = null;
    held.decrementAndGet();
    heldBytes.addAndGet(-head.bytes);
  }

  private void over(Throwable cause) {
    over = true;
    sent.clear();
    ended.tryFail(cause);
    handlers.fail(cause);
  }

  private CommandStreamException failureOf(Written command) {
    if (failure instanceof CommandStreamException known
        && known.commandNumber() == command.number) {
      return known;
    }
    List<Future<R>> laterReplies = new ArrayList<>();
    for (Written later = command.following; later != null; later = later.following) {
      laterReplies.add(later.outcome());
    }
    return new CommandStreamException(command.number, laterReplies, command.cause);
  }

  private void tellWriter() {
    // A writer that has ended the stream needs no drain notification.
    if (!ending && drain.isOwed() && hasDrained()) {
      drain.tell();
    }
  }

  private boolean hasDrained() {
    return failure != null || (2L * held.get() <= commandsMax && 2 * heldBytes.get() <= bytesMax);
  }

  /** A command from its write until its reply is read. The target completes it. */
  private final class Written implements Completable<Buffer> {
    private final Promise<Void> applied = CallerFutures.promise(context);
    private Buffer command;
    private long bytes;
    private long number;
    private R reply;

    /**
     * Whether the state machine refused the command, so that there is neither reply nor failure.
     */
    private boolean isWithoutReply;

    private Throwable cause;
    private volatile boolean done;

    /** The command that was sent next. A failure may be reported on any thread. */
    private volatile Written following;

    Written(Buffer command) {
      this.command = command;
      this.bytes = command.length();
    }

    Future<R> outcome() {
      return applied.future().map(ignored -> reply);
    }

    @Override
    public void complete(Buffer result, Throwable failed) {
      Throwable told;
      if (failed == null) {
        told = take(result == null ? Buffer.buffer() : result);
      } else if (failed instanceof CommandRefusedException refusal) {
        told = take(refusal.toReply());
      } else {
        told = decodeFailure(failed);
      }
      // A refusal by the state machine is a regular outcome, and the stream continues.
      if (told instanceof CommandRefusedException) {
        isWithoutReply = true;
      } else if (told != null) {
        cause = told;
        if (failure == null) {
          failure = failureOf(this);
        }
      }
      done = true;
      loop.request();
      // Last, because it runs the writer's callbacks.
      CallerFutures.complete(applied, null, told);
    }

    /** Decodes and stores a reply; returns the exception thrown by decoding, or null. */
    private RuntimeException take(Buffer answer) {
      try {
        reply = decode(answer);
      } catch (RuntimeException e) {
        return e;
      }
      heldBytes.addAndGet(answer.length() - bytes);
      bytes = answer.length();
      return null;
    }
  }

  // --- the reader -------------------------------------------------------------------------------

  /** See {@link CommandStream#handler}. */
  public S handler(Handler<R> handler) {
    handlers.handler(handler);
    return self();
  }

  /** See {@link CommandStream#exceptionHandler}. */
  public S exceptionHandler(Handler<Throwable> handler) {
    handlers.exceptionHandler(handler);
    return self();
  }

  /** See {@link CommandStream#endHandler}. */
  public S endHandler(Handler<Void> handler) {
    handlers.endHandler(handler);
    return self();
  }

  /** See {@link CommandStream#pause}. */
  public S pause() {
    handlers.pause();
    return self();
  }

  /** See {@link CommandStream#resume}. */
  public S resume() {
    handlers.resume();
    return self();
  }

  /** See {@link CommandStream#fetch}. */
  public S fetch(long amount) {
    handlers.fetch(amount);
    return self();
  }
}
