package io.vertxraft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.Survivor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Nodes with {@link Counter}s, whose directories have incarnations and whose messages carry their
 * origin. A node can crash, lose its disk, import a backup or be forced to continue alone. Messages
 * arrive at once.
 */
public final class DirectoryGroup {
  private static final long STEP_MS = 10;
  private static final long PATIENCE_MS = 40_000;

  /** A message in flight. */
  public record Packet(String from, String to, Origin origin, Message message) {}

  private final List<String> initial;
  private final Map<String, NodeFixture> directories = new TreeMap<>();
  private final Map<String, NodeRuntime> running = new TreeMap<>();
  private final Map<String, Counter> counters = new TreeMap<>();
  private long draws;

  /** Adjusts the options of each node that starts. */
  public Consumer<RaftOptions> options = defaults -> {};

  /** Adjusts each new state machine. */
  public Consumer<Counter> stateMachines = counter -> {};

  /** Selects the messages that are lost. */
  public Predicate<Packet> drops = packet -> false;

  /** The wall-clock time of imports and forced recoveries. */
  public long wallMs = 1_800_000_000_000L;

  /** Runs after every step of time. */
  public Runnable load = () -> {};

  /** Creates a group of which no node runs. Priorities descend in the order of the ids. */
  public DirectoryGroup(String... initial) {
    this.initial = List.of(initial);
  }

  /** Returns a backup of a counter that stands at {@code count}, at that index of term 3. */
  public static SnapshotManifest backup(long count, Buffer sessions) {
    return new SnapshotManifest(
        "former", "default", count, 3, 3, Configuration.of(Set.of("f")), sessions, 0, List.of());
  }

  public static Member member(String id) {
    return new Member(id, "host-" + id, 7_100).withPriority(9 - Integer.parseInt(id.substring(1)));
  }

  /** Starts all initial members, and waits until they are ready and the first one leads. */
  public DirectoryGroup startAll() {
    initial.forEach(this::start);
    initial.forEach(id -> await(node(id).whenReady()));
    until(() -> node(initial.get(0)).core().isReady());
    return this;
  }

  public void start(String... ids) {
    for (String id : ids) {
      RaftOptions own = optionsOf(id);
      Counter before = counters.get(id);
      if (before == null || !before.isDurable) {
        counters.put(id, new Counter());
        stateMachines.accept(counter(id));
      }
      NodeFixture directory = directory(id);
      directory.scheduler.drawFrom(++draws * 1_000_003);
      directory.stateMachine = counter(id);
      running.put(id, directory.start(own));
    }
    run();
  }

  private RaftOptions optionsOf(String id) {
    RaftOptions own =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId(id)
            .setMembers(initial.stream().map(DirectoryGroup::member).toList());
    if (!initial.contains(id)) {
      own.setAddress("host-" + id + ":7100").setBootstrap(Bootstrap.NEVER);
    }
    options.accept(own);
    return own;
  }

  public void crash(String... ids) {
    for (String id : ids) {
      running.remove(id);
      directories.put(id, directory(id).afterCrash());
    }
  }

  public void loseDisk(String id) {
    running.remove(id);
    directories.remove(id);
    counters.remove(id);
  }

  /** Imports a backup into the empty directories of stopped nodes. */
  public void restore(SnapshotManifest backup, String... ids) {
    for (String id : ids) {
      RaftOptions own = optionsOf(id);
      SnapshotManifest imported =
          backup.restoredAs(own.getClusterId(), own.getGroupId(), Set.copyOf(initial), wallMs);
      directory(id).incarnation =
          MembershipEntry.Member.imported(imported.lastIndex(), ++draws << 32);
      put(id, imported, backup);
    }
  }

  /** Imports a backup as earlier releases did, without a gap. */
  public void restoreWithoutGap(long count, String... ids) {
    for (String id : ids) {
      RaftOptions own = optionsOf(id);
      Configuration voters = Configuration.of(Set.copyOf(initial));
      SnapshotManifest manifest =
          new SnapshotManifest(
              own.getClusterId(),
              own.getGroupId(),
              count,
              3,
              3,
              voters,
              Buffer.buffer(),
              0,
              List.of());
      put(id, manifest, manifest);
    }
  }

  private void put(String id, SnapshotManifest imported, SnapshotManifest backup) {
    NodeFixture directory = directory(id);
    Buffer state = Buffer.buffer().appendLong(backup.lastIndex());
    directory.snapshots.put(imported, Map.of("state", state));
    StorageWrite.LogStart start =
        new StorageWrite.LogStart(imported.lastIndex() + 1, imported.lastTerm());
    directory.store(new StorageWrite(new HardState(imported.term(), null), start, 0, List.of()));
  }

