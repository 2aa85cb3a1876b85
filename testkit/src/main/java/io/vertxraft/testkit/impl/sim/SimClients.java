package io.vertxraft.testkit.impl.sim;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException;
import io.vertxraft.RaftNode;
import io.vertxraft.SessionOptions;
import io.vertxraft.impl.client.NetworkClient;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.impl.sim.ClientOperation.Outcome;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Clients that send unique commands to random nodes at random times and record the outcomes. They
 * do not wait for a reply before sending the next command.
 *
 * <p>Commands are spread over enough keys that few overlap on one, and a key is retired after a
 * number of commands. This keeps the {@link Linearizability} check tractable.
 */
public final class SimClients {
  /** Takes commands and queries for a node. */
  public interface Target {
    /** See {@link io.vertxraft.RaftNode#apply(Buffer)}. */
    Future<Buffer> apply(Buffer command);

    /** See {@link io.vertxraft.RaftNode#read}. */
    Future<Buffer> read(Consistency consistency, Buffer query);
  }

  /** Sends commands through a session, and reads directly from the member. */
  private record SessionTarget(RaftClient session, Target member) implements Target {
    @Override
    public Future<Buffer> apply(Buffer command) {
      return session.apply(command);
    }

    @Override
    public Future<Buffer> read(Consistency consistency, Buffer query) {
      return member.read(consistency, query);
    }
  }

  /** Receives each command that is acknowledged to a client. */
  @FunctionalInterface
  public interface AckListener {
    /** Called on the client's context, at the instant the client learns it. */
    void acknowledged(long index, long payloadHash);
  }

  private static final int KEYS_MIN = 50;
  private static final int KEYS_PER_CLIENT = 5;
  private static final int COMMANDS_PER_KEY = 100;
  private static final int KEYS_PER_SLOT_MAX = 10_000;
  private static final long ADDEND_MAX = 1_000_000;

  private final SimWorld world;
  private final SimRandom random;
  private final Function<String, Target> targets;
  private final List<SimContext> contexts = new ArrayList<>();
  private final List<RaftClient> sessions = new ArrayList<>();
  private SessionOptions sessionOptions;
  private SimStreams streams;
  private final List<Long> sequences = new ArrayList<>();
  private final List<ClientOperation> history = new ArrayList<>();
  private final long[] outcomes = new long[Outcome.values().length];
  private final Freshness freshness = new Freshness();
  private AckListener ackListener = (index, payloadHash) -> {};
  private BiConsumer<SimCommand, SimReply> replyListener = (command, reply) -> {};
  private long gapNanosMean;
  private Slot[] slots = {};
  private long lastValue;
  private int paddingMax;
  private boolean running;

  /** Some runs use no lease reads, so that a crashed leader is replaced immediately. */
  private final boolean readsByLease;

  private boolean readsThroughLog;

  /** A place for one key at a time. */
  private static final class Slot {
    private int key;
    private int commands;
    private long lastSeen;

    private Slot(int key) {
      this.key = key;
    }

    /** Returns the key of the next command. */
    private int nextKey(int slots) {
      if (commands++ == COMMANDS_PER_KEY) {
        commands = 1;
        key += slots;
        lastSeen = 0;
      }
      return key;
    }
  }

  /**
   * Creates idle clients.
   *
   * @param world where they live
   * @param count how many
   * @param targets gives the node to talk to by its id, or null if it is down
   */
  public SimClients(SimWorld world, int count, Function<String, Target> targets) {
    this.world = world;
    this.targets = targets;
    this.random = world.loop().random("clients");
    this.readsByLease = world.loop().random("leases").chance(0.5);
    for (int i = 0; i < count; i++) {
      contexts.add(world.clientContext("client" + i));
      sequences.add(0L);
    }
    keys(Math.max(KEYS_MIN, KEYS_PER_CLIENT * count));
  }

  /**
   * Sets how many keys the commands are spread over at any time; the larger of 50 and five per
   * client at first.
   */
  public SimClients keys(int count) {
    return keys(count, 0);
  }

  /** Like {@link #keys(int)}, with keys that the clients of earlier generations have not used. */
  public SimClients keys(int count, int generation) {
    slots = new Slot[count];
    for (int key = 0; key < count; key++) {
      slots[key] = new Slot(key + generation * count * KEYS_PER_SLOT_MAX);
    }
    return this;
  }

  /** Makes commands larger by a random number of bytes up to this; 0 at first. */
  public SimClients paddingMax(int bytes) {
    this.paddingMax = bytes;
    return this;
  }

  /** Sets the listener for acknowledged commands, replacing any earlier one. */
  public SimClients onAcknowledged(AckListener listener) {
    this.ackListener = listener;
    return this;
  }

  /** Sets the listener for the replies to commands, which precedes that for acknowledgements. */
  public SimClients onReply(BiConsumer<SimCommand, SimReply> listener) {
    this.replyListener = listener;
    return this;
  }

