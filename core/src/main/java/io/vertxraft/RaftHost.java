package io.vertxraft;

import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.runtime.host.RaftHosts;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.List;
import java.util.function.Function;

/**
 * Runs the replicas of many Raft groups on one node. The groups share the node's storage,
 * connections, event loops and memory, and idle groups send no messages.
 *
 * <p>All methods are thread-safe. Futures complete on the caller's Vert.x context if there is one.
 * Invalid arguments fail the future with an {@link IllegalArgumentException}, and a refused
 * operation fails it with {@link RaftException.Rejected}; neither changes anything.
 */
@VertxGen
public interface RaftHost {
  /**
   * Creates a host that is not started. It is closed with the calling verticle or with Vert.x.
   *
   * @param stateMachines returns a new, empty state machine for a group id whenever a replica
   *     starts; called on an event loop
   * @throws IllegalArgumentException if the options are invalid
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  static RaftHost create(
      Vertx vertx,
      RaftHostOptions options,
      RaftStorage storage,
      Transport transport,
      Function<String, ? extends StateMachine> stateMachines) {
    return RaftHosts.create(vertx, options, storage, transport, stateMachines);
  }

  /** Returns this node's id. */
  String nodeId();

  /** Returns a copy of the options. */
  RaftHostOptions options();

  /**
   * Listens for peers, even without groups, and reopens the stored replicas. A replica that cannot
   * start is reported as {@link GroupState#FAILED} and does not fail the host.
   *
   * <p>The host serves calls while its replicas open, and opens a called group first.
   *
   * @return completes when all replicas are open, or with {@link
   *     RaftHostOptions#isOpenInBackground()} as soon as the host listens
   */
  Future<Void> start();

  /** Closes all replicas. The caller closes the storage and the transport afterwards. */
  Future<Void> close();

  /** {@linkplain #bootstrap(List) Creates the cluster} from all of its nodes. */
  default Future<Boolean> bootstrap() {
    return bootstrap(List.of());
  }

  /**
   * Creates the cluster, like a file named {@code bootstrap} in the data directory. Call it once,
   * on any node, as an act of the operator and not at every start: it cannot tell a first start
   * from the loss of all disks. It does nothing if a node shows that the cluster exists, so it is
   * safe to retry.
   *
   * @param without the nodes that the caller confirms to be down and empty; they join when they
   *     start. The call waits 60 election timeouts for all others
   * @return true once the cluster is created, and false if it existed without this call. Fails with
   *     {@code NODE_UNAVAILABLE} if a node stays silent, or with {@link RaftException.Unknown} if
   *     the creation has begun and not ended
   */
  default Future<Boolean> bootstrap(List<String> without) {
    return Future.failedFuture(
        new UnsupportedOperationException("this host cannot bootstrap a cluster on request"));
  }

  /**
   * Creates a group on its initial members, which need not include this node. A majority of them
   * must be up, and so must a quorum of the registry unless the group exists. Repeating an
   * identical request resumes an interrupted creation; a conflicting request is refused. Until the
   * upgrade of a cluster is finalized, a conflict is noticed only if a node that holds the existing
   * group answers.
   *
   * <p>In a new cluster it waits until the cluster is {@linkplain #bootstrap() created}. With
   * {@link Bootstrap#AUTO} it fails if a listed node is silent for 60 election timeouts.
   *
   * @param groupId 1 to 64 characters of {@code A-Z a-z 0-9 . _ -}
   */
  Future<Void> createGroup(String groupId, GroupOptions options);

  /**
   * Destroys a group permanently, from any node. Each replica deletes its data; a replica that is
   * offline does so when it returns. The id can then be used for a new group. A group that has
   * permanently lost its quorum needs {@link #forceDestroyGroup(String)}, also if it was destroyed
   * and the only nodes that knew of that have lost their disks.
   */
  Future<Void> destroyGroup(String groupId);

  /**
   * Destroys a group without its quorum, and frees its id. The caller confirms that the group is
   * not working on nodes that cannot be reached: those delete their replicas when they return, with
   * any writes that they have accepted meanwhile.
   *
   * @return fails with {@code GROUP_EXISTS} if more than one group has the id
   */
  default Future<Void> forceDestroyGroup(String groupId) {
    return forceDestroyGroup(groupId, null);
  }

