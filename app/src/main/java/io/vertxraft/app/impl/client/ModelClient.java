package io.vertxraft.app.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.Event;
import io.vertxraft.app.Query;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.Revised;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.json.WriteLimits;
import io.vertxraft.app.impl.model.EventLog;
import io.vertxraft.app.impl.model.EventQuery;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.impl.calls.CallLimits;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.context.Blocking;
import io.vertxraft.impl.context.CallSpan;
import io.vertxraft.impl.context.CallbackThreads;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.ContextExecutor;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.reads.GatedReads;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Encodes the calls of a model for a client, and decodes the replies on the caller's context. */
public final class ModelClient implements RemoteApp {
  private static final ApplyOptions DEFAULTS = new ApplyOptions();

  /** Such a reply is decoded on a worker thread. */
  private static final int LARGE_REPLY_BYTES = 128 * 1024;

  private final Vertx vertx;
  private final Model<?> model;
  private final RaftClient client;
  private final RaftCommands writer;

  /** Null for an application's own implementation of a client. */
  private final CallLimits limits;

  private final CallObservers observers;
  private final Supplier<Future<Void>> closer;
  private final Subscriptions.OfGroup subscriptions;

  /** Creates the typed form of a client, which it closes with itself. */
  public ModelClient(Vertx vertx, Model<?> model, RaftClient client) {
    this(vertx, model, client, client, client::close, new Subscriptions().of(""));
  }

  /**
   * Creates the typed form of a client.
   *
   * @param writer applies the writes: the client, or one of its sessions
   * @param closer implements {@link #close}
   */
  public ModelClient(
      Vertx vertx,
      Model<?> model,
      RaftClient client,
      RaftCommands writer,
      Supplier<Future<Void>> closer,
      Subscriptions.OfGroup subscriptions) {
    this.vertx = vertx;
    this.model = model;
    this.client = client;
    this.writer = writer;
    this.limits = client instanceof CallLimits known ? known : null;
    this.observers = CallObservers.of(client);
    this.closer = closer;
    this.subscriptions = subscriptions;
  }

  @Override
  public <R> Future<R> apply(Write<R> write) {
    return apply(write, DEFAULTS);
  }

  @Override
  public <R> Future<R> apply(Write<R> write, ApplyOptions options) {
    Registered<?> registered;
    try {
      registered = model.writeOf(write);
    } catch (RuntimeException e) {
      return failed(e);
    }
    ObservedCall call = ObservedCall.begin(observers, registered);
    Buffer command;
    try {
      command = encode(registered, write, 0);
    } catch (RuntimeException e) {
      return call.endWith(failed(e));
    }
    return CallbackThreads.forCaller(
        call.endWith(
            afterSubscriptions(call, options, command.length(), rest -> writer.apply(command, rest))
                .compose(
                    reply -> decoded(reply, () -> Replies.<R>decode(registered, reply)),
                    ModelClient::refused)));
  }

  private static <R> Future<R> refused(Throwable cause) {
    return Future.failedFuture(
        cause instanceof CommandRefusedException refusal ? Replies.forCaller(refusal) : cause);
  }

  @Override
  public <R> Future<List<AsyncResult<R>>> applyEach(
      List<? extends Write<? extends R>> writes, ApplyOptions options) {
    if (writes.isEmpty()) {
      return CallerFutures.bind(Future.succeededFuture(List.of()));
    }
    List<Registered<?>> types = new ArrayList<>(writes.size());
    try {
      writes.forEach(write -> types.add(model.writeOf(write)));
    } catch (RuntimeException e) {
      return failed(e);
    }
    ObservedCall call = ObservedCall.begin(observers, types);
    List<Buffer> commands = new ArrayList<>(writes.size());
    long bytes = 0;
    try {
      for (Write<?> write : writes) {
        Buffer command = encode(types.get(commands.size()), write, bytes);
        commands.add(command);
        bytes += command.length();
      }
    } catch (RuntimeException e) {
      return call.endWith(types, failed(e));
    }
    return CallbackThreads.forCaller(
        call.endWith(
            types,
            afterSubscriptions(call, options, bytes, rest -> writer.applyAll(commands, rest))
                .map(replies -> ModelClient.<R>results(types, replies))));
  }

