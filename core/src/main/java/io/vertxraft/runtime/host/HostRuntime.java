package io.vertxraft.runtime.host;

import static io.vertxraft.impl.context.CallerFutures.completeOn;
import static io.vertxraft.impl.context.CallerFutures.onContext;
import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupOptions;
import io.vertxraft.GroupPage;
import io.vertxraft.HostStatus;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostClient;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.backup.ChunkReader;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.client.Replies;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.host.HostNotes;
import io.vertxraft.impl.host.ShardRegistry;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.impl.net.PortGuard;
import io.vertxraft.impl.purge.Purgeable;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.quorum.RegisteredNodes;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.host.balancing.HostOperations;
import io.vertxraft.runtime.host.lifecycle.GroupLifecycle;
import io.vertxraft.runtime.host.link.HostCalls;
import io.vertxraft.runtime.host.link.HostContexts;
import io.vertxraft.runtime.host.link.HostFrame;
import io.vertxraft.runtime.host.link.HostRecord;
import io.vertxraft.runtime.host.link.KnownCluster;
import io.vertxraft.runtime.host.link.NodeDirectory;
import io.vertxraft.runtime.host.liveness.HostLiveness;
import io.vertxraft.runtime.host.liveness.NodeConditions;
import io.vertxraft.runtime.host.liveness.UnknownHosts;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.registry.RegistryState;
import io.vertxraft.runtime.host.replica.HostAccess;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.NodeFactory;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.ReplicaTable;
import io.vertxraft.runtime.host.routing.GroupRoute;
import io.vertxraft.runtime.host.routing.GroupRouter;
import io.vertxraft.runtime.hosting.HostBudgets;
import io.vertxraft.runtime.node.Attributes;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.HostReceiver;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Implements the host API by moving each call to the host's context and passing it to a component.
 * It depends on neither Vert.x contexts nor real time, so the simulator runs the same code.
 */