  /**
   * Starts sending, or changes the rate: commands per second of virtual time, all clients together.
   */
  public void start(double commandsPerSecond) {
    gapNanosMean = (long) (1_000_000_000L * contexts.size() / commandsPerSecond);
    if (!running) {
      running = true;
      for (int client = 0; client < contexts.size(); client++) {
        scheduleNext(client);
      }
    }
  }

  /**
   * From now on commands go through a session per client, over a network that loses and repeats
   * them.
   *
   * @param members gives a member by its id, or null if it is down
   */
  public void useSessions(Function<String, RaftNode> members) {
    SimRandom chance = world.loop().random("sessions");
    sessionOptions =
        new SessionOptions()
            .setKeptMs(chance.between(2_000, 30_000))
            .setApplyTimeoutMs(chance.between(1_000, 5_000))
            .setAttemptTimeoutMs(chance.between(100, 2_000))
            .setRetryDelayMs(chance.between(1, 100));
    for (SimContext context : contexts) {
      sessions.add(
          new NetworkClient(
              new ClientScheduler(context, chance),
              sessionOptions,
              new SimChannel(world, context, chance, members)));
    }
  }

  /** From now on the clients also write into streams over their sessions. */
  public void useStreams() {
    streams = new SimStreams(world.loop(), sessionOptions);
    for (int client = 0; client < contexts.size(); client++) {
      streams.start(contexts.get(client), sessions.get(client));
    }
  }

  /**
   * Returns a description of an ordering violation among the streams' commands in the log, or null.
   */
  public String disorder(CommitLedger ledger) {
    return streams == null ? null : streams.disorder(ledger);
  }

  /** Lets one client after the other send a command to a node, all at this instant. */
  public void send(String nodeId, int commands) {
    for (int i = 0; i < commands; i++) {
      int client = i % contexts.size();
      contexts.get(client).after(1, () -> write(client, nodeId));
    }
  }

  private void write(int client, String nodeId) {
    SimCommand command = draw(client);
    Target target = targets.apply(nodeId);
    if (target != null && command.operation() != Operation.GET) {
      submit(client, nodeId, target, command, null);
    }
  }

  /** Sends a node a command that no state machine can apply. Any outcome but success is valid. */
  public void sendUnreadable(String nodeId) {
    int client = (int) random.below(contexts.size());
    SimContext context = contexts.get(client);
    context.after(
        1,
        () -> {
          Target target = targets.apply(nodeId);
          if (target != null) {
            long sequence = sequences.get(client) + 1;
            sequences.set(client, sequence);
            Target way =
                sessions.isEmpty() ? target : new SessionTarget(sessions.get(client), target);
            way.apply(SimCommand.unreadable(client, sequence))
                .onSuccess(
                    reply ->
                        world
                            .loop()
                            .fail(
                                "R-06",
                                "a command that no member can apply returned a reply",
                                null));
          }
        });
  }

  /** Sends a node of the {@link NewerVersion} a command that only that version knows. */
  public void sendNewer(String nodeId) {
    int client = (int) random.below(contexts.size());
    contexts
        .get(client)
        .after(
            1,
            () -> {
              Target target = targets.apply(nodeId);
              if (target != null) {
                long sequence = sequences.get(client) + 1;
                sequences.set(client, sequence);
                Buffer command = SimCommand.newer(client, sequence);
                long hash = ChainHash.bytes(command.getBytes());
                target
                    .apply(command)
                    .onSuccess(
                        reply -> ackListener.acknowledged(SimReply.decode(reply).index(), hash));
              }
            });
  }

  /** Sends no new commands until the next {@link #start}. Sessions and streams stay open. */
  public void pause() {
    running = false;
  }

  /** Sends no new commands; answers are still recorded. Sessions end. */
  public void stop() {
    running = false;
    if (streams != null) {
      streams.stop();
    }
    sessions.forEach(RaftClient::close);
  }

  private void scheduleNext(int client) {
    contexts.get(client).after(1 + random.exponential(gapNanosMean), () -> send(client));
  }

  private void send(int client) {
    if (!running) {
      return;
    }
    List<SimMachine> machines = world.machines();
    String nodeId = machines.get((int) random.below(machines.size())).nodeId();
    SimCommand command = draw(client);
    Consistency consistency = command.operation() == Operation.GET ? drawConsistency() : null;
    Target target = targets.apply(nodeId);
    if (target != null) {
      Target way = sessions.isEmpty() ? target : new SessionTarget(sessions.get(client), target);
      submit(client, nodeId, way, command, consistency);
    }
    scheduleNext(client);
  }

  /** Sends all reads through the log. By default only some are. */
  public SimClients readThroughLog() {
    readsThroughLog = true;
    return this;
  }

  /** Returns how a key is read; null for through the log. */
  private Consistency drawConsistency() {
    if (readsThroughLog) {
      return null;
    }
    return switch ((int) random.below(8)) {
      case 0, 1, 2 -> Consistency.LINEARIZABLE;
      case 3, 4 -> readsByLease ? Consistency.LEASE : Consistency.LINEARIZABLE;
      case 5 -> Consistency.bounded(1 + random.below(2_000));
      case 6 -> Consistency.LOCAL;
      default -> null;
    };
  }