  /** Encodes a write that follows {@code usedBytes} of others in its log entry. */
  private Buffer encode(Registered<?> registered, Write<?> write, long usedBytes) {
    int bytesMax = limits == null ? Integer.MAX_VALUE : limits.commandBytesMax();
    long room = bytesMax - usedBytes;
    try {
      Frame frame = Frame.of(registered, write, (int) room);
      // An application's codec has no limit.
      if (frame.payload().length() <= room) {
        return frame.toBuffer();
      }
    } catch (WriteLimits.TooLarge rejectedBelow) {
      // Nothing has been sent.
    }
    throw new Rejected(
        Rejected.Reason.TOO_LARGE,
        format(
            "%s%s exceeds %d bytes (commandBytesMax, or a remote client's messageBytesMax): send"
                + " less in one call, or raise the limit",
            registered, usedBytes == 0 ? "" : ", with the writes before it,", bytesMax),
        null);
  }

  private static <R> List<AsyncResult<R>> results(List<Registered<?>> types, List<Buffer> replies) {
    List<AsyncResult<R>> results = new ArrayList<>(replies.size());
    for (int i = 0; i < replies.size(); i++) {
      try {
        results.add(Future.succeededFuture(Replies.<R>decode(types.get(i), replies.get(i))));
      } catch (RuntimeException e) {
        results.add(Future.failedFuture(e));
      }
    }
    return results;
  }

  private <T> Future<T> decoded(Buffer reply, Supplier<T> decoder) {
    return reply.length() < LARGE_REPLY_BYTES
        ? Future.succeededFuture(decoder.get())
        : Contexts.compute(vertx, decoder::get);
  }

  private <T> Future<T> afterSubscriptions(
      ObservedCall observed,
      ApplyOptions options,
      long bytes,
      Function<ApplyOptions, Future<T>> send) {
    Function<ApplyOptions, Future<T>> call = observed.reporting(send);
    Future<?> pending = subscriptions.pending();
    if (pending == null) {
      return call.apply(options);
    }
    ApplyOptions copy = new ApplyOptions(options);
    Promise<Void> subscribed = Promise.promise();
    if (limits != null) {
      try {
        Runnable release = limits.hold(bytes);
        subscribed.future().onComplete(done -> release.run());
      } catch (Rejected overloaded) {
        return failed(overloaded);
      }
    }
    pending.onComplete(done -> subscribed.tryComplete());
    if (copy.getTimeoutMs() > 0) {
      String message =
          format(
              "the write was not sent, because an event stream of this client has not found its start within %d ms: check that the group has a leader, and retry",
              copy.getTimeoutMs());
      long timer =
          vertx.setTimer(
              copy.getTimeoutMs(),
              late -> subscribed.tryFail(new Rejected(Rejected.Reason.TIMEOUT, message, null)));
      pending.onComplete(done -> vertx.cancelTimer(timer));
    }
    Future<T> written = CallerFutures.bind(subscribed.future()).compose(ready -> call.apply(copy));
    Context caller = Vertx.currentContext();
    // The write of an undeployed worker never completes; a task queued behind it does.
    subscriptions.hold(
        caller == null || caller.isEventLoopContext()
            ? written
            : CallerFutures.completeOn(new ContextExecutor(caller), subscribed.future()));
    return written;
  }

  @Override
  public <R> Future<R> read(Query<R> query, Consistency consistency) {
    return CallbackThreads.forCaller(readRevised(query, consistency).map(Revised::value));
  }

  @Override
  public <R> Future<Revised<R>> readWithRevision(Query<R> query) {
    return CallbackThreads.forCaller(readRevised(query, Consistency.LINEARIZABLE));
  }