public final class HostRuntime
    implements RaftHost,
        GroupOverview.Source,
        RegisteredNodes,
        ShardRegistry,
        HostNotes,
        Purgeable,
        CallObservers.Source,
        ObservedState.Source {
  /** The components of a host that has opened its catalogue and listens. */
  private record Running(
      HostParts parts, GroupRouter router, GroupLifecycle lifecycle, HostOperations operations) {}

  /** Keeps notes apart from the other sections of the host record. */
  private static final String NOTE = "note.";

  private final RaftHostOptions options;
  private final Function<String, ? extends StateMachine> stateMachines;
  private final RaftStorage storage;
  private final Transport transport;
  private final HostContexts contexts;
  private final RaftScheduler scheduler;
  private final ReplicaTable replicas = new ReplicaTable();
  private final Attributes attributes = new Attributes();
  private final Promise<Void> closed = Promise.promise();

  private final HostAccess access;

  private volatile Running running;
  private HostEndpoint endpoint;
  private Future<Running> opened;
  private Future<Void> started;
  private boolean isServing;
  private boolean isClosing;

  /** Creates a host that is not started. The options are validated and copied. */
  public HostRuntime(
      RaftHostOptions options,
      Function<String, ? extends StateMachine> stateMachines,
      RaftStorage storage,
      Transport transport,
      HostContexts contexts) {
    this.options = new RaftHostOptions(options).validate();
    this.stateMachines = Objects.requireNonNull(stateMachines, "stateMachines");
    this.storage = Objects.requireNonNull(storage, "storage");
    this.transport = Objects.requireNonNull(transport, "transport");
    this.contexts = contexts;
    this.scheduler = contexts.host();
    this.access =
        new HostAccess(
            this.options,
            scheduler,
            replicas,
            this::serve,
            this::countFailure,
            this::relayedBytesMax);
  }

  private int relayedBytesMax() {
    HostParts parts = parts();
    return parts == null
        ? Integer.MAX_VALUE
        : Math.max(
            options.getGroupDefaults().getCommandBytesMax(),
            parts.calls().bytesMax(parts.nodeId()));
  }

  /** Returns the host's components, or null before it has started; for observers. */
  public HostParts parts() {
    Running host = running;
    return host == null ? null : host.parts();
  }

  /** Returns the ids that had several groups in the last listing of a started host. */
  List<String> duplicates() {
    return running.operations().duplicates();
  }

  /** Completes when the host is closed. */
  public Future<Void> closed() {
    return closed.future();
  }

  @Override
  public Set<String> registeredNodes() {
    Roster roster = running == null ? Roster.NONE : parts().roster();
    return roster.version() < Roster.ACCEPTED ? Set.of() : roster.nodes().keySet();
  }

  @Override
  public boolean recordsShards() {
    return running != null && parts().roster().intent().isRecorded();
  }

  @Override
  public ShardSet recordedShards() {
    return running == null ? null : parts().roster().intent().store();
  }

  @Override
  public Future<ShardSet> recordShards(ShardSet store) {
    return whileRunning(host -> host.lifecycle().recordShards(store));
  }

  @Override
  public Future<JsonObject> readNote(String name) {
    return whileRunning(host -> Future.succeededFuture(host.parts().stored().get(NOTE + name)));
  }

  @Override
  public Future<Void> writeNote(String name, JsonObject content) {
    return whileRunning(host -> host.parts().stored().put(NOTE + name, content));
  }

  @Override
  public String nodeId() {
    return options.getNodeId();
  }

  @Override
  public RaftHostOptions options() {
    return new RaftHostOptions(options);
  }

  // --- start and close --------------------------------------------------------------------------

  @Override
  public Future<Void> start() {
    return onContext(
        scheduler,
        () -> {
          if (isClosing) {
            return Future.failedFuture(notRunning());
          }
          if (started == null) {
            opened =
                PortGuard.check(transport, self().getHost())
                    .compose(
                        allowed -> storage.catalog(options.getClusterId(), nodeId(), scheduler))
                    .compose(this::listen);
            started = opened.compose(this::startReplicas).onFailure(cause -> shutDown());
          }
          return started;
        });
  }

  private Member self() {
    return options.getNodes().stream()
        .filter(node -> node.getNodeId().equals(nodeId()))
        .findFirst()
        .orElseThrow();
  }

  private Future<Running> listen(GroupCatalog catalog) {
    HostRecord stored = new HostRecord(catalog);
    KnownCluster cluster = new KnownCluster(stored);
    NodeDirectory nodes = new NodeDirectory(options, stored, catalog);
    return completeOn(
            scheduler,
            transport.joinHost(
                options.getClusterId(),
                nodeId(),
                nodes.addresses(),
                scheduler,
                new Inbound(cluster, nodes)))
        .map(
            listening -> {
              endpoint = listening;
              HostCalls calls = new HostCalls(options, scheduler, listening);
              HostLiveness liveness =
                  new HostLiveness(
                      options,
                      contexts,
                      listening,
                      calls,
                      nodes,
                      cluster,
                      catalog,
                      stored,
                      replicas::size,
                      replicas::isAnyRecovering);
              NodeFactory factory =
                  new NodeFactory(contexts, storage, transport, liveness, HostBudgets.of(options));
              HostParts parts =
                  new HostParts(
                      options,
                      scheduler,
                      this::newStateMachine,
                      catalog,
                      listening,
                      stored,
                      cluster,
                      calls,
                      nodes,
                      new UnknownHosts(nodeId(), scheduler, nodes, cluster, replicas::hasHistory),
                      liveness,
                      replicas,
                      factory,
                      new NodeConditions(options, scheduler, nodes, liveness));
              GroupRouter router = new GroupRouter(parts);
              GroupLifecycle lifecycle = new GroupLifecycle(parts, router);
              HostOperations operations = new HostOperations(parts, lifecycle, attributes);
              HostHandlers.register(parts, router, lifecycle, operations);
              // After the registry's listener, which takes the roster's addresses first.
              cluster.onChange(() -> parts.unknown().release(liveness::receive));
              running = new Running(parts, router, lifecycle, operations);
              return running;
            });
  }

  private StateMachine newStateMachine(String groupId) {
    return groupId.equals(Roster.REGISTRY) ? new RegistryState() : stateMachines.apply(groupId);
  }

  private Future<Void> startReplicas(Running host) {
    if (isClosing) {
      return Future.failedFuture(notRunning());
    }
    // Fill the replica table before any peer or component reads it.
    Future<Void> reopened = host.lifecycle().start();
    host.operations().start(reopened);
    host.parts().liveness().start();
    isServing = true;
    Future<Void> open =
        completeOn(scheduler, reopened)
            .onSuccess(done -> host.parts().liveness().restarting(isClosing));
    return options.isOpenInBackground() ? Future.succeededFuture() : open;
  }

  @Override
  public Future<Void> close() {
    return onContext(scheduler, this::shutDown);
  }

  /** Transfers the leaderships before a stop. The host keeps serving. */
  Future<Void> transferLeaderships() {
    return onContext(
        scheduler,
        () ->
            isClosing || opened == null || !opened.succeeded()
                ? Future.succeededFuture()
                : opened.result().operations().withdraw());
  }

  private Future<Void> shutDown() {
    if (!isClosing) {
      isClosing = true;
      OwnAttributes.announceStop(this::advertise);
      Future<Running> host = opened == null ? Future.succeededFuture() : opened.otherwiseEmpty();
      host.compose(parts -> parts == null ? Future.succeededFuture() : stop(parts))
          .transform(done -> access.close())
          .transform(
              done ->
                  endpoint == null
                      ? Future.succeededFuture()
                      : completeOn(scheduler, endpoint.close()))
          .transform(done -> contexts.close())
          .onComplete(done -> closed.complete());
    }
    return closed.future();
  }

  /** Pings continue until the replicas have handed over their leaderships. */
  private Future<Void> stop(Running host) {
    host.parts().liveness().restarting(true);
    return completeOn(scheduler, host.operations().close())
        .transform(done -> completeOn(scheduler, host.lifecycle().close()))
        .transform(done -> completeOn(scheduler, host.router().close()))
        .onComplete(
            done -> {
              host.parts().liveness().stop();
              host.parts().calls().close();
            });
  }

  /** Drops the messages that arrive before the components exist; their senders repeat them. */
  private final class Inbound implements HostReceiver {
    private final KnownCluster cluster;
    private final NodeDirectory nodes;

    Inbound(KnownCluster cluster, NodeDirectory nodes) {
      this.cluster = cluster;
      this.nodes = nodes;
    }

    @Override
    public long clusterIdentity() {
      return cluster.roster().cluster();
    }

    @Override
    public boolean mayDial(PeerAddress listed) {
      return nodes.mayDial(listed);
    }

    @Override
    public void receive(String from, byte[] frame) {
      HostParts parts = parts();
      if (parts == null || frame.length == 0 || !parts.unknown().admits(from, frame)) {
        return;
      }
      if (frame[0] == HostFrame.PING) {
        parts.liveness().receive(from, frame);
      } else {
        parts.calls().receive(from, frame);
      }
    }

    @Override
    public void gone(String node) {
      if (running != null) {
        running.parts().liveness().gone(node);
      }
    }

    @Override
    public void unknownGroup(String from, String groupId, Origin origin, Message message) {
      if (running != null && !isClosing && running.parts().unknown().admits(from)) {
        running.lifecycle().unknownGroup(from, groupId, origin, message);
      }
    }

    @Override
    public Future<ClientReply> serve(String groupId, ClientRequest request) {
      return HostRuntime.this.serve(groupId, request);
    }
  }

  // --- the API ----------------------------------------------------------------------------------

  @Override
  public RaftCommands group(String groupId) {
    return access.group(groupId);
  }

  @Override
  public RaftHostClient client(SessionOptions sessionOptions) {
    return access.client(sessionOptions);
  }

  @Override
  public CallObservers callObservers() {
    return access.callObservers();
  }

  @Override
  public List<ObservedState> observedStates() {
    return replicas.all().values().stream()
        .map(Replica::node)
        .filter(Objects::nonNull)
        .map(node -> node.features().observed())
        .toList();
  }

  @Override
  public Future<ClientReply> serve(String groupId, ClientRequest request) {
    Running host = running;
    return host == null
        ? CallerFutures.bind(scheduler, Future.succeededFuture(Replies.failed(null, notRunning())))
        : host.router().serve(groupId, request).onSuccess(reply -> count(request, reply));
  }

  private void count(ClientRequest request, ClientReply reply) {
    boolean isCall =
        switch (request.kind()) {
          case COMMAND, COMMANDS, COMMAND_IN_TERM, COMMANDS_IN_TERM, READ, OPEN_SESSION -> true;
          default -> false;
        };
    if (isCall && reply.outcome() != ClientReply.Outcome.OK) {
      countFailure();
    }
  }

  private void countFailure() {
    Running host = running;
    if (host != null) {
      host.parts().nodeFactory().traffic().failed();
    }
  }

  @Override
  public RaftNode replica(String groupId) {
    Replica replica = replicas.get(groupId);
    return replica == null || groupId.equals(Roster.REGISTRY) ? null : replica.node();
  }

  @Override
  public void advertise(String name, String value) {
    attributes.put(name, value);
    if (name.equals(OwnAttributes.STOPPING)) {
      // The verdict on a single group sees only the status of its replicas.
      replicas.all().values().stream()
          .map(Replica::node)
          .filter(Objects::nonNull)
          .forEach(node -> node.advertise(name, value));
    }
  }

  @Override
  public Future<HostStatus> status() {
    return onContext(
        scheduler,
        () ->
            isServing && !isClosing
                ? running.operations().nodeStatus(nodeId())
                : Future.succeededFuture(statusWhileNotRunning()));
  }

  private HostStatus statusWhileNotRunning() {
    String failure =
        started != null && started.failed() ? String.valueOf(started.cause().getMessage()) : null;
    NodeState state = isClosing ? NodeState.STOPPED : NodeState.STARTING;
    return new HostStatus(
        nodeId(),
        failure == null ? state : NodeState.FAILED,
        failure,
        Map.of(),
        0,
        Map.of(),
        HostBudgets.of(options).describe(options.getGroupsMax()),
        List.of(),
        List.of(),
        List.of(),
        attributes.all());
  }

  @Override
  public Future<Void> createGroup(String groupId, GroupOptions group) {
    GroupOptions copy = new GroupOptions(group);
    return whileRunning(host -> host.lifecycle().createGroup(groupId, copy));
  }

  /** See {@link HostBackups#restore}. */
  Future<Void> restoreGroup(String groupId, GroupOptions group, ChunkReader content) {
    return whileRunning(host -> host.lifecycle().restoreGroup(groupId, group, content));
  }

  /** Asks all hosts for the nodes of a group. */
  Future<GroupRoute> locate(String groupId) {
    return whileRunning(
        host -> {
          host.router().forget(groupId);
          return host.router().locate(groupId);
        });
  }

  @Override
  public Future<Void> destroyGroup(String groupId) {
    return whileRunning(host -> host.lifecycle().destroyGroup(groupId));
  }

  @Override
  public Future<Void> forceDestroyGroup(String groupId, String nodeId) {
    return whileRunning(host -> host.lifecycle().forceDestroyGroup(groupId, nodeId));
  }

  @Override
  public Future<Boolean> bootstrap(List<String> without) {
    List<String> copy = new ArrayList<>(without);
    return whileRunning(host -> host.lifecycle().bootstrap(copy));
  }

  @Override
  public Future<Void> rebuildRegistry(List<String> lostNodes) {
    List<String> copy = new ArrayList<>(lostNodes);
    return forCluster(host -> host.lifecycle().rebuildRegistry(copy));
  }

  @Override
  public Future<Void> moveReplica(String groupId, String from, String to) {
    return forCluster(host -> host.lifecycle().moveReplica(groupId, from, to));
  }

  @Override
  public Future<Void> setReplicaCount(String groupId, int count) {
    return forCluster(host -> host.lifecycle().setReplicaCount(groupId, count));
  }

  @Override
  public Future<Void> stopReplica(String groupId) {
    return whileRunning(host -> host.lifecycle().stopReplica(groupId));
  }

  @Override
  public Future<Void> startReplica(String groupId) {
    return whileRunning(host -> host.lifecycle().startReplica(groupId));
  }

  @Override
  public Future<GroupPage> listGroups(GroupFilter filter) {
    GroupFilter copy = new GroupFilter(filter);
    return whileRunning(host -> host.operations().listGroups(copy));
  }

  @Override
  public Future<GroupOverview> overview(boolean isLocal) {
    return whileRunning(host -> host.operations().overview(isLocal));
  }

  @Override
  public Future<GroupOverview.Lost> lostGroups() {
    return whileRunning(host -> host.operations().lostGroups());
  }

  @Override
  public Future<GroupPage> listWithLost(GroupFilter filter) {
    GroupFilter copy = new GroupFilter(filter);
    return whileRunning(host -> host.operations().listWithLost(copy));
  }

  @Override
  public Future<HostStatus> nodeStatus(String nodeId) {
    return whileRunning(host -> host.operations().nodeStatus(nodeId));
  }

  @Override
  public Future<DrainReport> drain(DrainOptions drain) {
    DrainOptions copy = new DrainOptions(drain);
    return whileRunning(host -> host.operations().drain(copy));
  }

  @Override
  public Future<Void> undrain(String nodeId) {
    return forCluster(host -> host.operations().undrain(nodeId));
  }

  @Override
  public Future<DrainReport> decommission(DrainOptions drain) {
    DrainOptions copy = new DrainOptions(drain);
    return forCluster(host -> host.operations().decommission(copy));
  }

  @Override
  public Future<Void> moveNode(String nodeId, String address) {
    return forCluster(host -> host.operations().moveNode(nodeId, address));
  }

  @Override
  public Future<DrainReport> rebalance(DrainOptions drain) {
    DrainOptions copy = new DrainOptions(drain);
    return forCluster(host -> host.operations().rebalance(copy));
  }

  @Override
  public Future<Void> cancelRebalance() {
    return forCluster(host -> host.operations().cancelRebalance());
  }

  @Override
  public Future<Void> finalizeUpgrade() {
    return forCluster(host -> host.operations().finalizeUpgrade());
  }

  @Override
  public Future<Void> setReadOnly(boolean readOnly) {
    return forCluster(host -> host.operations().setReadOnly(readOnly));
  }

  @Override
  public Future<Map<String, String>> purge() {
    return forCluster(host -> host.operations().servers().purge().onAllNodes());
  }

  private <T> Future<T> whileRunning(Function<Running, Future<T>> call) {
    return onContext(
        scheduler,
        () ->
            running == null || isClosing ? Future.failedFuture(notRunning()) : call.apply(running));
  }

  /** Runs a call that would take this host for the whole cluster while it ignores the others. */
  private <T> Future<T> forCluster(Function<Running, Future<T>> call) {
    return whileRunning(
        host -> {
          String obstacle = host.parts().unknown().obstacle();
          return obstacle == null
              ? call.apply(host)
              : Future.failedFuture(new Rejected(Rejected.Reason.NODE_UNAVAILABLE, obstacle, null));
        });
  }

  private Rejected notRunning() {
    return new Rejected(
        Rejected.Reason.SHUTTING_DOWN,
        isClosing
            ? format("the host %s is closed: create a new one", nodeId())
            : format("the host %s has not started: wait for start()", nodeId()),
        null);
  }
}
