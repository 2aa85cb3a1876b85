package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftOptions;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.evolution.StateProbe;
import io.vertxraft.app.impl.model.AttemptEnd;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.KeyedWrite;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.app.impl.service.TaskState;
import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.app.impl.worker.TaskHandler;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.app.testkit.impl.Outcomes;
import io.vertxraft.app.testkit.impl.RecordedCall;
import io.vertxraft.app.testkit.impl.RecordedIndex;
import io.vertxraft.impl.state.ObservedState.Failure;
import io.vertxraft.impl.state.Thrown;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs a model's handlers on the calling thread, with virtual time and without Vert.x. Values pass
 * through their codecs, as they do in a group. Not thread-safe.
 *
 * <p>With a row state, a write fails if it changes a value in place without storing it.
 *
 * <pre>{@code
 * var seats = TestModel.of(SEATS);
 * seats.apply(new Hold("A1", "ada"));
 * seats.advance(Duration.ofMinutes(5));
 * assertThat(seats.takeEvents()).endsWith(new Released("A1"));
 * }</pre>
 *
 * @param <S> the type of the state
 */
public final class TestModel<S> {
  static final String GROUP_ID = new RaftOptions().getGroupId();

  private final Model<S> model;
  private final List<Object> events = new ArrayList<>();
  private ModelStateMachine<S> stateMachine;
  private long index;
  private long timeMs;

  /** The time of day less the log time. */
  private long originMs = System.currentTimeMillis();

  private long sessionId = 1;
  private int version;

  /** Everything that was applied; null if the model has begun with another one's snapshot. */
  private List<RecordedCall> log = new ArrayList<>();

  /** The queries of a transactional model, which show what its release depends on. */
  private final List<Replay.Read> reads = new ArrayList<>();

  private TestModel(Model<S> model) {
    this.model = model;

    this.stateMachine = new ModelStateMachine<>(model, Worker.INLINE).checkingMutations();
    this.version = stateMachine.applicationVersion();
  }

  /**
   * Returns the model in its initial state, at log time 0, the real time of day and its own
   * version.
   */
  public static <S> TestModel<S> of(RaftModel<S> model) {
    return new TestModel<>(Model.of(model).seeded());
  }

  /**
   * Applies a write and returns its reply.
   *
   * @throws CommandRefusedException if the handler refuses it
   * @throws AssertionError if the handler throws anything else, if the write needs a higher
   *     version, or if a field of the write that is not {@code transient} loses its value in JSON
   */
  public <R> R apply(Write<R> write) {
    Registered<S> registered = model.writeOf(write);
    requireComplete(registered, KeyedWrite.withoutKey(write));
    Frame frame = Frame.of(registered, write);
    int needed =
        model.at(version) == model && !KeyedWrite.isIn(frame)
            ? registered.since()
            : model.versionFor(frame);
    requireVersion(registered, needed);
    return Replies.decode(registered, execute(frame, sessionId));
  }

  private void requireVersion(Object subject, int needed) {
    if (needed > version) {
      throw new AssertionError(
          format("%s needs version %d, but the group is at version %d", subject, needed, version));
    }
  }

  /**
   * Runs a query and returns its result, or throws its failure.
   *
   * @throws io.vertxraft.RaftException.Rejected if the running model, which may be an {@linkplain
   *     #version earlier} one, lacks the query or cannot decode it
   * @throws AssertionError if the handler changes the state's checksum
   */
  public <R> R read(Query<R> query) {
    Registered<S> registered = model.registered(Kind.QUERY, query);
    requireComplete(registered, query);
    convertIfDue();
    Frame request = Frame.of(registered, query);

    boolean canChange = !stateMachine.running().hasRows();
    long before = canChange ? stateMachine.fullHash() : 0;
    Failure known = stateMachine.reports().queryFailure();
    Buffer reply = stateMachine.query(request.toBuffer()).result();
    Failure failure = stateMachine.reports().queryFailure();
    if (canChange && before != stateMachine.fullHash()) {
      throw new AssertionError(
          format(
              "the handler of %s changed the state, but it runs on only one member: make it a write",
              registered));
    }

    if (log != null && model.isTransactional() && stateMachine.running() == model) {
      reads.add(new Replay.Read(log.size(), request));
    }
    if (failure != null && !failure.equals(known)) {
      throw new VertxException(withMessage(failure), failure.cause());
    }
    return Replies.<R>decodeRevised(registered, reply).value();
  }

