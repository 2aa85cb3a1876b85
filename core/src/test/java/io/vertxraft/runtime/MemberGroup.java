package io.vertxraft.runtime;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.protocol.Message;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Three members that talk to each other at once, with disks that outlive them. Each keeps a list of
 * the commands that it has applied.
 */
public final class MemberGroup {
  private static final long STEP_NANOS = 10_000_000L;

  public final ManualScheduler scheduler = new ManualScheduler();
  public final Map<String, NodeFixture> fixtures = new TreeMap<>();
  public final Map<String, NodeRuntime> nodes = new TreeMap<>();
  public final Map<String, List<String>> states = new TreeMap<>();

  /** Whom nobody hears, and who hears nobody; null for none. */
  public String cutOff;

  /** Returns what arrives of a member's message; null for nothing. */
  public BiFunction<String, Message, Message> network = (from, message) -> message;

  /** What a member does with a command, before it notes it; may throw. */
  public Function<String, Function<Command, Buffer>> behaviour = id -> Command::payload;

  /** The state machines with which members start instead of the default one. */
  public final Map<String, StateMachine> stateMachines = new TreeMap<>();

  /** What each member's state machine keeps by itself, if it does; see {@link #keepStates}. */
  public final Map<String, KeptState> databases = new TreeMap<>();

  /** A state and the index it stands at, as a database of the application has them. */
  public static final class KeptState extends DelegatingStateMachine {
    private final List<String> state = new ArrayList<>();
    private long index;

    private KeptState(Function<Command, Buffer> behaviour) {
      super(StateMachine.of(behaviour));
    }

    @Override
    public Future<Long> durableAppliedIndex() {
      return Future.succeededFuture(index);
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return super.apply(batch)
          .onSuccess(
              replies -> {
                batch.forEach(command -> state.add(command.payload().toString()));
                index = batch.get(batch.size() - 1).index();
              });
    }
  }

  public MemberGroup() {
    scheduler.drawFrom(7);
    List.of("n1", "n2", "n3").forEach(id -> fixtures.put(id, new NodeFixture(scheduler)));
    fixtures.keySet().forEach(this::start);
    advance(5_000);
  }

  /** Priorities decide who leads while all work. */
  private static RaftOptions options(String id) {
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      members.add(new Member("n" + i, "host" + i, 7_100 + i).withPriority(4 - i));
    }
    return new RaftOptions().setNodeId(id).setMembers(members);
  }

  /** Gives each member an empty database, with which it starts from now on. */
  public void keepStates() {
    nodes.keySet().forEach(this::emptyDatabase);
  }

  public void emptyDatabase(String id) {
    databases.put(id, new KeptState(behaviour.apply(id)));
  }

  /** Starts a member with what is on its disk, and the state of its database or an empty one. */
  public void start(String id) {
    NodeFixture fixture = fixtures.get(id);
    List<String> state = new ArrayList<>();
    Function<Command, Buffer> behaves = behaviour.apply(id);
    KeptState kept = databases.get(id);
    states.put(id, kept == null ? state : kept.state);
    fixture.recover();
    fixture.stateMachine =
        kept != null
            ? kept
            : StateMachine.of(
                command -> {
                  Buffer reply = behaves.apply(command);
                  state.add(command.payload().toString());
                  return reply;
                });
    fixture.stateMachine = stateMachines.getOrDefault(id, fixture.stateMachine);
    NodeRuntime node = fixture.create(options(id));
    nodes.put(id, node);
    node.start();
    run();
  }

  /** Closes a member and starts it again. */
  public void restart(String id) {
    Future<Void> closed = nodes.get(id).close();
    for (int i = 0; i < 500 && !closed.isComplete(); i++) {
      advance(10);
    }
    start(id);
  }

  /** Runs everything that waits, and delivers what is said. */
  public void run() {
    boolean quiet = false;
    while (!quiet) {
      scheduler.run();
      quiet = true;
      for (Map.Entry<String, NodeFixture> from : fixtures.entrySet()) {
        List<NodeFixture.Sent> outbox = List.copyOf(from.getValue().outbox);
        from.getValue().outbox.clear();
        for (NodeFixture.Sent sent : outbox) {
          quiet = false;
          NodeFixture to = fixtures.get(sent.to());
          boolean arrives = !sent.to().equals(cutOff) && !from.getKey().equals(cutOff);
          Message message = network.apply(from.getKey(), sent.message());
          if (arrives
              && message != null
              && to.receiver != null
              && !nodes.get(sent.to()).hasStopped()) {
            to.receiver.receive(from.getKey(), message);
          }
        }
      }
    }
  }

  public void advance(long millis) {
    for (long left = millis * 1_000_000L; left > 0; left -= STEP_NANOS) {
      scheduler.advance(STEP_NANOS);
      run();
    }
  }

  public String leader() {
    return nodes.values().stream()
        .filter(node -> !node.hasStopped() && node.core().isLeader())
        .map(NodeRuntime::nodeId)
        .findFirst()
        .orElse(null);
  }

  public Future<Buffer> apply(String id, String command) {
    Future<Buffer> result = nodes.get(id).apply(Buffer.buffer(command));
    run();
    return result;
  }

  public RaftStatus status(String id) {
    Future<RaftStatus> status = nodes.get(id).status();
    run();
    return status.result();
  }
}
