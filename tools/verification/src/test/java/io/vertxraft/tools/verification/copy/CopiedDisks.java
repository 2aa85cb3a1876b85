package io.vertxraft.tools.verification.copy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftOptions;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.Survivor;
import io.vertxraft.testkit.impl.sim.NodeClock;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.tools.verification.copy.Sites.Node;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Does to the disks of stopped nodes with an {@link ActingState} what {@code raftctl} does. */
record CopiedDisks(Sites sites) {
  private static final long FORCED_GROUP_ID = 42;

  /** Returns the manifest of a node's newest snapshot. */
  SnapshotManifest backup(Node node) {
    SnapshotManifest newest = open(node).snapshots().list().get(0);
    node.machine.crash();
    return newest;
  }

  /** Imports a backup as a founder of a new group. */
  void restore(SnapshotManifest backup, Node node) {
    RaftOptions options = node.options.setClusterId("restored");
    Set<String> voters = new TreeSet<>(Sites.FOUNDERS);
    SnapshotManifest manifest =
        backup.restoredAs(
            options.getClusterId(), options.getGroupId(), voters, NodeClock.WALL_START_MS);
    node.machine.disk().imported(manifest.lastIndex());
    GroupStorage group = open(node);
    sites.await(group.requireVoters(voters));
    SnapshotDraft draft = sites.await(group.snapshots().receive(manifest));
    SnapshotChunk content = SnapshotChunk.of(Buffer.buffer(ActingState.SNAPSHOT));
    sites.await(draft.append(manifest.files().get(0).name(), content));
    sites.await(draft.publish());
    StorageWrite.LogStart start =
        new StorageWrite.LogStart(manifest.lastIndex() + 1, manifest.lastTerm());
    sites.await(
        group.write(new StorageWrite(new HardState(manifest.term(), null), start, 0, List.of())));
    node.machine.crash();
  }

  /** Makes a node the only member. */
  void force(Node node) {
    GroupStorage group = open(node);
    SnapshotManifest newest = group.snapshots().list().stream().findFirst().orElse(null);
    Survivor data = new Survivor(identity(node), group.recovered(), newest);
    PeerAddress address = new PeerAddress(node.id(), node.host, Sites.PORT);
    MembershipEntry alone =
        data.alone(group.incarnation(), group.groupIdentity(), FORCED_GROUP_ID, address);
    sites.await(group.write(data.write(alone, NodeClock.WALL_START_MS)));
    sites.await(group.rememberGroup(FORCED_GROUP_ID));
    node.machine.crash();
  }

  private GroupStorage open(Node node) {
    SimMachine.Life life = node.machine.boot();
    return sites.await(life.storage().open(identity(node), life.scheduler()));
  }

  private static GroupIdentity identity(Node node) {
    return new GroupIdentity(node.options.getClusterId(), node.options.getGroupId(), node.id());
  }
}
