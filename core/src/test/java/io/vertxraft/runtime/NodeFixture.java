package io.vertxraft.runtime;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandValidator;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.Probe;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.Transport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A node with a disk, a network and a clock that do what the test says. */
public final class NodeFixture {
  private record Write(Runnable change, Promise<Void> done) {}

  /** A message and whom it is for. */
  public record Sent(String to, Message message, Origin origin) {}

  public final ManualScheduler scheduler;
  public final List<LogEntry> disk = new ArrayList<>();
  public final List<Message> sent = new ArrayList<>();
  public final List<Sent> outbox = new ArrayList<>();

  /** The group's snapshots. */
  public final MemorySnapshots snapshots;

  /** Where the log on disk begins, and the term of the entry before. */
  public long diskFirst = 1;

  public long diskPrevTerm;
  public HardState diskHardState = HardState.INITIAL;
  public final List<String> readsBeyondDurable = new ArrayList<>();
  public StateMachine stateMachine = StateMachine.of(command -> command.payload());
  public List<ObservedState.Container> containers = List.of();
  public String droppedComponents;
  public Transport.Receiver receiver;

  /** The transport is joined once this has completed. */
  public Future<Void> joined = Future.succeededFuture();

  /** Wraps the state machine of the next start in one that evaluates, unless it is null. */
  public UnaryOperator<StateMachine> evaluating;

  /** Replaces the validator of the state machine, unless it is null. */
  public CommandValidator validator;

  /** Raises the application version of the state machine. */
  public int applicationVersion;

  /** Runs the state machine's tasks from now on. */
  public Executor stateMachineContext;

  /** Why no other member can be reached; null if they can. */
  public String trouble;

  public String certificateTrouble;
  public String trustTrouble;
  public String plainTextWarning;

  /** If set, reads wait for it. */
  public Promise<List<LogEntry>> heldRead;

  /** What is found when the storage is opened; entries belong to {@link #disk} as well. */
  public RecoveredLog recovered = RecoveredLog.empty();

  /** Whether the node has said that it is whole again. */
  public boolean healed;

  private Room room = Room.UNLIMITED;
  private Consumer<Room> roomHandler = ignored -> {};
  public boolean diskIsStuck;

  /** Whether the disk gets stuck at the next entries it is to write. */
  public boolean diskSticksAtEntries;

  public StorageException diskFailure;
  private final ArrayDeque<Write> writes = new ArrayDeque<>();

  /** Why the log was given up, if it was. */
  public String discarded;

  /** If set, the state machine's context is never released. */
  public boolean contextStaysOpen;

  /** The directory's incarnation. With 0, the disk and the network keep no identities. */
  public long incarnation;

  public long groupIdentity;
  public final Map<String, Long> metadata = new TreeMap<>();

  /** The origin that the node's messages carry. */
  private Origin origin = Origin.NONE;

  private NodeRuntime created;

  public NodeFixture() {
    this(new ManualScheduler());
  }

  /** A node that shares its time with others. */
  public NodeFixture(ManualScheduler scheduler) {
    this.scheduler = scheduler;
    this.stateMachineContext = scheduler;
    this.snapshots = new MemorySnapshots(scheduler);
  }

