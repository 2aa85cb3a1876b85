package io.vertxraft.runtime.host.registry;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RegistryStatus;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.Registration;
import io.vertxraft.runtime.host.model.Registration.Phase;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.model.Tombstone;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.LocalReplicas;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.routing.GroupRouter;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.RegistryMessages.RosterNews;
import io.vertxraft.runtime.host.wire.RegistryOperation;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/**
 * A host's standing duties towards the registry: it spreads the roster, reports its catalogue, and
 * as the leader replaces voters. Confined to the host's context.
 */
public final class Registry {
  /**
   * How long a new voter may be silent, and how often a failed replica is replaced, in election
   * timeouts.
   */
  private static final int PATIENCE_TIMEOUTS = 10;

  /** The roster that a peer's process has received or is being sent. */
  private record Sent(long epoch, long registry, long version) {}

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final LocalReplicas replicas;
  private final GroupRouter router;
  private final RegistryClient client;
  private final RegistryServer server;
  private final CatalogReport report;
  private final IntentKeeper intent;
  private final AbandonedRosters abandoned;
  private final Map<String, Sent> sent = new HashMap<>();
  private Future<?> change = Future.succeededFuture();
  private Future<?> probe = Future.succeededFuture();
  private Future<?> cleanUp = Future.succeededFuture();

  /** The consecutive ticks in which the local replica has had no leader. */
  private int leaderless;

  private String obstacle;

  public Registry(
      HostParts parts, LifecycleCalls calls, LocalReplicas replicas, GroupRouter router) {
    this.parts = parts;
    this.calls = calls;
    this.replicas = replicas;
    this.router = router;
    this.client = new RegistryClient(parts, calls, router);
    this.server = new RegistryServer(parts, calls);
    this.report = new CatalogReport(parts, replicas, client);
    this.intent = new IntentKeeper(parts, calls, client);
    this.abandoned = new AbandonedRosters(client);
    parts.cluster().onOffer(this::compare);
    parts.cluster().onChange(this::noteNodes);
    parts.cluster().onChange(() -> parts.scheduler().execute(this::follow));
    parts.liveness().onChange(this::inform);
  }

  public RegistryServer server() {
    return server;
  }

  public RegistryClient client() {
    return client;
  }

  /**
   * Returns whether the host must keep its removed replicas, which may be the only trace of their
   * groups for a new registry.
   */
  public boolean owesCatalog() {
    return report.isOwed();
  }

  /**
   * Spares a newly prepared replica its report. It can start only if the present registry records
   * its group, and any later purge or rebuild makes the report due again.
   */
  public void prepared(Replica replica) {
    if (parts.roster().exists() && !replica.record().isFencedBy(parts.roster())) {
      replica.reported(CatalogReport.digest(parts.roster(), replica));
    }
  }

  /** Returns whether this host has a sign that the registry does not work. */
  public boolean isInDoubt() {
    return leaderless > 0 || client.isRetrying() || !parts.roster().isComplete();
  }

  /** Returns why the registry has been unavailable for a while, or null. */
  public String trouble() {
    if (parts.unknown().obstacle() != null) {
      return parts.unknown().obstacle();
    }
    if (!parts.roster().exists()) {
      return parts.unknown().explain(obstacle);
    }
    Replica own = parts.replicas().get(Roster.REGISTRY);
    if (own != null && isOfOtherHistory(own)) {
      return own.view().failure();
    }
    return client.failure() == null ? null : client.failure().getMessage();
  }

  /** Notes why the first registry cannot be built, or null. */
  public void obstacle(String why) {
    obstacle = why;
  }

  /** Returns whether this host has the leading replica of the present registry. */
  public boolean leads() {
    return server.replica() != null && server.replica().view().ready();
  }

  /**
   * Returns whether this host leads, and its roster is the one that the registry's log has
   * produced. Only then may it move a replica because of the roster.
   */
  public boolean hasAppliedRoster() {
    return leads() && parts.roster().hasContentOf(server.state().roster());
  }

  private void compare(Roster offered) {
    if (leads()) {
      abandoned.compare(offered, server.state().roster());
    }
  }