  /** Makes a stopped member the only voter of a new group, and returns the end of its gap. */
  public long force(String id) {
    NodeFixture directory = directory(id);
    RaftOptions own = optionsOf(id);
    directory.recover();
    Survivor survivor =
        new Survivor(
            new GroupIdentity(own.getClusterId(), own.getGroupId(), id),
            directory.recovered,
            directory.snapshots.list().stream().findFirst().orElse(null));
    MembershipEntry alone =
        survivor.alone(
            directory.incarnation,
            directory.groupIdentity,
            ++draws,
            new PeerAddress(id, "host-" + id, 7_100));
    directory.store(survivor.write(alone, wallMs));
    directory.groupIdentity = alone.groupId();
    return alone.ancestry().continuesAfter();
  }

  public NodeFixture directory(String id) {
    if (!directories.containsKey(id)) {
      directories.put(id, new NodeFixture());
      directories.get(id).incarnation = ++draws;
    }
    return directories.get(id);
  }

  public NodeRuntime node(String id) {
    return running.get(id);
  }

  public Counter counter(String id) {
    return counters.get(id);
  }

  /** Returns the running nodes that take themselves for leaders. */
  public List<String> leaders() {
    return running.keySet().stream().filter(id -> node(id).core().isLeader()).toList();
  }

  public void partition(String id) {
    drops = packet -> packet.from().equals(id) || packet.to().equals(id);
  }

  public void heal() {
    drops = packet -> false;
  }

  /** Runs all tasks and delivers all messages, without letting time pass. */
  public void run() {
    List<Packet> packets = new ArrayList<>();
    do {
      packets.clear();
      for (String id : running.keySet()) {
        NodeFixture from = directory(id);
        from.scheduler.run();
        from.outbox.forEach(
            sent -> packets.add(new Packet(id, sent.to(), sent.origin(), sent.message())));
        from.outbox.clear();
      }
      packets.stream().filter(drops.negate()).forEach(this::deliver);
    } while (!packets.isEmpty());
  }

  public void deliver(Packet packet) {
    NodeRuntime to = node(packet.to());
    if (to != null && !to.hasStopped()) {
      directory(packet.to()).receiver.receive(packet.from(), packet.origin(), packet.message());
    }
  }

  public void advance(long millis) {
    for (long left = millis; left > 0; left -= STEP_MS) {
      running.keySet().forEach(id -> directory(id).scheduler.advance(STEP_MS * 1_000_000));
      load.run();
      run();
    }
  }

  public void until(BooleanSupplier condition) {
    run();
    for (long waited = 0; !condition.getAsBoolean(); waited += STEP_MS) {
      if (waited > PATIENCE_MS) {
        throw new AssertionError(
            "not in time; alarms " + running.keySet().stream().map(this::alarmTexts).toList());
      }
      advance(STEP_MS);
    }
  }

  public <T> T await(Future<T> future) {
    until(future::isComplete);
    if (future.failed()) {
      throw new AssertionError(future.cause().toString(), future.cause());
    }
    return future.result();
  }

  public Throwable failureOf(Future<?> future) {
    until(future::isComplete);
    assertThat(future.failed()).as("it fails").isTrue();
    return future.cause();
  }

  public Future<Buffer> submit(String id, String command) {
    Future<Buffer> reply = node(id).apply(Buffer.buffer(command));
    run();
    return reply;
  }

  /** Applies a command, and returns the new count. */
  public long increment(String id) {
    return await(submit(id, "+")).getLong(0);
  }

  public RaftStatus status(String id) {
    Future<RaftStatus> status = node(id).status();
    directory(id).scheduler.run();
    return status.result();
  }

  public List<String> alarms(String id) {
    return status(id).getAlarms().stream().map(RaftAlarm::getCode).toList();
  }

  public String alarmTexts(String id) {
    return id + " " + status(id).getAlarms().stream().map(RaftAlarm::getText).toList();
  }

  /** Fails the test in the first step in which a running node has the given alarm. */
  public void forbid(String alarm) {
    load =
        () -> running.keySet().forEach(id -> assertThat(alarms(id)).as(id).doesNotContain(alarm));
  }

  /** Waits until a node's own log has committed it as a voter with its present directory. */
  public void untilVotes(String id) {
    until(
        () -> {
          RaftCore core = node(id).core();
          MembershipEntry committed = core.log().memberships().at(core.commitIndex());
          return committed.counts(id, directory(id).incarnation)
              && !committed.configuration().isJoint()
              && core.isRecovered();
        });
  }
}