  /**
   * Like {@link #forceDestroyGroup(String)}, for one of {@linkplain RaftAlarm#DUPLICATE_GROUP
   * several groups with the same id}.
   *
   * @param nodeId a node that has a replica of the group to destroy, or had its last one; null if
   *     there is only one group
   */
  default Future<Void> forceDestroyGroup(String groupId, String nodeId) {
    return Future.failedFuture(
        new UnsupportedOperationException("this host cannot force a destruction"));
  }

  /**
   * Builds the cluster's registry from the groups on its nodes, after the registry has permanently
   * lost its quorum, or if a lost node prevents the finalization of an upgrade. All nodes but the
   * lost ones must be up. The ids of groups that only lost nodes hold become free. Afterwards,
   * decommission those nodes, and repeat your calls of {@link #setReplicaCount}.
   *
   * @param lostNodes the nodes that the caller confirms to be permanently down, and not merely
   *     unreachable
   */
  default Future<Void> rebuildRegistry(List<String> lostNodes) {
    return Future.failedFuture(
        new UnsupportedOperationException("this host cannot rebuild the registry"));
  }

  /**
   * Moves a group's replica between two nodes, from any node. The group stays available, and the
   * source deletes its data once its removal is committed.
   */
  Future<Void> moveReplica(String groupId, String from, String to);

  /**
   * Records how many voters a group should have, without changing its members. A group with fewer
   * raises {@link RaftAlarm#REPLICATION_GAP} until a {@linkplain #rebalance() rebalance} or a
   * repair adds them. The initial number is that of its creation.
   *
   * @param count 1 to 9
   * @return fails with {@code VERSION_UNSUPPORTED} until the cluster's upgrade is {@linkplain
   *     #finalizeUpgrade() finalized}
   */
  default Future<Void> setReplicaCount(String groupId, int count) {
    return Future.failedFuture(
        new UnsupportedOperationException("this host does not record the number of replicas"));
  }

  /**
   * Stops this node's replica of a group. It keeps its data and remains a member. If a forced
   * recovery has left the replica behind, stopping it allows the recovered group to replace it when
   * this node is added to that group.
   */
  Future<Void> stopReplica(String groupId);

  /** Starts this node's stopped or failed replica of a group with a new state machine. */
  Future<Void> startReplica(String groupId);

  /**
   * Returns the commands and reads of a group, whether or not this node has a replica. The result
   * is cheap to create, and stays valid while replicas move or stop.
   *
   * <p>A call goes straight to the local replica, as with {@link RaftNode#apply}. If there is none,
   * or it has no leader, the call is retried through any replica until {@code applyTimeoutMs}. A
   * command is applied at most once, and fails with {@link RaftException.Unknown} if it may have
   * been. Calls fail with {@code GROUP_NOT_FOUND} or {@code GROUP_DESTROYED} if the group does not
   * exist.
   *
   * <p>Commands from one context keep their order unless one is retried, or the local replica
   * starts or stops. A {@linkplain RaftCommands#commandStream() stream} always keeps it.
   *
   * @throws IllegalArgumentException if the id is not a valid group id
   */
  RaftCommands group(String groupId);

  /**
   * Creates a client of all groups that calls this host directly, without a channel. Unlike {@link
   * #group}, it applies every command exactly once across failovers, and has sessions, feeds and
   * watches. It is closed with the host, and with the calling verticle.
   *
   * @param options the timeouts and limits, which apply to each group separately
   * @throws IllegalArgumentException if an option is invalid
   */
  RaftHostClient client(SessionOptions options);

  /** Returns this node's running replica of a group, or null. */
  RaftNode replica(String groupId);

  /**
   * Lists a page of the groups of the cluster or of this node, without waking any. Nodes that do
   * not answer are {@linkplain GroupPage#unreachable() reported} and do not fail the call.
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<GroupPage> listGroups(GroupFilter filter);

  /**
   * Handles a request for any group from a client that is not a member. Intended for client
   * transports.
   *
   * @return the reply; never fails, because errors are part of the reply
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<ClientReply> serve(String groupId, ClientRequest request);

  /**
   * Publishes an attribute in this host's {@linkplain HostStatus#attributes() status}, which the
   * other nodes can read. Attributes are not replicated or persisted. May be called before the
   * start.
   *
   * @param name the attribute, such as {@link RaftStatus#CONSOLE_URL}
   * @param value its value, or null to remove it
   * @throws IllegalArgumentException if there would be more than 32 attributes, or the name and
   *     value together exceed 2,000 characters
   */
  void advertise(String name, String value);

