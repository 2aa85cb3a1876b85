package io.vertxraft.app.testkit.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.index.IndexDefinition;
import io.vertxraft.app.impl.model.AttemptEnd;
import io.vertxraft.app.impl.model.DataRefusals;
import io.vertxraft.app.impl.model.Effects;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.KeyedWrite;
import io.vertxraft.app.impl.model.KeyedWrite.Scoping;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.model.TemporaryRefusals;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.app.impl.service.KeyScopes;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.NodeClock;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Checks the guarantees of idempotency keys, the time of day, expiry and tasks in one simulation
 * run. It keeps its own records, from the committed effects, the calls of handlers and workers, and
 * the machines' clocks. It reads no state of a member. A command is committed once any member
 * applies it.
 */
public final class ServiceOracles {
  /** Longer than a quiescent leader sleeps between two looks at its clock. */
  private static final long PATIENCE_MS = 90_000;

  private static final long STEP_MS = 250;

  /** Clocks within 30 s agree, and a leader may pause between its reading and a handler. */
  private static final long SKEW_MS_MAX = 120_000;

  private record Entry(long term, ByteBuffer effects) {}

  /**
   * How a leader has produced some effects.
   *
   * @param call null for work without a call
   * @param isOfAttempt whether they are a record of the workers
   * @param passedMs what the wall clocks of the leader and of a quorum had reached
   */
  private record Evaluation(
      Frame call, boolean isOfAttempt, int handlers, long timeMs, long passedMs) {}

  private record Key(Scoping scoping, String text) {}

  private record Outcome(KeyedWrite call, Buffer reply, long untilMs) {}

  /** The deadlines of the rows of one map, by key. */
  private record Expiring(IndexDefinition index, NavigableMap<byte[], Instant> deadlines) {}

  private final Map<Entry, Evaluation> evaluations = new HashMap<>();
  private final Map<Key, Outcome> outcomes = new HashMap<>();
  private final Map<String, Set<Buffer>> repliesByKey = new HashMap<>();
  private final Map<String, Expiring> expiring = new HashMap<>();

  /** The prefixes of the scopes whose replies a handler has erased. */
  private final Set<String> erased = new HashSet<>();

  /** By term. A leader may rely on readings from before a membership change. */
  private final Map<Long, Set<Configuration>> configurations = new HashMap<>();

  private final TaskOracle tasks = new TaskOracle(this::require);

  /** Only parses rows; null unless the model is transactional. */
  private final ManagedState<?> empty;

  private SimCluster cluster;
  private long committedIndex;
  private long committedTimeMs;
  private int handlers;

  /** Whether no quorum agreed on the time of day in the latest evaluation. */
  private boolean isTimeDisputed;

  public ServiceOracles(Model<?> model) {
    empty = model.isTransactional() ? new ManagedState<>(model.schema()) : null;
    if (empty != null) {
      model.schema().expiries().stream()
          .map(placed -> new Expiring(placed.definition(), new TreeMap<>(Arrays::compareUnsigned)))
          .forEach(map -> expiring.put(map.index().map(), map));
    }
  }

  public void join(SimCluster joined) {
    cluster = joined;
    cluster.afterEachStep(
        node -> {
          if (empty != null && node.isRunning() && node.isLeader()) {
            configurations
                .computeIfAbsent(node.term(), term -> new HashSet<>())
                .add(node.configuration());
          }
        });
  }

  private void require(boolean holds, String rule, String text, Object... values) {
    if (!holds) {
      cluster.world().loop().fail(rule, String.format(Locale.ROOT, text, values), null);
    }
  }

  public TaskOracle tasks() {
    return tasks;
  }

  public void handlerRuns() {
    handlers++;
  }

  /** Runs an evaluation, which may never commit, and remembers its circumstances. */
  Buffer evaluate(SimNode leader, Moment at, Buffer command, Supplier<Buffer> evaluation) {
    Frame call = command == null ? null : Frame.parse(command);
    return evaluate(leader, at, call, call != null && AttemptEnd.isIn(call), evaluation);
  }

  /** Like {@link #evaluate}, for a record of the workers. */
  Buffer evaluateRecord(SimNode leader, Moment at, Supplier<Buffer> evaluation) {
    return evaluate(leader, at, null, true, evaluation);
  }

  private Buffer evaluate(
      SimNode leader, Moment at, Frame call, boolean isOfAttempt, Supplier<Buffer> evaluation) {
    handlers = 0;
    isTimeDisputed = at.isWallDisputed();
    checkTimeOfDay(leader, at);
    Buffer effects = evaluation.get();
    if (effects != null) {
      evaluations.put(
          new Entry(at.term(), ByteBuffer.wrap(effects.getBytes())),
          new Evaluation(call, isOfAttempt, handlers, at.timeMs(), passedMs(leader, at.term())));
    }
    return effects;
  }