  /** Returns whether this host leads a registry whose upgrade awaits finalization. */
  public boolean awaitsFinalization() {
    return leads() && server.replica().view().hasOlderFormat();
  }

  /** Finalizes the registry's upgrade if this host runs its replica. */
  public Future<Void> finalizeUpgrade() {
    return awaitsFinalization()
        ? intent.finalizeUpgrade(server.replica()).mapEmpty()
        : Future.succeededFuture();
  }

  /** Records this node's drain, if repairs could otherwise miss it. Never fails. */
  public Future<Void> recordDrain() {
    return intent.recordDrain();
  }

  /**
   * Asks the hosts whether the registry lists this node and can refill it. While all nodes are up,
   * one without a leader elects one or is rebuilt. Never fails.
   */
  public Future<Boolean> listsThisNode() {
    Replica own = parts.replicas().get(Roster.REGISTRY);
    if (own != null && own.view().leaderId() != null) {
      // A replica that is being refilled knows its leader before it knows the members.
      return Future.succeededFuture(true);
    }
    router.forget(Roster.REGISTRY);
    return router
        .locate(Roster.REGISTRY)
        .map(
            route ->
                (route.leaderId() != null
                        || parts.liveness().peers().stream().allMatch(PeerHost::isUp))
                    && route.nodes().contains(parts.nodeId()))
        .otherwise(false);
  }

  /** Returns what the local replica knows, or null if none runs. */
  public RegistryStatus status(List<RegistryStatus.Gap> gaps) {
    Replica own = server.replica();
    if (own == null) {
      return null;
    }
    String leaderId = own.view().leaderId();
    return new RegistryStatus(
        List.copyOf(own.view().configuration().configuration().voters()),
        leaderId != null && parts.liveness().isUp(leaderId) ? leaderId : null,
        gaps);
  }

  /** Returns whether the local replica records a group with an id. */
  public boolean hasGroup(String groupId) {
    return !server.state().table().occupants(groupId).isEmpty();
  }

  /** Returns the ids of the groups that the local replica records, in order. */
  public List<String> groupIds() {
    return server.state().table().occupied();
  }

  /** Returns the identities of an id's groups whose destruction is not decided. */
  public List<Long> liveIdentities(String groupId) {
    return server.state().table().occupants(groupId).stream()
        .filter(group -> group.phase() != Phase.ENDING)
        .map(Registration::identity)
        .toList();
  }

  /** Returns how many voters a group should have, by the local replica; 0 if that is not known. */
  public int wanted(String groupId) {
    return server.state().table().wanted(groupId);
  }

  /** Records the number of voters of a group whose charter has none, as after a restore. */
  public Future<Void> wantInitially(String groupId, int replicas) {
    return server.state().table().occupants(groupId).stream()
        .findFirst()
        .map(
            group ->
                client
                    .record(
                        new RegistryOperation.Want(
                            new GroupRef(groupId, group.identity()), replicas, false))
                    .<Void>mapEmpty())
        .orElseGet(Future::succeededFuture);
  }

  /** On the leader, visits the groups whose destruction is unfinished, with their identities. */
  public void forEachEnding(ObjLongConsumer<String> action) {
    if (leads()) {
      GroupTable table = server.state().table();
      for (String groupId : table.ending()) {
        table.occupants(groupId).stream()
            .filter(group -> group.phase() == Phase.ENDING)
            .forEach(group -> action.accept(groupId, group.identity()));
      }
    }
  }

