package io.vertxraft.app.impl.model;

import static java.util.Objects.requireNonNull;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.TaskOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.app.impl.service.TaskRow;
import io.vertxraft.app.impl.service.Tasks;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** The context of one call of a handler. It can undo the call's timers and events. */
final class HandlerCall implements WriteContext {
  /** Far beyond any log time, and small enough to be added to one. */
  private static final Duration DELAY_MAX = Duration.ofMillis(Long.MAX_VALUE / 2);

  /** For a model whose log holds the effects; created on first use. */
  private static final class Unpredictable {
    static final Random RANDOM = new SecureRandom();
  }

  private final Replica<?> replica;
  private final Replica.Position at;
  private final long index;
  private final long timeMs;
  private final long sessionId;
  private final boolean isTimer;

  /** Null unless the leader evaluates the call for a transactional model. */
  private final EffectsWriter effects;

  /** Null like {@link #effects}. */
  private final Moment moment;

  /** Null like {@link #effects}. */
  private final Fork<?> fork;

  private long revision;
  private Random random;
  private List<Runnable> undo;
  private List<EventLog.Entry> emitted;
  private long exemptBytes;
  private boolean ended;

  HandlerCall(
      Replica<?> replica,
      Replica.Position at,
      long index,
      long timeMs,
      long sessionId,
      boolean isTimer) {
    this(replica, at, index, timeMs, sessionId, isTimer, null, null, null);
  }

  /** Creates the context of a call on a fork, which records its timers and events. */
  HandlerCall(Fork<?> fork, Moment at, long sessionId, boolean isTimer, EffectsWriter effects) {
    this(
        fork.replica(),
        new Replica.Position(0, at.timeMs(), at.applicationVersion(), at.formatVersion()),
        0,
        at.timeMs(),
        sessionId,
        isTimer,
        effects,
        at,
        fork);
  }

  private HandlerCall(
      Replica<?> replica,
      Replica.Position at,
      long index,
      long timeMs,
      long sessionId,
      boolean isTimer,
      EffectsWriter effects,
      Moment moment,
      Fork<?> fork) {
    this.fork = fork;
    this.effects = effects;
    this.moment = moment;
    this.replica = replica;
    this.at = at;
    this.index = index;
    this.timeMs = timeMs;
    this.sessionId = sessionId;
    this.isTimer = isTimer;
    this.revision = replica.revisions().nextCall(isTimer);
  }

  @Override
  public long index() {
    if (effects != null) {
      throw new IllegalStateException(
          "a transactional handler runs before its write has a log index: use ctx.revision()");
    }
    return index;
  }

  @Override
  public long revision() {
    if (revision == 0) {
      requireOpen();
      revision = replica.revisions().nextTimerCall();
    }
    return revision;
  }

  @Override
  public long sessionId() {
    return sessionId;
  }

  @Override
  public long timeMs() {
    return timeMs;
  }

  @Override
  public Instant now() {
    if (moment == null) {
      throw new IllegalStateException(
          "only a transactional handler may read the time of day, because any other runs on every"
              + " member: use ctx.timeMs(), or pass the time in the write");
    }
    if (replica.managed().probe() != null) {
      replica.managed().probe().readTimeOfDay();
    }
    if (moment.isWallDisputed()) {
      throw new DisputedTime();
    }
    return Instant.ofEpochMilli(moment.wallMs());
  }

  @Override
  public int version() {
    return at.version();
  }

  /** The algorithms of {@link Random} are specified, so they are the same on every JDK. */
  @Override
  public Random random() {
    requireOpen();
    if (!replica.model().hasSeededRandom()) {
      return Unpredictable.RANDOM;
    } else if (random == null) {
      // Similar seeds would give similar first values.
      random = new Random(Digests.mix(revision() * 0x9e3779b97f4a7c15L));
    }
    return random;
  }

  @Override
  public long schedule(Duration delay, Write<?> write) {
    requireOpen();
    Registered<?> registered = replica.model().registered(Kind.WRITE, write);
    // The same container may be sorted on one member, and not on another that has loaded it.
    Buffer encoded =
        registered.encode(write, ModelCapability.SORTED_INPUTS.withheldFrom(at.formatVersion()));
    // A managed handler also runs in replay and on earlier releases, which must get its result.
    byte[] payload = (effects == null ? encoded : registered.complete(write, encoded)).getBytes();
    // A timer that reschedules itself without a delay would never let the member continue.
    long delayMs =
        delay.isNegative()
            ? 1
            : Math.max(1, (delay.compareTo(DELAY_MAX) > 0 ? DELAY_MAX : delay).toMillis());
    long id = replica.revisions().nextTimer();
    Timer timer = new Timer(id, timeMs + delayMs, index, registered.tag(), payload);
    replica.timers().add(timer);
    onRefusal(() -> replica.timers().remove(id));
    if (effects != null) {
      effects.addTimer(timer);
    }
    return id;
  }

