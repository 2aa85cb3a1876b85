package io.vertxraft.cluster;

import static java.util.Objects.requireNonNull;

import io.vertx.core.Completable;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertxraft.cluster.impl.node.ClusterNode;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A cluster manager that keeps the nodes, event bus registrations and shared data of a Vert.x
 * cluster in a Raft group. The service loader finds it, so {@code Vertx.builder().buildClustered()}
 * is enough. {@link Coordination#of} offers fencing tokens, singletons and jobs over the same
 * session.
 *
 * <p>An instance serves one Vert.x, and starts nothing before it joins. It is thread-safe.
 */
public final class RaftClusterManager implements ClusterManager {
  /** Null to read the options when joining. Every Vert.x on this class path creates an instance. */
  private final Supplier<CoordinationHost> hosts;

  private volatile Vertx vertx;
  private volatile RegistrationListener registrationListener;
  private volatile ClusterNode node;
  private volatile boolean development;

  // Guarded by this.
  private NodeListener nodeListener;
  private boolean used;

  /**
   * Creates a manager that {@linkplain CoordinationOptions#load() reads its options} when it joins.
   * Joining fails unless they name the members, or select development mode, in which the cluster is
   * confined to this process.
   */
  public RaftClusterManager() {
    this.hosts = null;
  }

  /** Creates a manager with a copy of exactly these options. If they are invalid, joining fails. */
  public RaftClusterManager(CoordinationOptions options) {
    CoordinationOptions copy = new CoordinationOptions(requireNonNull(options, "options"));
    this.hosts = () -> CoordinationHost.create(copy, true);
  }

  RaftClusterManager(Supplier<CoordinationHost> hosts) {
    this.hosts = hosts;
  }

  @Override
  public void init(Vertx vertx) {
    synchronized (this) {
      // A second Vert.x fails to join, and must not take over the first one's node.
      if (used) {
        throw new IllegalStateException(alreadyUsed());
      }
      this.vertx = vertx;
    }
  }

  private static String alreadyUsed() {
    return "this RaftClusterManager has already been used: create one for each Vert.x";
  }

  @Override
  public void join(Completable<Void> promise) {
    ClusterNode created;
    try {
      created = createNode();
    } catch (RuntimeException e) {
      promise.fail(e);
      return;
    }
    created.join(promise);
  }

  private synchronized ClusterNode createNode() {
    requireNonNull(vertx, "call init(Vertx) before join");
    if (used) {
      throw new IllegalStateException(alreadyUsed());
    }
    used = true;
    CoordinationHost host =
        hosts == null
            ? CoordinationHost.create(
                CoordinationOptions.load().orElseGet(CoordinationOptions::new), true)
            : hosts.get();
    development = host.isDevelopment();
    node = new ClusterNode(vertx, host, () -> registrationListener);
    if (nodeListener != null) {
      node.nodeListener(nodeListener);
    }
    return node;
  }

  @Override
  public void leave(Completable<Void> promise) {
    ClusterNode joined = node;
    if (joined == null) {
      promise.succeed();
    } else {
      joined.leave(promise);
    }
  }

  @Override
  public boolean isActive() {
    return node != null && node.isActive();
  }

  /**
   * Returns whether this node runs in development mode, confined to this process.
   *
   * @throws IllegalStateException before the node joins, which is when it reads its options
   */
  public boolean isDevelopment() {
    if (node == null) {
      throw notJoined();
    }
    return development;
  }

  @Override
  public String getNodeId() {
    return node == null ? null : node.id();
  }

  /**
   * Returns the ids of the nodes, oldest first. Within a call of the node listener, this is the
   * list as of that event. It is empty while this node cannot be sure that it is still a member.
   */
  @Override
  public List<String> getNodes() {
    return node == null ? List.of() : node.nodes();
  }

  /** Sets the listener, which is called on a thread of its own, in log order, and may block. */
  @Override
  public synchronized void nodeListener(NodeListener listener) {
    nodeListener = listener;
    if (node != null) {
      node.nodeListener(listener);
    }
  }

  @Override
  public void setNodeInfo(NodeInfo nodeInfo, Completable<Void> promise) {
    if (hasJoined(promise)) {
      node.setInfo(nodeInfo, promise);
    }
  }

  @Override
  public NodeInfo getNodeInfo() {
    return node == null ? null : node.info();
  }

  @Override
  public void getNodeInfo(String nodeId, Completable<NodeInfo> promise) {
    if (hasJoined(promise)) {
      node.infoOf(nodeId, promise);
    }
  }

  @Override
  public synchronized void registrationListener(RegistrationListener listener) {
    // Vert.x calls this before init, which refuses a second Vert.x.
    if (!used || registrationListener == null) {
      registrationListener = listener;
    }
  }

  @Override
  public void addRegistration(String address, RegistrationInfo info, Completable<Void> promise) {
    if (hasJoined(promise)) {
      node.register(address, info, promise);
    }
  }

  @Override
  public void removeRegistration(String address, RegistrationInfo info, Completable<Void> promise) {
    if (node == null) {
      promise.succeed();
    } else {
      node.unregister(address, info, promise);
    }
  }

  @Override
  public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
    if (hasJoined(promise)) {
      node.lookUp(address, promise);
    }
  }

  @Override
  public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> promise) {
    if (hasJoined(promise)) {
      promise.succeed(node.asyncMap(name));
    }
  }

  /**
   * Returns a map for Vert.x HA, whose methods block for up to {@code callTimeoutMs} and throw once
   * this node is suspended.
   */
  @Override
  public <K, V> Map<K, V> getSyncMap(String name) {
    if (node == null) {
      throw notJoined();
    }
    return node.syncMap(name);
  }

  @Override
  public void getLockWithTimeout(String name, long timeout, Completable<Lock> promise) {
    if (hasJoined(promise)) {
      node.lock(name, timeout, promise);
    }
  }

  @Override
  public void getCounter(String name, Completable<Counter> promise) {
    if (hasJoined(promise)) {
      promise.succeed(node.counter(name));
    }
  }

  /** Returns the host of this node's voter, or else its address on the route to the voters. */
  @Override
  public String clusterHost() {
    return node == null ? null : node.eventBusHost();
  }

  /** Fails the promise, and returns false, before the node joins and after it has left. */
  private boolean hasJoined(Completable<?> promise) {
    RuntimeException refusal = node == null ? notJoined() : node.refusal();
    if (refusal != null) {
      promise.fail(refusal);
    }
    return refusal == null;
  }

  private static IllegalStateException notJoined() {
    return new IllegalStateException("this node has not joined a cluster: use buildClustered()");
  }
}