  /** Runs once per election timeout. */
  public void tick() {
    Replica own = parts.replicas().get(Roster.REGISTRY);
    boolean works = own == null || (own.view().leaderId() != null && own.view().failure() == null);
    leaderless = works ? 0 : leaderless + 1;
    if (probe.isComplete()
        && (client.failure() != null || (!works && leaderless % PATIENCE_TIMEOUTS == 0))) {
      probe = client.refresh();
    }
    if (server.replica() != null) {
      Future<Void> unused = parts.cluster().adopt(server.state().roster());
      replaceVoters(own);
    }
    intent.tick();
    if (leads()) {
      intent.lead(own, server.state());
      compare(parts.roster());
      abandoned.supersede(server.state().roster());
    }
    if (cleanUp.isComplete()
        && !works
        && leaderless % PATIENCE_TIMEOUTS == 0
        && own.view().failure() != null
        && !isOfOtherHistory(own)
        && replicas.mirrorsCatalog()) {
      // No operator sees this replica. To the registry this is a lost disk, which its leader
      // refills.
      cleanUp = remove(replica -> replica == own, Tombstone.SUPERSEDED);
    }
    follow();
  }

  /** Runs before the next ping, whose sender could otherwise claim a registered id as a new one. */
  private void noteNodes() {
    parts.roster().nodes().values().stream()
        .filter(node -> node.state() != Roster.State.LEFT)
        .map(Roster.Node::member)
        .filter(node -> parts.nodes().get(node.getNodeId()) == null)
        .forEach(parts.nodes()::note);
  }

  /** Acts on the roster. */
  private void follow() {
    Roster roster = parts.roster();
    if (!roster.exists() || calls.isClosed()) {
      return;
    }
    noteNodes();
    if (cleanUp.isComplete()) {
      cleanUp = removeFormerRegistry();
    }
    parts.liveness().peers().forEach(this::inform);
    intent.follow();
    report.run();
  }

  /** Deletes the local replica of a registry that another one has replaced. */
  public Future<Void> removeFormerRegistry() {
    return remove(replica -> replica.identity() != parts.roster().registry(), Tombstone.DESTROYED);
  }

  /** Deletes the local replica if it has stopped with another history, so that it is refilled. */
  public Future<Void> removeOtherHistory() {
    return remove(Registry::isOfOtherHistory, Tombstone.SUPERSEDED);
  }

  private static boolean isOfOtherHistory(Replica replica) {
    return replica.view().hasConflict() && replica.view().failure() != null;
  }

  private Future<Void> remove(Predicate<Replica> isDue, long removalIndex) {
    return replicas.inTurn(
        Roster.REGISTRY,
        () -> {
          Replica own = parts.replicas().get(Roster.REGISTRY);
          return own != null && isDue.test(own)
              ? replicas.remove(own, removalIndex)
              : Future.succeededFuture();
        });
  }

  /** Every host informs a new process, but only the registry's members send each change. */
  private void inform(PeerHost peer) {
    Roster roster = parts.roster();
    Sent news =
        new Sent(peer.epoch(), roster.registry(), server.replica() == null ? 0 : roster.version());
    if (peer.isUp() && roster.exists() && !news.equals(sent.put(peer.nodeId(), news))) {
      parts
          .calls()
          .call(peer.nodeId(), HostProtocol.ROSTER, new RosterNews(roster))
          .onFailure(cause -> sent.remove(peer.nodeId(), news));
    }
  }

  private void replaceVoters(Replica own) {
    MembershipEntry now = own.view().configuration();
    if (!hasAppliedRoster() || now.isChanging() || !change.isComplete()) {
      return;
    }
    List<String> present = now.members().stream().map(MembershipEntry.Member::id).toList();
    List<Member> wanted = RegistryVoters.choose(parts, parts.roster(), present);
    List<String> wantedIds = wanted.stream().map(Member::getNodeId).toList();
    if (!wanted.isEmpty() && !wantedIds.equals(present)) {
      MembershipChange next =
          new MembershipChange()
              .setSilenceLimitMs(
                  TimeUnit.NANOSECONDS.toMillis(PATIENCE_TIMEOUTS * parts.electionTimeoutNanos()));
      wanted.stream().filter(node -> !present.contains(node.getNodeId())).forEach(next::add);
      present.stream().filter(id -> !wantedIds.contains(id)).forEach(next::remove);
      NodeRuntime node = own.node();
      // The quorum read renews a quiescent leader's contacts.
      change =
          calls.here(node.resolve(1, 1)).compose(read -> calls.here(node.changeMembership(next)));
    }
  }
}
