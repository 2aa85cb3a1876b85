package io.vertxraft.app.scenarios.large;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Layering;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.app.testkit.impl.Outcomes;
import io.vertxraft.impl.layers.LayerSizes;
import io.vertxraft.impl.layers.LayeredState;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.impl.state.StateAccount;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;

/** The state machine of a member with a small heap, whose threads a test runs by hand. */
final class Node<S> implements Worker {
  static final long HEAP_BYTES = 64 * 1024;

  private static final int ENTRY_BYTES = 1 << 20;
  private static final Layering SMALL =
      new Layering(new LayerSizes(256, 16 * 1024), 1024, 1 << 20, 0);

  final Volume volume = new Volume();
  final StateBudget budget = new StateBudget(new StateBudget.Limit("n1", HEAP_BYTES));
  final ModelStateMachine<S> machine;
  final List<Command> log = new ArrayList<>();
  final Deque<Runnable> flushes = new ArrayDeque<>();
  final Deque<Runnable> coldQueries = new ArrayDeque<>();
  final Deque<Runnable> longQueries = new ArrayDeque<>();
  final Deque<Runnable> onContext = new ArrayDeque<>();
  boolean delaysFlushes;
  boolean mayBlock;
  int formatVersion = ModelCapability.FORMAT_VERSION;
  private final Model<S> model;

  Node(RaftModel<S> release) {
    model = Model.of(release);
    machine = new ModelStateMachine<>(model, this).layering(SMALL);
    budget.totalLimit(new StateBudget.Limit("n2", 1L << 30));
    machine.countIn(new StateAccount(budget));
    machine.storeIn(volume);
    machine.runOn(
        new LayeredState.Context() {
          @Override
          public void allowBlocking() {
            mayBlock = true;
          }

          @Override
          public void execute(Runnable task) {
            onContext.add(task);
          }
        });
    require(machine.rehearse(formatVersion));
  }

  static <T> T require(Future<T> done) {
    return Outcomes.require(done, "the member would stop");
  }

  @Override
  public <T> Future<T> run(Callable<T> task) {
    return Future.future(
        result -> {
          try {
            result.complete(task.call());
          } catch (Exception | ReadFailure e) {
            result.fail(e);
          }
        });
  }

  private <T> Future<T> later(Deque<Runnable> queue, Callable<T> task) {
    return Future.future(result -> queue.add(() -> run(task).onComplete(result)));
  }

  @Override
  public <T> Future<T> runFlush(Callable<T> task) {
    return delaysFlushes ? later(flushes, task) : run(task);
  }

  @Override
  public <T> Future<T> runColdQuery(Callable<T> query) {
    return later(coldQueries, query);
  }

  @Override
  public <T> Future<T> runQuery(Callable<T> query) {
    return later(longQueries, query);
  }

  static void runAll(Deque<Runnable> queue) {
    while (!queue.isEmpty()) {
      queue.remove().run();
    }
  }

  Moment moment() {
    return new Moment(1, 0, 0, formatVersion, ENTRY_BYTES, log.size(), 0, Long.MIN_VALUE, 0, false);
  }

  /** Evaluates what is due and a write, and returns the end of their batch. */
  Future<List<Buffer>> submit(Write<?> write) {
    machine.evaluation().restart();
    Moment at = moment();
    List<Buffer> effects = new ArrayList<>();
    for (Buffer due; (due = machine.evaluation().evaluateDue(at)) != null; ) {
      effects.add(due);
    }
    Buffer command = Frame.of(model.writeOf(write), write).toBuffer();
    effects.add(machine.evaluation().evaluate(at, 1, command, ENTRY_BYTES));
    return commit(effects);
  }

  Future<List<Buffer>> commit(List<Buffer> effects) {
    int first = log.size();
    for (Buffer each : effects) {
      LogEntry entry =
          new EntryCodec("test").encode(log.size() + 1, 1, EntryType.COMMAND, new byte[0]);
      log.add(
          new Command(entry, each.getBytes(), 0, each.length(), 1)
              .withFormatVersion(formatVersion));
    }
    return machine.apply(List.copyOf(log.subList(first, log.size())));
  }

  <R> R apply(Write<R> write) {
    List<Buffer> replies = require(submit(write));
    return Replies.decode(model.writeOf(write), replies.get(replies.size() - 1));
  }

  <R> Future<R> query(Query<R> query) {
    Registered<S> type = model.registered(Registered.Kind.QUERY, query);
    return machine
        .query(Frame.of(type, query).toBuffer())
        .map(reply -> Replies.<R>decodeRevised(type, reply).value());
  }

  /** Runs a query to its end, on whichever threads it needs. */
  <R> R read(Query<R> query) {
    Future<R> reply = query(query);
    runAll(coldQueries);
    runAll(longQueries);
    return require(reply);
  }

  MemorySnapshot snapshot() {
    MemorySnapshot snapshot = new MemorySnapshot(log.size(), 0);
    require(machine.saveSnapshot(snapshot.writer()));
    return snapshot;
  }

  /** Returns a member of a release that has loaded a snapshot of this one. */
  <T> Node<T> then(RaftModel<T> release) {
    Node<T> next = new Node<>(release);
    next.log.addAll(log);
    require(next.machine.loadSnapshot(snapshot().reader()));
    return next;
  }
}