  private long passedMs(SimNode leader, long term) {
    long quorumMs = reachedByQuorum(leader, term, NodeClock::latestWallMillis);
    return Math.min(quorumMs, leader.machine().clock().latestWallMillis());
  }

  /** A leader may rely on an earlier reading, so each setting that a clock has had counts. */
  private void checkTimeOfDay(SimNode leader, Moment at) {
    long latestMs = reachedByQuorum(leader, at.term(), NodeClock::fastestWallMillis);
    long earliestMs = -reachedByQuorum(leader, at.term(), clock -> -clock.slowestWallMillis());
    require(
        at.isWallDisputed()
            || (at.wallMs() >= earliestMs - SKEW_MS_MAX && at.wallMs() <= latestMs + SKEW_MS_MAX),
        "CLOCK",
        "a handler gets the time %s, but the clocks of a quorum allow only %s to %s",
        Instant.ofEpochMilli(at.wallMs()),
        Instant.ofEpochMilli(earliestMs),
        Instant.ofEpochMilli(latestMs));
  }

  private long reachedByQuorum(SimNode leader, long term, ToLongFunction<NodeClock> reading) {
    return Stream.concat(
            configurations.getOrDefault(term, Set.of()).stream(), Stream.of(leader.configuration()))
        .mapToLong(
            each ->
                Math.min(majorityMs(each.voters(), reading), majorityMs(each.outgoing(), reading)))
        .max()
        .orElseThrow();
  }

  private long majorityMs(Set<String> voters, ToLongFunction<NodeClock> reading) {
    long[] rising =
        voters.stream()
            .mapToLong(id -> reading.applyAsLong(cluster.node(id).machine().clock()))
            .sorted()
            .toArray();
    return voters.isEmpty() ? Long.MAX_VALUE : rising[(rising.length - 1) / 2];
  }

  /** Checks the commands of a batch that no member has applied before. */
  void committed(List<Command> batch) {
    long knownIndex = committedIndex;
    for (Command command : batch) {
      if (command.index() > knownIndex) {
        committedIndex = command.index();
        committedTimeMs = command.timeMs();
        if (empty != null && !command.isNotification() && Effects.isIn(command.payloadView())) {
          check(command);
        }
      }
    }
  }

  private void check(Command command) {
    Evaluation origin = evaluations.get(new Entry(command.term(), command.payloadView()));
    require(origin != null, "EFFECTS", "no leader has evaluated the entry %d", command.index());
    if (origin == null) {
      return;
    }
    Frame call = origin.call();
    Changes changes = new Changes(origin);
    Buffer reply = Effects.read(command.payloadView(), changes);
    tasks.entryEnds(origin.isOfAttempt(), origin.handlers(), changes.isOfHandler);
    if (call != null && KeyedWrite.isIn(call)) {
      checkKey(KeyedWrite.parse(call), origin, reply);
    }
  }

  // --- idempotency keys -------------------------------------------------------------------------

  private void checkKey(KeyedWrite call, Evaluation origin, Buffer received) {
    String key = call.key();
    repliesByKey.computeIfAbsent(key, none -> new HashSet<>()).add(received);
    Buffer reply = Replies.withoutOutcome(received);
    CommandRefusedException refusal = CommandRefusedException.in(reply);
    boolean mayRetry =
        refusal != null
            && (refusal.kind().equals(WriteHandler.FAILED)
                || Replies.forCaller(refusal) != refusal);
    Key identity = new Key(call.scoping(), key);
    Outcome first = outcomes.get(identity);
    if (origin.handlers() > 0) {
      require(
          first == null || origin.timeMs() > first.untilMs(),
          "KEY",
          "a second write with the retained key '%s' has run",
          key);
      require(!Replies.isRepeated(received), "KEY", "the first use of '%s' claims a repeat", key);
      // A refusal of the data may be kept, but need not be.
      long untilMs = mayRetry ? Long.MIN_VALUE : origin.timeMs() + call.retentionMs();
      boolean isUnused = mayRetry && !DataRefusals.includes(refusal);
      outcomes.put(identity, isUnused ? null : new Outcome(call, reply, untilMs));
    } else if (first == null) {
      require(
          mayRetry && !TemporaryRefusals.includes(refusal),
          "KEY",
          "a call with the unused key '%s' has an outcome without its handler",
          key);
    } else if (reply.equals(first.reply())) {
      require(
          Replies.isRepeated(received) == call.wantsOutcome(),
          "KEY",
          "a repeat with the key '%s' claims to be the first",
          key);
    } else {
      require(
          refusal != null && isJustified(refusal, call, first.call()),
          "KEY",
          "a call with the key '%s' has another outcome than the first",
          key);
    }
  }

