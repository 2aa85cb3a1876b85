package io.vertxraft.tools.benchmark.peer;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import org.rocksdb.RocksDB;

/** A member of SOFAJRaft; the groups of a place share its server and timers. */
public final class JraftMember implements RaftMember {
  private static final byte[] NO_CONTEXT = new byte[0];

  /** With more groups, the default buffers would exhaust the heap and the disk. */
  private static final int DEFAULTS_GROUPS_MAX = 64;

  private static final int SMALL_RING = 1_024;

  private final Counting stateMachine;
  private final Node node;

  private JraftMember(Node node, Counting stateMachine) {
    this.node = node;
    this.stateMachine = stateMachine;
  }

  /** Starts a member of each group and returns once they run. Blocks. */
  public static List<RaftMember> startAll(MemberSetup setup) throws IOException {
    RpcServer server = listen(setup);
    List<RaftMember> members = new ArrayList<>();
    for (int group = 1; group <= setup.groups(); group++) {
      members.add(start(setup, server, group));
    }
    return members;
  }

  /** Starts the server that the groups of a place share. */
  public static RpcServer listen(MemberSetup setup) {
    if (setup.groups() > DEFAULTS_GROUPS_MAX) {
      // Each RocksDB would otherwise reserve 70 MiB of disk space for its write-ahead log.
      RocksDB.loadLibrary();
      StorageOptionsFactory.registerRocksDBOptions(
          RocksDBLogStorage.class,
          StorageOptionsFactory.getDefaultRocksDBOptions().setAllowFAllocate(false));
    }
    // The library's factory would listen on all interfaces.
    RpcServer server =
        new BoltRpcServer(
            new com.alipay.remoting.rpc.RpcServer(MemberSetup.HOST, setup.listenPort(), true));
    RaftRpcServerFactory.addRaftRequestProcessors(server);
    server.init(null);
    return server;
  }

  /** Starts the member of one group, counted from 1. Blocks. */
  public static JraftMember start(MemberSetup setup, RpcServer server, int group)
      throws IOException {
    Counting stateMachine = new Counting(setup.snapshots());
    String id = "group-" + group;
    NodeOptions options = options(setup, id, stateMachine);
    Node node = new RaftGroupService(id, self(setup), options, server, true).start(false);
    stateMachine.node = node;
    return new JraftMember(node, stateMachine);
  }

  private static PeerId self(MemberSetup setup) {
    return new PeerId(MemberSetup.HOST, setup.ports().get(setup.self()));
  }

  private static NodeOptions options(MemberSetup setup, String group, Counting stateMachine)
      throws IOException {
    Configuration members = new Configuration();
    for (int port : setup.ports()) {
      members.addPeer(new PeerId(MemberSetup.HOST, port));
    }
    RaftOptions raft = new RaftOptions();
    raft.setSync(setup.synced());
    if (setup.groups() > DEFAULTS_GROUPS_MAX) {
      raft.setDisruptorBufferSize(SMALL_RING);
    }
    NodeOptions options = new NodeOptions();
    options.setRaftOptions(raft);
    options.setElectionTimeoutMs(MemberSetup.ELECTION_TIMEOUT_MS);
    options.setInitialConf(members);
    options.setFsm(stateMachine);
    Path directory = Files.createDirectories(setup.directory().resolve(group));
    options.setLogUri(directory.resolve("log").toString());
    options.setRaftMetaUri(directory.resolve("meta").toString());
    if (setup.snapshots().enabled()) {
      options.setSnapshotUri(directory.resolve("snapshots").toString());
    }
    options.setDisableCli(true);
    boolean shared = setup.groups() > 1;
    options.setSharedElectionTimer(shared);
    options.setSharedVoteTimer(shared);
    options.setSharedStepDownTimer(shared);
    options.setSharedSnapshotTimer(shared);
    options.setSharedTimerPool(shared);
    return options;
  }

  /** Counts, and completes. It requests snapshots itself, because the library only has a timer. */
  private static final class Counting extends StateMachineAdapter {
    private static final String STATE_FILE = "state";

    private final SnapshotPlan plan;
    private final byte[] state;
    private volatile Node node;
    private volatile long applied;
    private volatile long term;
    private volatile long snapshots;
    private volatile boolean requested;
    private long appliedAtSnapshot;

    Counting(SnapshotPlan plan) {
      this.plan = plan;
      this.state = plan.newState();
    }

    @Override
    public void onLeaderStart(long newTerm) {
      term = newTerm;
    }

    @Override
    public void onStartFollowing(LeaderChangeContext leader) {
      term = leader.getTerm();
    }

    @Override
    public void onApply(Iterator entries) {
      long count = 0;
      while (entries.hasNext()) {
        count++;
        Closure done = entries.done();
        if (done != null) {
          done.run(Status.OK());
        }
        entries.next();
      }
      applied += count;
      if (plan.enabled()
          && applied - appliedAtSnapshot >= plan.commands()
          && !requested
          && node != null) {
        requested = true;
        node.snapshot(status -> requested = false);
      }
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
      long count = applied;
      appliedAtSnapshot = count;
      ForkJoinPool.commonPool().execute(() -> done.run(save(writer, count)));
    }

    private Status save(SnapshotWriter writer, long count) {
      try (FileOutputStream file = new FileOutputStream(new File(writer.getPath(), STATE_FILE))) {
        new DataOutputStream(file).writeLong(count);
        file.write(state);
        file.getChannel().force(false);
      } catch (IOException failure) {
        return new Status(RaftError.EIO, "%s", failure);
      }
      writer.addFile(STATE_FILE);
      snapshots++;
      return Status.OK();
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
      try {
        applied =
            ByteBuffer.wrap(Files.readAllBytes(Path.of(reader.getPath(), STATE_FILE))).getLong();
        appliedAtSnapshot = applied;
        return true;
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }

  @Override
  public boolean isLeader() {
    return node.isLeader();
  }

  /** Returns the latest term in which it has led or followed a leader. */
  public long term() {
    return stateMachine.term;
  }

  @Override
  public void apply(byte[] command, Completion completion) {
    node.apply(new Task(ByteBuffer.wrap(command), status -> completion.done(failure(status))));
  }

  @Override
  public void read(ReadKind kind, Completion completion) {
    node.readIndex(
        kind == ReadKind.LEASE ? ReadOnlyOption.ReadOnlyLeaseBased : ReadOnlyOption.ReadOnlySafe,
        NO_CONTEXT,
        new ReadIndexClosure() {
          @Override
          public void run(Status status, long index, byte[] context) {
            completion.done(failure(status));
          }
        });
  }

  private static Throwable failure(Status status) {
    return status.isOk() ? null : new IllegalStateException(status.toString());
  }

  @Override
  public long snapshots() {
    return stateMachine.snapshots;
  }

  @Override
  public long applied() {
    return stateMachine.applied;
  }
}