  /** Checks that the handler receives all fields of a write or query. */
  private static void requireComplete(Registered<?> registered, Object value) {
    String lost =
        registered.encoding().losses().in(value, () -> registered.decode(registered.encode(value)));
    if (lost != null) {
      throw new AssertionError(format("%s loses data in its JSON: %s", registered, lost));
    }
  }

  /**
   * Returns the time of day, which handlers get from {@code ctx.now()}. Only this class moves it.
   */
  public Instant now() {
    return Instant.ofEpochMilli(originMs + timeMs);
  }

  /**
   * Sets the time of day, to the millisecond. The log time stays, and overdue rows remain until the
   * next {@link #advance}, so a test can meet them.
   */
  public TestModel<S> now(Instant timeOfDay) {
    originMs = timeOfDay.toEpochMilli() - timeMs;
    return this;
  }

  /**
   * Advances the log time and the time of day. That fires the timers that become due, removes all
   * overdue rows and idempotency keys, and makes the retries of tasks due.
   */
  public TestModel<S> advance(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException(
          format("duration is %s, but log time never decreases", duration));
    }
    long endMs = timeMs + duration.toMillis();
    // A transactional timer sees the leader's time, which would be close to its due time.
    while (stateMachine.evaluation().evaluatesAt(version) && stateMachine.wakeAtMs() < endMs) {
      timeMs = Math.max(timeMs, stateMachine.wakeAtMs());
      execute(null, 0);
    }
    timeMs = endMs;
    execute(null, 0);
    return this;
  }

  /**
   * Returns the waiting tasks of a class, due or not, oldest first, as their next attempts.
   *
   * @throws IllegalArgumentException if the class is no task of the model
   */
  public <T> List<Task<T>> tasks(Class<T> type) {
    return tasksIn(type, TaskView::allWaiting);
  }

  /** Like {@link #tasks}, for those that have had their last attempt. */
  public <T> List<Task<T>> failedTasks(Class<T> type) {
    return tasksIn(type, TaskView::allFailed);
  }

  private <T> List<Task<T>> tasksIn(Class<T> type, Function<TaskView, Stream<StoredTask>> part) {
    TaskHandler<T> decoder = new TaskHandler<>(model, type, new WorkerOptions(), task -> null);
    return part.apply(stateMachine.evaluation().tasks().view())
        .filter(task -> task.tag().equals(decoder.tag()))
        .map(task -> decoder.decode(task, GROUP_ID, Promise.<Void>promise().future()))
        .toList();
  }

  /** Calls {@link #runTasks(Class, WorkerOptions, TaskWorker)} with default options. */
  public <T> int runTasks(Class<T> type, TaskWorker<T> worker) {
    return runTasks(type, new WorkerOptions(), worker);
  }

  /**
   * Makes one attempt of each task of a class that is due now, one after the other, and applies its
   * outcome. Of the tasks with one key, only the first is due. A failed attempt is due again after
   * its whole backoff, without jitter. If the worker is asynchronous, this waits for it in real
   * time, and cancels it at its timeout. A write that got a temporary refusal is repeated without
   * the worker.
   *
   * @return the number of attempts
   * @throws AssertionError if the worker throws one, or for the reasons of {@link #apply}. If a
   *     handler refuses the worker's write, the task fails instead
   */
  public <T> int runTasks(Class<T> type, WorkerOptions options, TaskWorker<T> worker) {
    TaskHandler<T> handler = new TaskHandler<>(model, type, options, worker);
    TaskView before = stateMachine.evaluation().tasks().view().at(timeMs);
    int attempts = 0;
    for (Map.Entry<byte[], byte[]> queued : before.due(handler.tag())) {
      StoredTask task = before.readerOf(queued).get();
      // The result of an earlier one may have cancelled it.
      boolean exists = stateMachine.evaluation().tasks().view().find(task.name()).isPresent();
      if (exists && task.state() == TaskState.APPLYING) {
        Frame stored = Frame.parse(task.mark().result());
        execute(new AttemptEnd(task.name(), task.attempt(), 0, null, stored).toFrame(), 0);
      } else if (exists) {
        Frame end = attempt(handler, task, options.getTimeoutMs()).toFrame();
        requireVersion("the result of " + ServiceCheck.nameOf(task.tag()), model.versionFor(end));
        execute(end, 0);
        attempts++;
      }
    }
    return attempts;
  }

  private static AttemptEnd attempt(TaskHandler<?> handler, StoredTask task, long timeoutMs) {
    Promise<Void> cancelled = Promise.promise();
    Future<? extends Write<?>> attempt = handler.run(task, GROUP_ID, cancelled.future());
    try {
      if (!attempt.isComplete()) {
        attempt.otherwiseEmpty().await(timeoutMs, TimeUnit.MILLISECONDS);
      }
    } catch (TimeoutException e) {
      cancelled.complete();
      return handler.failure(task, e.toString(), bound -> 0);
    }
    if (attempt.cause() instanceof AssertionError ofTheTest) {
      throw ofTheTest;
    }
    return attempt.succeeded()
        ? handler.success(task, attempt.result())
        : handler.failure(task, attempt.cause().toString(), bound -> 0);
  }

  /**
   * Deletes the discarded values, as {@link io.vertxraft.app.RaftApp#deleteDiscarded} does.
   *
   * @return the number of values that are kept because their replacement is unset, or their row is
   *     too large
   */
  public long deleteDiscarded() {
    requireTransactional("discarded values to delete");
    return applyUnrecorded(OperatorCalls.Delete.of(model)).getLong("kept");
  }

  /**
   * Lets a new or changed expiry remove rows, as {@link io.vertxraft.app.RaftApp#confirmExpiry}
   * does. They go at the next {@link #advance}.
   */
  public TestModel<S> confirmExpiry() {
    requireTransactional("an expiry to confirm");
    applyUnrecorded(OperatorCalls.ConfirmExpiry.of(model));
    return this;
  }

  private void requireTransactional(String what) {
    if (!model.isTransactional()) {
      throw new IllegalStateException("only a transactional model has " + what);
    }
  }

  /** The next release may discard or expire something else, and could not replay the request. */
  private JsonObject applyUnrecorded(Write<JsonObject> request) {
    JsonObject report = apply(request);
    if (log != null) {
      log.remove(log.size() - 1);
    }
    return report;
  }

  /** Sets the session of the following writes; 1 at first. */
  public TestModel<S> session(long newSessionId) {
    sessionId = newSessionId;
    return this;
  }

  /** Ends a session, which calls the model's {@code onSessionEnd}. */
  public TestModel<S> endSession(long endedSessionId) {
    execute(null, endedSessionId);
    return this;
  }

  /**
   * Sets the group's effective version, to test the behaviour during a rolling upgrade. Below the
   * version of a {@linkplain RaftModel#after conversion}, the earlier model runs.
   */
  public TestModel<S> version(int effectiveVersion) {
    version = effectiveVersion;
    return this;
  }

  /** Returns the events that were emitted since the last call. */
  public List<Object> takeEvents() {
    List<Object> taken = List.copyOf(events);
    events.clear();
    return taken;
  }

  /** Returns the live state. */
  public S state() {
    convertIfDue();
    return stateMachine.state();
  }

  /**
   * Replaces the state with a loaded snapshot of it, as a restart does.
   *
   * @throws AssertionError if the snapshot cannot be saved or loaded
   */
  public TestModel<S> restart() {
    stateMachine = loaded(model);
    return this;
  }

  /**
   * Returns a newer model that has loaded a snapshot of this one, to test its conversion. This one
   * counts as the last leading release.
   *
   * @throws AssertionError if the snapshot cannot be saved or loaded, or a member would not start
   */
  public <T> TestModel<T> upgradeTo(RaftModel<T> newer) {
    RecordedCall.wakeUp(version, stateMachine.formatVersion(), originMs)
        .at(index, timeMs)
        .beginTerm(stateMachine);
    TestModel<T> upgraded = of(newer);
    upgraded.stateMachine = loaded(upgraded.model);
    upgraded.log = null;
    upgraded.index = index;
    upgraded.timeMs = timeMs;
    upgraded.originMs = originMs;
    return upgraded;
  }

  /**
   * Returns the model's types, the calls so far and a snapshot, against which the next release can
   * be checked. A transactional model first repeats the calls on copies of the state, to establish
   * which containers and components they depend on.
   *
   * @throws IllegalStateException if this instance comes from {@link #upgradeTo}
   * @throws AssertionError if the snapshot cannot be saved
   */
  public ModelRelease release() {
    if (log == null) {
      throw new IllegalStateException(
          "a release needs the log from its start: record it with TestModel.of(model)");
    }
    convertIfDue();
    List<RecordedCall> calls =
        usesTimeOfDay()
            ? List.copyOf(log)
            : log.stream().map(RecordedCall::withoutTimeOfDay).toList();
    return ModelRelease.of(model, calls, save(), model.isTransactional() ? facts(calls) : null);
  }

  /** Otherwise the file omits it, and so is the same whenever it is recorded. */
  private boolean usesTimeOfDay() {
    return model.isTransactional()
        && (!model.taskTags().isEmpty()
            || !model.schema().expiries().isEmpty()
            || !Replay.of(new Replay.Script(model, log, List.of()))
                .callsThat(StateProbe.Access::readsTimeOfDay)
                .isEmpty());
  }

  private ReleaseFacts facts(List<RecordedCall> calls) {
    boolean hasOwnRows = stateMachine.running() == model;
    return ReleaseFacts.of(
        model, calls, reads, hasOwnRows ? RecordedIndex.of(stateMachine.rows()) : List.of());
  }

  private MemorySnapshot save() {
    convertIfDue();
    MemorySnapshot snapshot = new MemorySnapshot(index, version);
    Outcomes.require(stateMachine.saveSnapshot(snapshot.writer()), "the snapshot cannot be saved");
    return snapshot;
  }

  private <T> ModelStateMachine<T> loaded(Model<T> loader) {
    ModelStateMachine<T> fresh = new ModelStateMachine<>(loader, Worker.INLINE).checkingMutations();
    Outcomes.require(fresh.loadSnapshot(save().reader()), "the snapshot cannot be loaded");
    if (fresh.running().isTransactional()) {
      Outcomes.require(fresh.rehearse(fresh.formatVersion()), "a member would stop");
    }
    return fresh;
  }

  /** Delivers the wake-up with which a group switches to a model's successor. */
  private void convertIfDue() {
    if (stateMachine.convertsAt(version)) {
      execute(null, 0);
    }
  }

  /** Applies a write; without one, the end of a session, or a wake-up for session 0. */
  private Buffer execute(Frame write, long session) {
    RecordedCall next =
        new RecordedCall(
            ++index,
            timeMs,
            originMs,
            session,
            version,
            stateMachine.formatVersion(),
            write,
            null,
            List.of());
    Failure before = stateMachine.reports().handlerFailure();
    Buffer reply = record(next).reply();
    requireNoFailure(stateMachine, before);
    return reply;
  }

  /** Fails for a handler's exception that a group would undo and report as an alarm. */
  static void requireNoFailure(ModelStateMachine<?> machine, Failure known) {
    Failure failure = machine.reports().handlerFailure();
    if (failure != null && !failure.equals(known)) {
      throw new AssertionError(withMessage(failure), failure.cause());
    }
  }

  private static String withMessage(Failure failure) {
    return Thrown.reveal(failure.text(), failure.cause());
  }

  private RecordedCall record(RecordedCall next) {
    RecordedCall call = next.applyTo(model, stateMachine);
    call.events()
        .forEach(
            event -> events.add(model.tagged(Kind.EVENT, event.tag()).decode(event.payload())));
    if (log != null) {
      log.add(call);
    }
    return call;
  }
}