  /**
   * Returns this host's status. It contacts no other node, and also answers before the start and
   * after the close.
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<HostStatus> status();

  /** Returns the status of any node; fails if that node does not answer. */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<HostStatus> nodeStatus(String nodeId);

  /** {@linkplain #drain(DrainOptions) Drains} this node and waits until that has finished. */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default Future<DrainReport> drain() {
    return drain(new DrainOptions());
  }

  /**
   * Drains a node, which must be up. It transfers its leaderships, receives no new replicas and
   * campaigns last until it is {@linkplain #undrain() undrained}, also after a restart. It keeps
   * voting, and still leads a group that no other node can lead. Its replicas are not {@linkplain
   * RaftHostOptions#getReplaceAfterMs() replaced} while it is down.
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<DrainReport> drain(DrainOptions options);

  /** {@linkplain #undrain(String) Undrains} this node. */
  default Future<Void> undrain() {
    return undrain(nodeId());
  }

  /**
   * Ends a node's drain and cancels its decommission. Replicas that have moved stay where they are.
   */
  Future<Void> undrain(String nodeId);

  /**
   * {@linkplain #decommission(DrainOptions) Decommissions} this node and waits until it is empty.
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default Future<DrainReport> decommission() {
    return decommission(new DrainOptions());
  }

  /**
   * Drains a node and moves its replicas, four at a time, to the nodes with the fewest replicas
   * among those with disk space in suitable {@linkplain RaftHostOptions#getZone() zones}. The
   * operation continues whichever node is lost. It is refused if a replica has no node to go to.
   * The empty node leaves the node list once it is down.
   *
   * <p>If the node is down, the call is refused while a group has no replica on a node that
   * answers, and the operation waits while a group has no quorum on such nodes. Start the nodes,
   * recover the group, or give it up with {@link #forceDestroyGroup(String)}.
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<DrainReport> decommission(DrainOptions options);

  /**
   * Gives another node, which must be down, a new address for all its replicas. The hosts then
   * accept it only there. The call needs no quorum, and completes when all hosts that are up have
   * stored the address; the others get it when they return. It is safe to repeat. Correct {@code
   * nodes} in the options of all hosts afterwards.
   *
   * @param address {@code host:port}, with an IPv6 address in brackets
   * @return fails with {@code MEMBERSHIP_REFUSED} for an unknown node, this node, the address of
   *     another node, or a node that is up at another address
   */
  default Future<Void> moveNode(String nodeId, String address) {
    return Future.failedFuture(new UnsupportedOperationException("this host cannot move nodes"));
  }

  /** {@linkplain #rebalance(DrainOptions) Rebalances} and waits until that has finished. */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default Future<DrainReport> rebalance() {
    return rebalance(new DrainOptions());
  }

  /**
   * Moves replicas, four at a time, from the fullest nodes to the emptiest until their numbers
   * differ by at most one, as far as disk space and zones permit. It first adds the replicas that
   * groups lack, and moves voters out of a zone whose loss would cost their group its quorum. Use
   * it after adding nodes. Nodes that are down or drained take no part, and a step waits while its
   * target is short of heap or disk space. The operation continues whichever node is lost.
   *
   * @param options must not name a node
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<DrainReport> rebalance(DrainOptions options);

  /** Cancels the rebalance. Moves that have started are completed. */
  Future<Void> cancelRebalance();

  /**
   * Calls {@link RaftNode#finalizeUpgrade()} for the registry and every running group. A cluster of
   * an earlier release also gets its registry.
   *
   * @return fails with {@code VERSION_UNSUPPORTED} and the first group or node that is not ready;
   *     other groups may have switched, and it is safe to retry
   */
  default Future<Void> finalizeUpgrade() {
    return Future.failedFuture(
        new UnsupportedOperationException("this host cannot finalize an upgrade"));
  }

  /**
   * Calls {@link RaftNode#setReadOnly} for every group, on all nodes. Groups that are created later
   * accept writes.
   *
   * @return fails with {@link RaftException.Unknown} and the first group or node that is stopped or
   *     did not answer; other groups may have switched, and it is safe to retry
   */
  default Future<Void> setReadOnly(boolean readOnly) {
    return Future.failedFuture(
        new UnsupportedOperationException("this host does not support read-only mode"));
  }
}
