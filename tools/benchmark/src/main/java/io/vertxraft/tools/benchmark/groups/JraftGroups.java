package io.vertxraft.tools.benchmark.groups;

import com.alipay.sofa.jraft.rpc.RpcServer;
import io.vertxraft.tools.benchmark.peer.JraftMember;
import io.vertxraft.tools.benchmark.peer.MemberSetup;
import io.vertxraft.tools.benchmark.peer.RaftMember;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** The nodes of SOFAJRaft that share one process's RPC server and timers. */
final class JraftGroups implements GroupsNode {
  private final MemberSetup setup;
  private final RpcServer server;
  private final List<JraftMember> members = new CopyOnWriteArrayList<>();

  private JraftGroups(MemberSetup setup) {
    this.setup = setup;
    this.server = JraftMember.listen(setup);
  }

  /** Starts the server. */
  static GroupsNode open(MemberSetup setup) {
    return new JraftGroups(setup);
  }

  @Override
  public void startGroups() throws IOException {
    for (int group = 1; group <= setup.groups(); group++) {
      members.add(JraftMember.start(setup, server, group));
    }
  }

  @Override
  public int leaders() {
    return leading().size();
  }

  @Override
  public List<ReplicaState> replicas() {
    return IntStream.range(0, members.size())
        .mapToObj(i -> new ReplicaState(i, members.get(i).term(), members.get(i).isLeader()))
        .toList();
  }

  @Override
  public List<RaftMember> leading() {
    return members.stream().filter(JraftMember::isLeader).map(RaftMember.class::cast).toList();
  }
}