  @Override
  public boolean cancel(long timerId) {
    requireOpen();
    Timer timer = timerId > 0 ? replica.timers().remove(timerId) : null;
    if (timer != null) {
      onRefusal(() -> replica.timers().add(timer));
    }
    if (timer != null && effects != null) {
      effects.removeTimer(timerId);
    }
    return timer != null;
  }

  @Override
  public UUID enqueue(Object task) {
    return enqueue(task, null, Duration.ZERO);
  }

  @Override
  public UUID enqueue(Object task, TaskOptions options) {
    if (effects != null && !hasTaskOptions()) {
      throw new NeedsUpgrade(
          "a task has TaskOptions, which need " + ModelCapability.TASK_OPTIONS.remedy());
    }
    return enqueue(task, options.getKey(), options.getDelay());
  }

  private boolean hasTaskOptions() {
    return ModelCapability.TASK_OPTIONS.isIn(at.formatVersion());
  }

  private UUID enqueue(Object task, String key, Duration delay) {
    requireOpen();
    Registered<?> registered = replica.model().registered(Kind.TASK, task);
    boolean isJson = registered.encoding().stored() != null;
    Buffer payload = registered.complete(task, registered.encode(task, at.formatVersion()));
    long number = replica.revisions().nextTimer();
    TaskRow row = TaskRow.of(payload, isJson, moment, key, hasTaskOptions() ? number : 0);
    UUID id = Tasks.newId(moment, number);
    fork.tasks()
        .add(
            registered.tag(),
            id,
            delay.isZero() ? row : row.dueIn(delay.toMillis(), moment),
            moment,
            effects);
    return id;
  }

  @Override
  public boolean cancel(UUID taskId) {
    requireOpen();
    return effects != null
        && fork.tasks().cancel(requireNonNull(taskId, "taskId"), moment, effects);
  }

  @Override
  public void eraseReplies(String scope) {
    requireOpen();
    if (effects == null) {
      throw new IllegalStateException(
          "only a transactional model has idempotency keys: remove the call of eraseReplies");
    } else if (!ModelCapability.EXACT_KEYS.isIn(at.formatVersion())) {
      throw new NeedsUpgrade("eraseReplies needs " + ModelCapability.EXACT_KEYS.remedy());
    }
    long before = replica.storedBytes();
    new IdempotencyKeys(replica.managed()).eraseScope(requireNonNull(scope, "scope"), effects);
    exemptBytes += replica.storedBytes() - before;
  }

  /** Returns the size of the marks of erasures, which a full state accepts because they free it. */
  long exemptBytes() {
    return exemptBytes;
  }

  @Override
  public void emit(Object event) {
    requireOpen();
    Registered<?> registered = replica.model().registered(Kind.EVENT, event);
    byte[] payload = registered.encode(event, at.formatVersion()).getBytes();
    EventLog.Entry entry =
        new EventLog.Entry(replica.revisions().nextEvent(), at.index(), registered.tag(), payload);
    if (effects != null) {
      effects.emit(entry);
    } else {
      emitted = emitted == null ? new ArrayList<>() : emitted;
      emitted.add(entry);
    }
  }

  private void onRefusal(Runnable step) {
    if (undo == null) {
      undo = new ArrayList<>();
    }
    undo.add(step);
  }

  /** Returns the effects of a transactional call. */
  EffectsWriter effects() {
    return effects;
  }

  /** Returns the moment of a transactional call. */
  Moment moment() {
    return moment;
  }

  /** Returns the fork of a transactional call. */
  Fork<?> fork() {
    return fork;
  }

  int entryBytesMax() {
    return moment.entryBytesMax();
  }

  boolean isTimer() {
    return isTimer;
  }

  void commit() {
    ended = true;
    if (emitted != null) {
      emitted.forEach(replica.events()::add);
    }
  }

  void rollBack() {
    ended = true;
    for (int i = undo == null ? -1 : undo.size() - 1; i >= 0; i--) {
      undo.get(i).run();
    }
  }

  private void requireOpen() {
    if (ended) {
      throw new IllegalStateException(
          "the handler of this WriteContext has returned: use a context only inside its handler");
    }
  }
}