  @Override
  public <R> R readBlocking(Query<R> query, Consistency consistency) {
    Blocking.require("readBlocking", "read");
    Registered<?> type = model.registered(Kind.QUERY, query);
    ObservedCall call = ObservedCall.begin(observers, type);
    Revised<R> reply;
    try {
      LocalRead<R> local = localRead(call, type, query, consistency);
      reply =
          local == null
              ? Blocking.await(() -> ask(call, type, query, consistency))
              : local.runBlocking(bytes -> revised(type, bytes));
    } catch (Throwable failure) {
      call.end(failure);
      throw failure;
    }
    call.end(null);
    return reply.value();
  }

  private <R> Future<Revised<R>> readRevised(Query<R> query, Consistency consistency) {
    ObservedCall call = ObservedCall.NONE;
    try {
      Registered<?> type = model.registered(Kind.QUERY, query);
      call = ObservedCall.begin(observers, type);
      // Without a context, nothing could keep a callback that reads again from recursing.
      Context caller = Vertx.currentContext();
      LocalRead<R> local = caller == null ? null : localRead(call, type, query, consistency);
      return call.endWith(
          local == null
              ? ask(call, type, query, consistency)
              : local.run(caller, bytes -> revised(type, bytes)));
    } catch (RuntimeException e) {
      return call.endWith(failed(e));
    }
  }

  private <R> LocalRead<R> localRead(
      ObservedCall call, Registered<?> type, Query<R> query, Consistency consistency) {
    return model.hasThreadSafeQueries() && client instanceof GatedReads gated
        ? LocalRead.of(gated, call.span(), type, query, consistency)
        : null;
  }

  private <R> Future<Revised<R>> ask(
      ObservedCall call, Registered<?> type, Query<R> query, Consistency consistency) {
    Buffer frame = Frame.of(type, query).toBuffer();
    CallSpan span = call.span();
    return (span == CallSpan.NONE
            ? client.read(consistency, frame)
            : span.around(() -> client.read(consistency, frame)))
        .compose(bytes -> revised(type, bytes));
  }

  private <R> Future<Revised<R>> revised(Registered<?> type, Buffer reply) {
    return decoded(reply, () -> Replies.<R>decodeRevised(type, reply));
  }

  @Override
  public <E> ReadStream<Event<E>> events(Class<E> type) {
    List<String> tags = model.eventTags(type);
    // The writes of other callers wait for this too.
    Future<Long> start = Contexts.outsideWorker(this::position).map(EventQuery.Position::revision);
    subscriptions.add(start);
    return stream(type, tags, start);
  }

  @Override
  public <E> ReadStream<Event<E>> events(Class<E> type, long afterRevision) {
    if (afterRevision < 0) {
      throw new IllegalArgumentException(
          format("afterRevision is %d; expected at least 0", afterRevision));
    }
    List<String> tags = model.eventTags(type);
    return stream(type, tags, position().map(at -> EventStream.requireRetained(afterRevision, at)));
  }

  private Future<EventQuery.Position> position() {
    return client
        .read(Consistency.LINEARIZABLE, new EventQuery(0, List.of()).toBuffer())
        .map(EventQuery.Position::parse);
  }

  private <E> ReadStream<Event<E>> stream(Class<E> type, List<String> tags, Future<Long> start) {
    Context context = vertx.getOrCreateContext();
    ReadStream<Event<E>> events =
        new EventStream<>(
            task -> context.runOnContext(now -> task.run()),
            start,
            after -> client.watch(EventQuery.inParts(after, tags).toBuffer(), 1),
            data -> EventLog.decode(model, type, data));
    return Vertx.currentContext() == null
        ? new RelayedStream<>(events, CallbackThreads.inOrder(vertx))
        : events;
  }

  @Override
  public Future<Void> whenReady() {
    return CallbackThreads.forCaller(client.whenReady());
  }

  @Override
  public Future<Void> close() {
    return CallbackThreads.forCaller(subscriptions.closeAfterWrites(closer));
  }

  private static <T> Future<T> failed(Throwable cause) {
    return CallerFutures.bind(Future.failedFuture(cause));
  }
}