  public static RaftOptions options(int size) {
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= size; i++) {
      members.add(new Member("n" + i, "host" + i, 7_100 + i));
    }
    return new RaftOptions().setNodeId("n1").setMembers(members);
  }

  public NodeRuntime start(RaftOptions options) {
    NodeRuntime node = create(options);
    node.start();
    scheduler.run();

    return node;
  }

  /** Without incarnations the node gets a permit, because scripted peers answer no polls. */
  public NodeRuntime create(RaftOptions options) {
    created =
        new NodeRuntime(
            options,
            evaluating == null ? new Current() : evaluating.apply(new Current()),
            new StateMachineContext() {
              @Override
              public Future<Executor> open() {
                return Future.succeededFuture(task -> stateMachineContext.execute(task));
              }

              @Override
              public Future<Void> close() {
                return contextStaysOpen
                    ? Promise.<Void>promise().future()
                    : Future.succeededFuture();
              }
            },
            new Storage(),
            new Network(),
            scheduler,
            Probe.NONE);
    return created;
  }

  /** What the next life of the node will find on its disk. */
  public void recover() {
    List<RecoveredLog.TermRun> runs = new ArrayList<>();
    for (LogEntry entry : disk) {
      if (runs.isEmpty() || runs.get(runs.size() - 1).term() != entry.term()) {
        runs.add(new RecoveredLog.TermRun(entry.index(), entry.term()));
      }
    }
    List<LogEntry> configurations =
        disk.stream().filter(entry -> entry.type() == EntryType.CONFIGURATION).toList();
    recovered =
        new RecoveredLog(
            diskHardState,
            diskFirst,
            diskLast(),
            diskPrevTerm,
            runs,
            recovered.health(),
            configurations);
  }

  /** Returns a new process, with its own clock, that finds what is durable here. */
  public NodeFixture afterCrash() {
    NodeFixture next = new NodeFixture();
    next.disk.addAll(disk);
    next.diskFirst = diskFirst;
    next.diskPrevTerm = diskPrevTerm;
    next.diskHardState = diskHardState;
    next.incarnation = incarnation;
    next.groupIdentity = groupIdentity;
    next.metadata.putAll(metadata);
    next.snapshots.published.putAll(snapshots.published);
    next.snapshots.restart();
    next.recover();
    return next;
  }

  public long diskLast() {
    return diskFirst + disk.size() - 1;
  }

  private long diskTermAt(long index) {
    return index == diskFirst - 1 ? diskPrevTerm : disk.get((int) (index - diskFirst)).term();
  }

  /** Whatever state machine the test has put in place by now. */
  private final class Current implements StateMachine, ObservedState {
    @Override
    public String droppedComponents() {
      return droppedComponents;
    }

    @Override
    public List<Container> containers() {
      return containers;
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return stateMachine.apply(batch);
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return stateMachine.query(query);
    }

    @Override
    public Future<Long> durableAppliedIndex() {
      return stateMachine.durableAppliedIndex();
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return stateMachine.saveSnapshot(writer);
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return stateMachine.loadSnapshot(reader);
    }

    @Override
    public CommandValidator commandValidator() {
      return validator == null ? stateMachine.commandValidator() : validator;
    }

    @Override
    public int applicationVersion() {
      return Math.max(applicationVersion, stateMachine.applicationVersion());
    }

    @Override
    public Future<Long> stateChecksum() {
      return stateMachine.stateChecksum();
    }
  }

  /** Starts a single-member group and waits until it leads. */
  public NodeRuntime lead(RaftOptions options) {
    NodeRuntime node = start(options);
    for (int i = 0; i < 30 && !node.core().isReady(); i++) {
      scheduler.advance(100_000_000L);
    }
    return node;
  }

  public Future<Buffer> apply(NodeRuntime node, String command) {
    Future<Buffer> result = node.apply(Buffer.buffer(command));
    scheduler.run();
    return result;
  }

  /** The disk is short of room, or has room again. */
  public void room(Room newRoom) {
    room = newRoom;
    roomHandler.accept(newRoom);
    scheduler.run();
  }

  public Future<Buffer> read(NodeRuntime node, Consistency consistency, String query) {
    Future<Buffer> result = node.read(consistency, Buffer.buffer(query));
    scheduler.run();
    return result;
  }

  /** Completes all writes. */
  public void sync() {
    for (Write write = writes.poll(); write != null; write = writes.poll()) {
      if (diskFailure != null) {
        write.done().fail(diskFailure);
      } else {
        write.change().run();
        write.done().complete();
      }
    }
  }

  public void store(StorageWrite write) {
    if (write.hardState() != null) {
      diskHardState = write.hardState();
    }
    if (write.newStart() != null) {
      disk.clear();
      diskFirst = write.newStart().firstIndex();
      diskPrevTerm = write.newStart().prevTerm();
    }
    if (write.truncateFrom() > 0) {
      disk.subList((int) (write.truncateFrom() - diskFirst), disk.size()).clear();
    }
    disk.addAll(write.entries());
  }

  private void dropPrefix(long firstIndex) {
    if (firstIndex > diskFirst) {
      diskPrevTerm = diskTermAt(firstIndex - 1);
      disk.subList(0, (int) (firstIndex - diskFirst)).clear();
      diskFirst = firstIndex;
    }
  }

  private Future<Void> inOrder(Runnable change) {
    Promise<Void> done = Promise.promise();
    writes.add(new Write(change, done));
    if (!diskIsStuck) {
      scheduler.execute(this::sync);
    }
    return done.future();
  }

  private final class Storage implements RaftStorage, GroupStorage {
    @Override
    public Future<GroupStorage> open(GroupIdentity identity, Executor context) {
      if (incarnation != 0) {
        recover();
      }
      return Future.succeededFuture(this);
    }

    @Override
    public long incarnation() {
      return incarnation;
    }

    @Override
    public long groupIdentity() {
      return groupIdentity;
    }

    @Override
    public Future<Void> rememberGroup(long identity) {
      return keep(() -> groupIdentity = identity);
    }

    @Override
    public Map<String, Long> metadata() {
      return metadata;
    }

    @Override
    public Future<Void> putMetadata(String key, long value) {
      return keep(() -> metadata.put(key, value));
    }

    private Future<Void> keep(Runnable change) {
      return incarnation == 0 ? Future.succeededFuture() : inOrder(change);
    }

    @Override
    public RecoveredLog recovered() {
      return recovered;
    }

    @Override
    public Future<Void> requireVoters(Set<String> ids) {
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> write(StorageWrite write) {
      diskIsStuck |= diskSticksAtEntries && !write.entries().isEmpty();
      return inOrder(() -> store(write));
    }

    @Override
    public Future<List<LogEntry>> read(long fromIndex, long toIndex, long bytesMax) {
      if (heldRead != null) {
        return heldRead.future();
      }
      if (toIndex > diskLast()) {
        readsBeyondDurable.add(fromIndex + ".." + toIndex);
        return Future.failedFuture("not durable");
      }
      if (fromIndex < diskFirst) {
        return Future.failedFuture(new IllegalArgumentException(fromIndex + " is gone"));
      }
      return Future.succeededFuture(
          List.copyOf(
              disk.subList((int) (fromIndex - diskFirst), (int) (toIndex - diskFirst + 1))));
    }

    @Override
    public Future<Void> truncatePrefix(long firstIndex) {
      return inOrder(() -> dropPrefix(firstIndex));
    }

    @Override
    public Future<Void> discardDamaged(String detail) {
      return inOrder(
          () -> {
            discarded = detail;
            disk.clear();
            diskFirst = 1;
            diskPrevTerm = 0;
          });
    }

    @Override
    public SnapshotStorage snapshots() {
      return snapshots;
    }

    @Override
    public Future<Void> healed() {
      healed = true;
      return Future.succeededFuture();
    }

    @Override
    public Room room() {
      return room;
    }

    @Override
    public void roomHandler(Consumer<Room> handler) {
      roomHandler = handler;
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }

  private final class Network implements Transport, Transport.Endpoint {
    @Override
    public Future<Endpoint> join(
        GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver inbound) {
      if (incarnation == 0) {
        created.core().bootstrap().allow(Map.of(created.nodeId(), 0L));
      }
      receiver = inbound;
      return joined.map(this);
    }

    @Override
    public void send(String to, Message message) {
      sent.add(message);
      outbox.add(new Sent(to, message, origin));
    }

    @Override
    public boolean announce(Origin newOrigin) {
      origin = newOrigin;
      return incarnation != 0;
    }

    @Override
    public boolean members(List<PeerAddress> members) {
      return incarnation != 0;
    }

    @Override
    public String trouble(String member) {
      return trouble;
    }

    @Override
    public String certificateTrouble() {
      return certificateTrouble;
    }

    @Override
    public String trustTrouble() {
      return trustTrouble;
    }

    @Override
    public String plainTextWarning() {
      return plainTextWarning;
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }
}
