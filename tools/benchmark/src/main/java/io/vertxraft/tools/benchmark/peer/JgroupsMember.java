package io.vertxraft.tools.benchmark.peer;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jgroups.JChannel;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;
import org.jgroups.raft.Options;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.Protocol;

/** A member of jgroups-raft over TCP. */
public final class JgroupsMember implements RaftMember {
  private static final byte[] NO_QUERY = {0};
  private static final int CREDIT_BYTES = 8_000_000;
  private static final Options WITHOUT_ANSWER = Options.create(true);

  private final Counting stateMachine;
  private final RaftHandle handle;

  /** Starts it and returns once it has joined. Blocks. */
  public JgroupsMember(MemberSetup setup) throws Exception {
    stateMachine = new Counting(setup.snapshots().newState());
    JChannel channel = channel(setup);
    handle = new RaftHandle(channel, stateMachine).raftId(channel.name());
    channel.connect("bench");
  }

  /** Returns an unconnected channel that uses loopback only. */
  static JChannel channel(MemberSetup setup) throws Exception {
    SnapshotPlan snapshots = setup.snapshots();
    InetAddress host = InetAddress.getByName(MemberSetup.HOST);
    List<String> names = new ArrayList<>();
    List<InetSocketAddress> hosts = new ArrayList<>();
    for (int port : setup.ports()) {
      names.add("n" + (names.size() + 1));
      hosts.add(new InetSocketAddress(host, port));
    }
    TCP tcp = new TCP();
    tcp.setBindAddress(host);
    tcp.setBindPort(setup.listenPort());
    if (setup.proxied()) {
      tcp.setExternalAddr(host);
      tcp.setExternalPort(setup.ports().get(setup.self()));
    }
    tcp.setPortRange(0);
    tcp.tcpNodelay(true);
    TCPPING discovery = new TCPPING();
    discovery.setInitialHosts(hosts);
    discovery.setPortRange(0);
    UFC flowControl = new UFC();
    flowControl.setMaxCredits(CREDIT_BYTES);
    RAFT raft = new RAFT();
    raft.members(names)
        .raftId(names.get(setup.self()))
        .logClass(FileBasedLog.class.getName())
        .logDir(setup.directory().toString())
        .logPrefix("log")
        .logUseFsync(setup.synced())
        .maxLogSize(
            snapshots.enabled()
                ? (long) snapshots.commands() * snapshots.payloadBytes()
                : Long.MAX_VALUE);
    List<Protocol> stack =
        new ArrayList<>(
            List.of(
                tcp,
                discovery,
                new MERGE3(),
                new FD_SOCK2().setBindAddress(host),
                new FD_ALL3(),
                new VERIFY_SUSPECT2(),
                new NAKACK2(),
                new UNICAST3(),
                new STABLE(),
                new NO_DUPES(),
                new GMS(),
                flowControl,
                new FRAG4(),
                new ELECTION(),
                raft,
                new REDIRECT()));
    if (setup.proxied()) {
      // This crash detector derives its ports from the advertised ones, which have no proxy.
      stack.removeIf(FD_SOCK2.class::isInstance);
    }
    JChannel channel = new JChannel(stack);
    // The diagnostics would join a multicast group on all interfaces.
    tcp.getDiagnosticsHandler().setEnabled(false);
    return channel.name(names.get(setup.self()));
  }

  /** Counts. */
  private static final class Counting implements StateMachine {
    private final byte[] state;
    private volatile long applied;
    private volatile long snapshots;

    Counting(byte[] state) {
      this.state = state;
    }

    @Override
    public byte[] apply(byte[] data, int offset, int length, boolean serializeResponse) {
      applied++;
      return null;
    }

    @Override
    public void readContentFrom(DataInput in) throws IOException {
      applied = in.readLong();
      in.readFully(state);
    }

    @Override
    public void writeContentTo(DataOutput out) throws IOException {
      out.writeLong(applied);
      out.write(state);
      snapshots++;
    }
  }

  @Override
  public boolean isLeader() {
    return handle.isLeader();
  }

  @Override
  public void apply(byte[] command, Completion completion) {
    try {
      CompletableFuture<byte[]> unused =
          handle
              .setAsync(command, 0, command.length, WITHOUT_ANSWER)
              .whenComplete((answer, failure) -> completion.done(failure));
    } catch (Exception refused) {
      completion.done(refused);
    }
  }

  @Override
  public void read(ReadKind kind, Completion completion) {
    if (kind == ReadKind.LEASE) {
      throw new UnsupportedOperationException("jgroups-raft has no lease reads");
    }
    try {
      CompletableFuture<byte[]> unused =
          handle
              .getAsync(NO_QUERY, 0, NO_QUERY.length)
              .whenComplete((answer, failure) -> completion.done(failure));
    } catch (Exception refused) {
      completion.done(refused);
    }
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
