package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandFailedException;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.impl.run.SimEffects.Kind;
import io.vertxraft.testkit.impl.sim.KeyModel;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.SimReply;
import io.vertxraft.testkit.impl.sim.SimStateMachine;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A {@link SimStateMachine} whose commands the leader evaluates. The handlers draw random numbers
 * and set timers, and each start of a member runs one of two releases of them. A compare-and-set
 * that fails is a refusal.
 *
 * <p>Checks Evaluated on the Applied State (I35): the state has a digest of everything applied, and
 * effects carry the digest of their fork.
 */
final class EvaluatingStateMachine extends DelegatingStateMachine implements EvaluatingState {
  private static final String FILE = "evaluated";
  private static final Buffer NO_OPERATION = Buffer.buffer(0);
  private static final double TIMER_PROBABILITY = 0.1;

  private final SimStateMachine keys;
  private final SimLoop loop;
  private final SimRandom random;
  private final int fromVersion;
  private final boolean isSecondRelease;
  private Trail applied = new Trail(ChainHash.EMPTY, Set.of());
  private Trail fork;

  /** The keys that the fork has read. Until then, no entry of its chain has changed them. */
  private final Map<Integer, Long> numbers = new HashMap<>();

  private final Map<Integer, List<Long>> lists = new HashMap<>();

  /** The state apart from the keys. */
  private static final class Trail {
    private long digest;
    private final TreeSet<Long> timers;

    Trail(long digest, Set<Long> timers) {
      this.digest = digest;
      this.timers = new TreeSet<>(timers);
    }

    void add(Buffer payload) {
      digest = ChainHash.link(digest, ChainHash.bytes(payload.getBytes()));
    }

    /** Returns the encoded effects. */
    Buffer add(SimEffects effects) {
      if (effects.kind() == Kind.TIMER) {
        timers.remove(effects.timerMs());
      } else if (effects.timerMs() > 0) {
        timers.add(effects.timerMs());
      }
      Buffer payload = effects.encode();
      add(payload);
      return payload;
    }

    long dueMs() {
      return timers.isEmpty() ? Long.MAX_VALUE : timers.first();
    }
  }

  EvaluatingStateMachine(SimStateMachine keys, SimLoop loop, SimRandom random, int fromVersion) {
    super(keys);
    this.keys = keys;
    this.loop = loop;
    this.random = random;
    this.fromVersion = fromVersion;
    this.isSecondRelease = random.chance(0.5);
  }

  @Override
  public boolean evaluatesAt(int applicationVersion) {
    return applicationVersion >= fromVersion;
  }

  @Override
  public void restart() {
    fork = new Trail(applied.digest, applied.timers);
    numbers.clear();
    lists.clear();
  }

  @Override
  public Buffer evaluateDue(Moment at) {
    long dueMs = fork.dueMs();
    return dueMs > at.timeMs()
        ? null
        : fork.add(
            new SimEffects(Kind.TIMER, fork.digest, random.next(), dueMs, NO_OPERATION, reply(0)));
  }

  @Override
  public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
    long hash = ChainHash.bytes(command.getBytes());
    Outcome outcome;
    try {
      outcome = handle(SimCommand.decode(command));
    } catch (SimCommand.UnreadableException e) {
      // No member can apply these effects, so the group skips an entry of a chain.
      outcome = new Outcome(command, reply(0));
    }
    boolean refuses = outcome.operation().length() == 0;
    long timerMs =
        !refuses && random.chance(TIMER_PROBABILITY)
            ? at.timeMs() + random.between(1, isSecondRelease ? 1_000 : 50)
            : 0;
    Kind kind = refuses ? Kind.REFUSAL : Kind.COMMAND;
    return fork.add(
        new SimEffects(kind, fork.digest, hash, timerMs, outcome.operation(), outcome.reply()));
  }

  private record Outcome(Buffer operation, SimReply reply) {}

  private Outcome handle(SimCommand command) {
    int key = command.key();
    if (KeyModel.of(key) == KeyModel.LIST) {
      List<Long> list = lists.computeIfAbsent(key, first -> new ArrayList<>(keys.list(key)));
      boolean reads = command.operation() == Operation.GET;
      if (!reads) {
        list.add(command.value());
      }
      return new Outcome(
          command.encode(), new SimReply(0, random.next(), list.size(), reads ? list : List.of()));
    }
    long before = numbers.computeIfAbsent(key, keys::number);
    if (command.operation() == Operation.GET) {
      return new Outcome(command.encode(), reply(before));
    } else if (command.operation() == Operation.CAS && before != command.expected()) {
      return new Outcome(NO_OPERATION, reply(before));
    }
    boolean adds = command.operation() == Operation.ADD;
    long after = command.value() + (adds ? before : 0);
    numbers.put(key, after);
    SimCommand put = new SimCommand(Operation.PUT, 0, 0, key, after, 0, command.padding());
    return new Outcome((isSecondRelease ? put : command).encode(), reply(adds ? after : before));
  }

  private SimReply reply(long value) {
    return new SimReply(0, random.next(), value, List.of());
  }

  @Override
  public String evaluating() {
    return "a key-value command";
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    List<Buffer> replies = new ArrayList<>();
    for (Command command : batch) {
      try {
        replies.add(command.isNotification() ? null : apply(command));
      } catch (CommandFailedException e) {
        return Future.failedFuture(e);
      }
    }
    return Future.succeededFuture(replies);
  }

  private Buffer apply(Command command) {
    if (!evaluatesAt(command.applicationVersion())) {
      applied.add(command.payload());
      return operate(command, command.payload());
    } else if (command.payload().getLong(1) != applied.digest) {
      loop.fail(
          "I35",
          format(
              "the entry at %d takes effect, but was not evaluated on the state before it",
              command.index()),
          null);
      return null;
    }
    SimEffects effects = SimEffects.decode(command.payload());
    applied.add(effects);
    // A read advances the index that queries report.
    operate(
        command, effects.kind() == Kind.COMMAND ? effects.operation() : GuardedCommands.query());
    return effects.replyAt(command.index()).encode();
  }

  private Buffer operate(Command command, Buffer operation) {
    Future<List<Buffer>> done = keys.apply(List.of(Command.of(command.index(), operation)));
    if (done.failed()) {
      throw new CommandFailedException(command, done.cause().getCause());
    }
    return done.result().get(0);
  }

  @Override
  public long wakeAtMs() {
    return applied.dueMs();
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    Buffer trail = Buffer.buffer().appendLong(applied.digest);
    applied.timers.forEach(trail::appendLong);
    return super.saveSnapshot(writer).compose(done -> writer.write(FILE, trail));
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return super.loadSnapshot(reader).compose(done -> reader.load(FILE, this::load));
  }

  private void load(Buffer trail) {
    applied = new Trail(trail.getLong(0), Set.of());
    for (int at = Long.BYTES; at < trail.length(); at += Long.BYTES) {
      applied.timers.add(trail.getLong(at));
    }
  }
}