  private SimCommand draw(int client) {
    long sequence = sequences.get(client) + 1;
    sequences.set(client, sequence);
    Slot slot = slots[(int) random.below(slots.length)];
    int key = slot.nextKey(slots.length);
    List<Operation> operations = KeyModel.of(key).operations();
    Operation operation = operations.get((int) random.below(operations.size()));
    long value = operation == Operation.ADD ? 1 + random.below(ADDEND_MAX) : ++lastValue;
    // Usually a value that the key probably holds, so that some operations succeed.
    long expected = operation == Operation.CAS && random.chance(0.8) ? slot.lastSeen : 0;
    int padding = paddingMax == 0 ? 0 : (int) random.below(paddingMax + 1L);
    return new SimCommand(operation, client, sequence, key, value, expected, padding);
  }

  /** Remembers what a register holds, as far as known, for the next compare-and-set. */
  private void learn(SimCommand command, SimReply reply) {
    Slot slot = slots[command.key() % slots.length];
    if (slot.key == command.key()) {
      boolean sets =
          command.operation() == Operation.PUT
              || (command.operation() == Operation.CAS && reply.value() == command.expected());
      slot.lastSeen = sets ? command.value() : reply.value();
    }
  }

  private void submit(
      int client, String nodeId, Target target, SimCommand command, Consistency consistency) {
    SimLoop loop = world.loop();
    ClientOperation operation = new ClientOperation(command, consistency, nodeId, loop.nowNanos());
    history.add(operation);
    outcomes[Outcome.PENDING.ordinal()]++;
    SimContext context = contexts.get(client);
    loop.record(TraceKind.CLIENT, context.owner(), command.sequence(), command.value(), command);
    Future<Buffer> result =
        consistency == null
            ? target.apply(command.encode())
            : target.read(consistency, command.encode());
    result.onComplete(done -> completed(context, operation, done));
  }

  private void completed(SimContext context, ClientOperation operation, AsyncResult<Buffer> done) {
    SimLoop loop = world.loop();
    if (!context.inContext()) {
      loop.fail(
          "R-01",
          "a reply to " + operation + " arrived on a different context than the caller's",
          null);
    }
    if (operation.outcome() != Outcome.PENDING) {
      loop.fail("R-06", "a second outcome for " + operation, done.cause());
    }
    SimReply reply = done.succeeded() ? SimReply.decode(done.result()) : null;
    Outcome outcome = outcomeOf(done.cause());
    outcomes[Outcome.PENDING.ordinal()]--;
    outcomes[outcome.ordinal()]++;
    operation.complete(outcome, reasonOf(done.cause()), reply, loop.nowNanos());
    loop.record(
        TraceKind.CLIENT,
        context.owner(),
        operation.command().sequence(),
        outcome.ordinal(),
        operation);
    if (operation.consistency() != null && outcome == Outcome.UNKNOWN) {
      loop.fail("R-39", "a read neither succeeded nor was rejected: " + operation, done.cause());
    }
    if (reply == null) {
      return;
    }
    if (operation.consistency() == null) {
      replyListener.accept(operation.command(), reply);
      learn(operation.command(), reply);
      freshness.acknowledged(reply.index(), loop.nowNanos());
      ackListener.acknowledged(reply.index(), operation.command().payloadHash());
    } else if (freshness.isStale(operation)) {
      loop.fail("R-39", "a read is staler than its consistency level allows: " + operation, null);
    }
  }

  private Outcome outcomeOf(Throwable cause) {
    if (cause == null) {
      return Outcome.APPLIED;
    }
    if (cause instanceof RaftException.Rejected) {
      return Outcome.REJECTED;
    }
    if (cause instanceof RaftException.Unknown) {
      return Outcome.UNKNOWN;
    }
    if (!(cause instanceof RaftException)) {
      world.loop().fail("R-06", "apply failed with an exception other than RaftException", cause);
    }
    return Outcome.FATAL;
  }

  private static String reasonOf(Throwable cause) {
    return cause instanceof RaftException failure ? failure.reasonName() : "";
  }

  /** All commands sent so far, in order. */
  public List<ClientOperation> history() {
    return Collections.unmodifiableList(history);
  }

  /**
   * Returns an operation that was sent since the given time and has timed out, or null. Commands of
   * sessions are exempt, because their network always loses messages.
   */
  public ClientOperation timedOutSince(long nanos) {
    return history.stream()
        .filter(
            each ->
                each.invokedNanos() >= nanos && (sessions.isEmpty() || each.consistency() != null))
        .filter(
            each ->
                each.reason().equals(RaftException.Rejected.Reason.TIMEOUT.name())
                    || each.reason().equals(RaftException.Unknown.Reason.DEADLINE.name()))
        .findFirst()
        .orElse(null);
  }

  /** Commands with this outcome so far. */
  public long count(Outcome outcome) {
    return outcomes[outcome.ordinal()];
  }
}