  private boolean isJustified(CommandRefusedException refusal, KeyedWrite call, KeyedWrite first) {
    if (refusal.kind().equals(Idempotent.REPLY_ERASED)) {
      return call.scoping() == Scoping.SCOPED && erased.contains(KeyScopes.prefixIn(call.key()));
    }
    boolean isSame =
        (call.fingerprint().isEmpty() || first.fingerprint().isEmpty())
            ? call.write().equals(first.write())
            : call.fingerprint().equals(first.fingerprint());
    return refusal.kind().equals(Idempotent.KEY_REUSED) && !isSame;
  }

  /** Checks the reply or refusal that a caller has received. */
  public void received(Frame call, Buffer reply) {
    if (KeyedWrite.isIn(call)) {
      String key = KeyedWrite.parse(call).key();
      require(
          repliesByKey.getOrDefault(key, Set.of()).contains(reply),
          "KEY",
          "a call with the key '%s' has an outcome that has not committed",
          key);
    }
  }

  // --- liveness ---------------------------------------------------------------------------------

  /** Requires that the rows that are overdue now go, and that the due tasks get an outcome. */
  public void settle(List<SimNode> healthy) {
    Instant now =
        Instant.ofEpochMilli(
            healthy.stream()
                .mapToLong(node -> node.machine().clock().wallMillis())
                .min()
                .orElseThrow());
    for (Expiring map : expiring.values()) {
      awaitNone(
          "EXPIRY",
          "overdue rows of " + map.index().map(),
          0,
          () -> map.deadlines().values().stream().filter(at -> at.isBefore(now)).count());
    }
    tasks.workers().forEach(this::awaitOutcomes);
  }

  /** Wrong clocks outlast the faults of a run, and a result that reads the time waits for them. */
  private void awaitOutcomes(String tag, WorkerOptions options) {
    LongSupplier due = tasks.dueAt(tag, committedTimeMs);
    awaitNone(
        "TASK",
        format("due tasks '%s'", tag),
        options.getTimeoutMs(),
        () -> isTimeDisputed && tasks.hasStoredResult(tag) ? 0 : due.getAsLong());
  }

  private void awaitNone(String rule, String what, long extraMs, LongSupplier count) {
    long idleMs = 0;
    for (long left = count.getAsLong(); left > 0; ) {
      cluster.run(STEP_MS);
      long before = left;
      left = count.getAsLong();
      idleMs = left < before ? 0 : idleMs + STEP_MS;
      if (idleMs > PATIENCE_MS + extraMs) {
        throw cluster.violation(
            rule, format("a healthy group has left %d %s for %d ms", left, what, idleMs));
      }
    }
  }

  /** Follows the rows of one entry. */
  private final class Changes implements Effects.Sink {
    private final Evaluation origin;

    /** Whether it changes the application's rows, or has a timer or an event. */
    boolean isOfHandler;

    Changes(Evaluation origin) {
      this.origin = origin;
    }

    @Override
    public void put(String container, byte[] key, byte[] value) {
      if (RowIndex.WITH_TEXT_KEYS.contains(container)) {
        String text = (String) KeyBytes.parts(key).get(0);
        tasks.put(container, text, value);
        if (container.equals(RowIndex.KEY_EXPIRIES) && text.startsWith(IdempotencyKeys.ERASING)) {
          erased.add(text.substring(IdempotencyKeys.ERASING.length()));
        }
      } else {
        isOfHandler = true;
      }
      if (expiring.containsKey(container)) {
        putRow(expiring.get(container), key, value);
      }
    }

    @Override
    public void addTimer(long id, long dueMs, String tag, byte[] payload) {
      isOfHandler = true;
    }

    @Override
    public void emit(long revision, String tag, byte[] payload) {
      isOfHandler = true;
    }

    private void putRow(Expiring map, byte[] key, byte[] row) {
      String name = map.index().map();
      if (row != null) {
        var values = map.index().valuesOf(key, empty.table(name).indexes().parse(row));
        map.deadlines()
            .put(
                key,
                values.isListed()
                    ? (Instant) values.columns().get(0).get(0).parts().get(0)
                    : Instant.MAX);
        return;
      }
      // Null for a row that a conversion has stored.
      Instant deadline = map.deadlines().remove(key);
      Instant passed = Instant.ofEpochMilli(origin.passedMs());
      require(
          origin.handlers() > 0 || deadline == null || !deadline.isAfter(passed),
          "EXPIRY",
          "a row of %s with the deadline %s is removed, but the clocks of the leader and of a quorum have reached only %s",
          name,
          deadline,
          passed);
    }

    @Override
    public void clear(String container, byte[] low, byte[] high) {
      if (expiring.containsKey(container)) {
        expiring
            .get(container)
            .deadlines()
            .keySet()
            .removeIf(
                key ->
                    Arrays.compareUnsigned(key, low) >= 0
                        && (high == null || Arrays.compareUnsigned(key, high) < 0));
      }
    }
  }
}
