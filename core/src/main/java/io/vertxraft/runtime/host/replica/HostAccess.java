package io.vertxraft.runtime.host.replica;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.NodeState;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftHostClient;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.client.HostClient;
import io.vertxraft.impl.client.PendingBytes;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostChannel;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;

/** Gives the application on a host access to all groups, even before the start. Thread-safe. */
public final class HostAccess {
  /** Retries cost no connection, so they can follow an election closely. */
  private static final long RETRY_DELAY_MAX_MS = 250;

  /** The most that a session allows. */
  private static final int IN_FLIGHT_MAX = 1_000;

  private final String nodeId;
  private final RaftScheduler scheduler;
  private final ReplicaTable replicas;
  private final BiFunction<String, ClientRequest, Future<ClientReply>> router;

  /** The open clients. Confined to the host's context. */
  private final Set<HostClient> clients = new LinkedHashSet<>();

  /** Carries the calls that no local replica serves. */
  private final HostClient detour;

  private final PendingBytes pendingBytes = new PendingBytes();
  private final CallObservers observers = CallObservers.ofMember();
  private final IntSupplier relayedBytesMax;
  private final Runnable failed;
  private boolean isClosed;

  /**
   * Creates the access.
   *
   * @param router implements {@link io.vertxraft.RaftHost#serve}
   * @param failed counts a call that a local replica has failed
   * @param relayedBytesMax returns the size limit of a command for a group without a local replica
   */
  public HostAccess(
      RaftHostOptions options,
      RaftScheduler scheduler,
      ReplicaTable replicas,
      BiFunction<String, ClientRequest, Future<ClientReply>> router,
      Runnable failed,
      IntSupplier relayedBytesMax) {
    this.relayedBytesMax = relayedBytesMax;
    this.failed = failed;
    this.nodeId = options.getNodeId();
    this.scheduler = scheduler;
    this.replicas = replicas;
    this.router = router;
    long timeoutMs = options.getGroupDefaults().getApplyTimeoutMs();
    this.detour =
        open(
            new SessionOptions()
                .setApplyTimeoutMs(Math.min(timeoutMs, TimeUnit.DAYS.toMillis(1)))
                .setRetryDelayMaxMs(RETRY_DELAY_MAX_MS)
                .setInFlightMax(IN_FLIGHT_MAX));
  }

  /** Returns the id, or throws {@link IllegalArgumentException} if an application cannot use it. */
  public static String requireGroupId(String groupId) {
    if (Roster.REGISTRY.equals(groupId)) {
      throw new IllegalArgumentException(
          format(
              "groupId '%s' is reserved for the cluster's registry: choose another one", groupId));
    }
    return GroupIdentity.requireId("groupId", groupId);
  }

  /** Returns a replica's node if it runs and is a member, and otherwise null. */
  public static NodeRuntime servingNode(Replica replica, String nodeId) {
    if (replica == null) {
      return null;
    }
    ReplicaView view = replica.view();
    MembershipEntry configuration = view.configuration();
    // The log of an adopted group may not record its members.
    boolean isMember =
        configuration.isKnown() ? configuration.member(nodeId) != null : view.leaderId() != null;
    return view.state() == NodeState.RUNNING && isMember ? replica.node() : null;
  }

  /**
   * Like {@link #servingNode}, for a read that waits for recent entries. A follower with a full
   * disk accepts none, so the read would time out there.
   */
  public static NodeRuntime currentNode(Replica replica, String nodeId) {
    NodeRuntime node = servingNode(replica, nodeId);
    if (node == null) {
      return null;
    }
    ReplicaView view = replica.view();
    return view.shortage() != null && view.leaderId() != null && !view.leads() ? null : node;
  }

  /** See {@link io.vertxraft.RaftHost#group}. */
  public RaftCommands group(String groupId) {
    requireGroupId(groupId);
    return new RoutedCommands(
        () -> servingNode(replicas.get(groupId), nodeId),
        () -> currentNode(replicas.get(groupId), nodeId),
        detour.group(groupId),
        failed);
  }

  /** See {@link io.vertxraft.RaftHost#client}. */
  public RaftHostClient client(SessionOptions options) {
    HostClient client = open(options);
    if (scheduler instanceof VertxScheduler) {
      CloseHook.addToCallingVerticle(
          CloseHook.finishingCalls(client::close, client::abandon, client.ended()), client.ended());
    }
    return client;
  }

  /** Returns the observers that all clients of this host share. */
  public CallObservers callObservers() {
    return observers;
  }

  private HostClient open(SessionOptions options) {
    HostClient client =
        new HostClient(scheduler, options, new Channel(), this::gate, pendingBytes, observers);
    scheduler.execute(
        () -> {
          clients.add(client);
          client.ended().onComplete(done -> clients.remove(client));
          if (isClosed) {
            client.abandon();
          }
        });
    return client;
  }

  private ReadGate gate(String groupId) {
    NodeRuntime node = currentNode(replicas.get(groupId), nodeId);
    return node == null ? null : node.gate();
  }

  /** Aborts the calls of all clients. Called on the host's context. */
  public Future<?> close() {
    isClosed = true;
    return Future.join(List.copyOf(clients).stream().map(HostClient::abandon).toList());
  }

  /** Leads to the local router, which chooses the node. */
  private final class Channel implements HostChannel {
    @Override
    public Future<ClientReply> send(
        String preferredId, String groupId, ClientRequest request, long timeoutMs) {
      Promise<ClientReply> reply = Promise.promise();
      router
          .apply(groupId, request)
          .onComplete(
              done -> {
                if (scheduler.inContext()) {
                  reply.handle(done);
                } else {
                  scheduler.execute(() -> reply.handle(done));
                }
              });
      return reply.future();
    }

    /** A group may override the limit, which only its replicas know. */
    @Override
    public int requestBytesMax(String groupId) {
      NodeRuntime node = servingNode(replicas.get(groupId), nodeId);
      return node == null ? relayedBytesMax.getAsInt() : node.commandBytesMax();
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }
}
