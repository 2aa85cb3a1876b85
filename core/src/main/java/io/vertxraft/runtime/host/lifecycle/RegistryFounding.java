package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.BootstrapRequest;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.model.Rebalance;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.registry.RegistryVoters;
import io.vertxraft.runtime.host.replica.GroupLaunch;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.RegistryMessages.RosterNews;
import io.vertxraft.runtime.host.wire.RegistryMessages.SurveyAnswer;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds the registry of a new cluster, of an upgraded one, or of one that has lost it. All nodes
 * must take part, except those that an operator declares lost. That is safe at any time, so timers
 * decide only when to try. Confined to the host's context.
 *
 * <p>Invariant: while no node has a roster, a restored directory or a replica of an earlier
 * release, a registry is proposed only by {@link #bootstrap}, or after a listed node has answered
 * that it has {@link Bootstrap#AUTO}. The call leaves no permission behind; its only trace is the
 * roster.
 */
public final class RegistryFounding {
  private static final Logger LOG = Logs.of(RegistryFounding.class);

  /** How many election timeouts a registry may lack a leader while all nodes are up. */
  private static final int LEADERLESS_TIMEOUTS = 10;

  /** How many election timeouts a new cluster waits for a node, which may still be starting. */
  private static final int START_TIMEOUTS = 60;

  /**
   * How long an empty node that knows no other listens for former peers; above the transport's
   * default pause between reconnections.
   */
  private static final long LISTEN_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

  /**
   * The answers of the nodes.
   *
   * @param plain the plain nodes, which run no host
   * @param silent the other nodes without an answer, including those that only an answer has named
   */
  private record Survey(
      Map<String, SurveyAnswer> answers, List<String> plain, List<String> silent) {
    boolean any(Predicate<SurveyAnswer> fact) {
      return answers.values().stream().anyMatch(fact);
    }

    /** Returns whether a node has data of a cluster without a registry. */
    boolean showsData() {
      return showsEarlierRelease() || any(answer -> !answer.placements().isEmpty());
    }

    boolean mayHaveQuorum() {
      List<Integer> sizes =
          answers.values().stream().map(SurveyAnswer::members).filter(size -> size > 0).toList();
      return !sizes.isEmpty() && 2 * sizes.size() > Collections.min(sizes);
    }

    boolean showsEarlierRelease() {
      return !plain.isEmpty() || any(SurveyAnswer::isEarlier);
    }

    List<Roster> rosters() {
      return answers.values().stream().map(SurveyAnswer::roster).toList();
    }

    /** Returns why some groups of a backup are on no node, or null. */
    String missingRestore() {
      Predicate<String> isRestored =
          id -> answers.containsKey(id) && !answers.get(id).placements().isEmpty();
      return answers.values().stream()
          .flatMap(answer -> answer.placements().stream())
          .filter(nodes -> Stream.of(nodes.split(",")).noneMatch(isRestored))
          .findFirst()
          .map(
              nodes ->
                  format(
                      "the restore is incomplete, because some groups belong only on %s, where no restored directory runs: restore the backup there, or rebuild the registry to give those groups up",
                      nodes))
          .orElse(null);
    }

    void requireAll() {
      if (!plain.isEmpty()) {
        throw LifecycleErrors.rejected(
            Rejected.Reason.VERSION_UNSUPPORTED,
            format("%s runs no host: restart it with a RaftHost first", plain.get(0)));
      }
      if (!silent.isEmpty()) {
        throw LifecycleErrors.rejected(
            Rejected.Reason.NODE_UNAVAILABLE,
            format(
                "the cluster's registry is built from all nodes, and there is no answer from %s: start it. If it runs, add this node to its option members (nodes of a RaftHost). To go on without it, use `raftctl bootstrap --without` in a new cluster, and otherwise rebuild the registry",
                String.join(", ", silent)));
      }
    }
  }

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final Registry registry;
  private final GroupLaunch launch;
  private final BootstrapRequest request;
  private final long startedAt;

  private Future<?> building = Future.succeededFuture();
  private Future<Survey> sharedSurvey = Future.succeededFuture();

  /** Whether the last survey has found only empty nodes, none of which requests a cluster. */
  private boolean isUnrequested;

  /**
   * The registry that the last surveys have found without a leader, and when the first and last of
   * them ended.
   */
  private long suspect;

  private long suspectSince;
  private long suspectUntil;

  RegistryFounding(HostParts parts, LifecycleCalls calls, Registry registry, GroupLaunch launch) {
    this.parts = parts;
    this.calls = calls;
    this.registry = registry;
    this.launch = launch;
    this.startedAt = parts.scheduler().nanoTime();
    this.request =
        new BootstrapRequest(
            parts.nodeId(), "cluster", parts.catalog().bootstrapFile(), parts.scheduler());
    parts.liveness().onChange(peer -> tick());
  }

  /** Watches for the bootstrap file. The surveys carry {@link Bootstrap#AUTO} instead. */
  void start() {
    request.start(
        Bootstrap.NEVER,
        () -> parts.roster().cluster() != 0 || parts.cluster().isRestored() || awaitsFinalization(),
        () -> bootstrap(List.of(), request::isPending));
  }

  void stop() {
    request.stop();
  }

  /**
   * Returns whether this host has data of a cluster without a registry, which can still be rolled
   * back.
   */
  boolean awaitsFinalization() {
    return !parts.roster().exists()
        && !parts.cluster().isRestored()
        && parts.replicas().hasHistory();
  }

  /** Never fails with the exception that a host of 0.0.9 takes for a node without a registry. */
  public Future<SurveyAnswer> accept(RosterNews news) {
    return GuardedCalls.guarded(
            () -> {
              if (news.roster().cluster() == 0) {
                requireNoClaimant();
              }
              return parts.cluster().adopt(news.roster());
            })
        .compose(stored -> registry.removeFormerRegistry())
        .map(removed -> answer())
        .recover(
            cause ->
                Future.failedFuture(
                    LifecycleErrors.rejected(
                        Rejected.Reason.NODE_UNAVAILABLE, String.valueOf(cause.getMessage()))));
  }

  private void requireNoClaimant() {
    String obstacle = parts.unknown().obstacle();
    if (obstacle != null) {
      throw LifecycleErrors.rejected(Rejected.Reason.NODE_UNAVAILABLE, obstacle);
    }
  }

  private SurveyAnswer answer() {
    Replica own = parts.replicas().get(Roster.REGISTRY);
    return new SurveyAnswer(
        !parts.roster().exists() && isNever(),
        parts.roster(),
        List.copyOf(parts.nodes().all()),
        parts.cluster().placements(),
        awaitsFinalization(),
        parts.liveness().isDecommissioning(),
        own == null ? 0 : Math.max(1, own.view().configuration().members().size()),
        own != null
            && parts.roster().version() >= Roster.ACCEPTED
            && own.view().leads()
            && own.view().failure() == null);
  }

  /**
   * Returns true if the cluster has a registry, and false if a node shows that its upgrade is not
   * finalized. A new cluster gets its registry now, or is waited for if it needs a bootstrap.
   *
   * @return fails if only silent nodes could tell
   */
  Future<Boolean> hasRegistry() {
    FirstCall call = new FirstCall();
    return calls.repeat(
        () -> {
          if (parts.roster().exists() || awaitsFinalization()) {
            return Future.succeededFuture(parts.roster().exists());
          }
          return isListening() ? Future.succeededFuture() : sharedSurvey().map(call::awaitRegistry);
        });
  }

  private boolean isListening() {
    return parts.liveness().peers().isEmpty()
        && parts.scheduler().nanoTime() - startedAt < LISTEN_NANOS;
  }

  private Future<Survey> sharedSurvey() {
    if (sharedSurvey.isComplete()) {
      sharedSurvey = survey(List.of());
    }
    return sharedSurvey;
  }

  private boolean isNever() {
    return parts.options().getGroupDefaults().getBootstrap() == Bootstrap.NEVER;
  }

  /** Returns whether the nodes that have answered are empty, and none requests a cluster. */
  private boolean needsBootstrap(Survey found) {
    return !hasCluster(found)
        && parts.options().getNodes().stream()
            .map(node -> found.answers().get(node.getNodeId()))
            .allMatch(answer -> answer == null || answer.isNever());
  }

  private boolean hasCluster(Survey found) {
    return parts.roster().exists() || parts.cluster().isRestored() || found.showsData();
  }

  /** See {@link io.vertxraft.RaftHost#bootstrap(List)}. */
  Future<Boolean> bootstrap(List<String> without) {
    return bootstrap(without, () -> true);
  }

  private Future<Boolean> bootstrap(List<String> without, BooleanSupplier isWanted) {
    if (parts.roster().cluster() != 0) {
      return Future.succeededFuture(false);
    }
    without.forEach(calls::node);
    FirstCall call = new FirstCall();
    return calls
        .repeat(
            () -> {
              if (!isWanted.getAsBoolean()) {
                return Future.failedFuture(request.withdrawn());
              }
              if (isListening() || !building.isComplete()) {
                return Future.succeededFuture();
              }
              Future<Boolean> attempt =
                  survey(without).compose(found -> call.bootstrap(found, without));
              building = attempt;
              return attempt;
            })
        .compose(
            isCreated -> isCreated ? awaitCompletion().map(true) : Future.succeededFuture(false));
  }

  /** The progress of a call that may have to wait for a new cluster. A null result repeats it. */
  private final class FirstCall {
    private final long since = parts.scheduler().nanoTime();

    /** When this call last waited for a node or for a bootstrap, or proposed a registry. */
    private long waitedAt = since;

    private boolean hasProposed;

    private boolean isOverdue() {
      return parts.scheduler().nanoTime() - since >= START_TIMEOUTS * parts.electionTimeoutNanos();
    }

    Boolean awaitRegistry(Survey found) {
      long now = parts.scheduler().nanoTime();
      if (parts.roster().exists() || found.showsEarlierRelease()) {
        return parts.roster().exists();
      }
      if (calls.hasWaitedForNode(since)) {
        requireNoClaimant();
      }
      boolean isNodeLate = !hasCluster(found) && !found.silent().isEmpty() && !isOverdue();
      if (isNodeLate || needsBootstrap(found)) {
        waitedAt = now;
        return null;
      }
      if (calls.hasWaitedForNode(since)) {
        found.requireAll();
        requireRestore(found);
      }
      if (now - waitedAt >= LISTEN_NANOS + calls.patienceNanos()) {
        throw LifecycleErrors.rebuilding();
      }
      askForCheck();
      return null;
    }

    Future<Boolean> bootstrap(Survey found, List<String> without) {
      if (parts.roster().cluster() != 0) {
        return Future.succeededFuture(hasProposed);
      }
      if (!found.plain().isEmpty() && !found.any(SurveyAnswer::isEarlier)) {
        found.requireAll();
      }
      if (parts.cluster().isRestored() || found.showsData()) {
        return Future.succeededFuture(false);
      }
      if (isOverdue() && parts.roster().exists()) {
        return unfinished(LifecycleErrors.rebuilding());
      }
      if (calls.hasWaitedForNode(since)) {
        requireNoClaimant();
      }
      if (isOverdue()) {
        found.requireAll();
      }
      // A proposal may be that of a concurrent call, which a new one would abort.
      if (!found.silent().isEmpty()
          || (parts.roster().exists() && !calls.hasWaitedForNode(waitedAt))) {
        return Future.succeededFuture();
      }
      hasProposed = true;
      waitedAt = parts.scheduler().nanoTime();
      // Unlike lost nodes, those that are left out need no decommission.
      List<String> absent =
          without.stream().filter(id -> !found.answers().containsKey(id)).toList();
      return build(absent, propose(found, List.of(), absent)).map(true).otherwiseEmpty();
    }
  }

  /**
   * A node that knows no other waits for a call, because it may have lost its disk and not have
   * been contacted yet.
   */
  void tick() {
    if (needsRequest() && calls.hasWaitedForNode(startedAt)) {
      sharedSurvey().onSuccess(this::reportWait);
    }
    boolean isDue =
        parts.roster().exists() ? registry.isInDoubt() : hasCompany() && !awaitsFinalization();
    if (isDue || (awaitsFinalization() && finalizesItself())) {
      askForCheck();
    }
  }

  private boolean hasCompany() {
    return !parts.liveness().peers().isEmpty()
        || (parts.unknown().hasEmptyCaller() && !isListening());
  }

  private void reportWait(Survey found) {
    isUnrequested = needsBootstrap(found);
    registry.obstacle(isUnrequested ? request.advice() : found.missingRestore());
  }

  /** Returns how to create the cluster if this host waits for that request, or null. */
  String bootstrapAdvice() {
    // A node that knows no other needs no survey to tell.
    boolean waits = needsRequest() && (isUnrequested || parts.liveness().peers().isEmpty());
    return waits && parts.unknown().obstacle() == null
        ? parts.unknown().explain(request.advice())
        : null;
  }

  /** Returns whether this host has no trace of a cluster, and does not request one by itself. */
  private boolean needsRequest() {
    return isNever()
        && !parts.roster().exists()
        && !parts.cluster().isRestored()
        && !awaitsFinalization();
  }

  private boolean finalizesItself() {
    return parts.options().getGroupDefaults().isAutoFinalizeUpgrade();
  }

  /** Only one node builds the registry, because concurrent attempts abort each other. */
  private void askForCheck() {
    if (parts.liveness().peers().stream().allMatch(PeerHost::isUp)) {
      parts
          .calls()
          .tell(parts.nodes().all().iterator().next().getNodeId(), HostProtocol.CHECK, null);
    }
  }

  /** Starts to build the registry if that is due. */
  public Future<Void> check() {
    if (building.isComplete()
        && !calls.isClosed()
        && parts.liveness().peers().stream().allMatch(PeerHost::isUp)) {
      building =
          survey(List.of())
              .compose(found -> isDue(found) ? build(found, List.of()) : Future.succeededFuture());
    }
    return Future.succeededFuture();
  }

  private void requireRestore(Survey found) {
    String missing = found.missingRestore();
    registry.obstacle(missing);
    if (missing != null) {
      throw LifecycleErrors.rejected(Rejected.Reason.NODE_UNAVAILABLE, missing);
    }
  }

  private boolean isDue(Survey found) {
    found.requireAll();
    if (needsBootstrap(found)) {
      reportWait(found);
      return false;
    }
    if (!parts.roster().exists()) {
      requireRestore(found);
      return !found.showsEarlierRelease() || finalizesItself();
    }
    long now = parts.scheduler().nanoTime();
    long timeout = parts.electionTimeoutNanos();
    if (found.any(SurveyAnswer::leads)
        || suspect != parts.roster().registry()
        || now - suspectUntil > 3 * timeout) {
      suspect = parts.roster().registry();
      suspectSince = now;
    }
    suspectUntil = now;
    return now - suspectSince
        >= (found.mayHaveQuorum() && parts.roster().version() >= Roster.ACCEPTED
                ? LEADERLESS_TIMEOUTS
                : 2)
            * timeout;
  }

  /** See {@link io.vertxraft.RaftHost#rebuildRegistry}. */
  Future<Void> rebuild(List<String> lost) {
    for (String nodeId : lost) {
      if (!parts.roster().excludes(nodeId)) {
        calls.node(nodeId);
      }
      if (parts.liveness().isUp(nodeId)) {
        throw new IllegalArgumentException(
            format(
                "%s is named as lost, but it is up: name only nodes that will not return", nodeId));
      }
    }
    Future<Void> built =
        building
            .transform(earlier -> registry.removeOtherHistory())
            .compose(removed -> survey(lost))
            .compose(
                found -> {
                  if (needsBootstrap(found)) {
                    throw LifecycleErrors.rejected(
                        Rejected.Reason.MEMBERSHIP_REFUSED, request.advice());
                  }
                  if (!found.any(SurveyAnswer::leads)
                      || lost.stream().anyMatch(parts.roster().awaited()::contains)) {
                    return build(found, lost);
                  }
                  if (lost.stream().allMatch(parts.roster()::excludes)) {
                    return Future.succeededFuture();
                  }
                  // Only the present format decommissions, and a lost voter prevents the switch.
                  return !parts.roster().intent().isReconciled()
                      ? build(found, lost)
                      : Future.failedFuture(
                          LifecycleErrors.rejected(
                              Rejected.Reason.MEMBERSHIP_REFUSED,
                              format(
                                  "the registry has a leader, and needs no rebuild: decommission %s instead",
                                  String.join(", ", lost))));
                });
    building = built;
    return built.compose(done -> awaitCompletion());
  }

  private Future<Void> awaitCompletion() {
    return registry.client().read(Roster.REGISTRY).recover(RegistryFounding::unfinished).mapEmpty();
  }

  private static <T> Future<T> unfinished(Throwable cause) {
    return Future.failedFuture(
        LifecycleErrors.undecided("the new registry is not complete yet", cause));
  }

  /** Exchanges rosters with all nodes. */
  private Future<Survey> survey(List<String> lost) {
    RosterNews news = new RosterNews(parts.roster());
    Survey found = new Survey(new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
    List<Future<?>> asked = new ArrayList<>();
    for (Member node : parts.nodes().all()) {
      String id = node.getNodeId();
      if (parts.endpoint().isOlder(id)) {
        found.plain().add(id);
      } else if (parts.liveness().isUp(id)) {
        asked.add(
            calls
                .whileUp(id, HostProtocol.SURVEY, news)
                .compose(
                    answer ->
                        parts
                            .cluster()
                            .adopt(answer.roster())
                            .map(stored -> found.answers().put(id, answer))));
      }
    }
    return LifecycleCalls.settled(asked).map(done -> withSilent(found, lost));
  }

  private Survey withSilent(Survey found, List<String> lost) {
    Map<String, Member> named = new TreeMap<>();
    parts.roster().nodes().forEach((id, node) -> named.put(id, node.member()));
    parts.nodes().all().forEach(node -> named.put(node.getNodeId(), node));
    for (SurveyAnswer answer : found.answers().values()) {
      answer.nodes().forEach(node -> named.putIfAbsent(node.getNodeId(), node));
    }
    named.forEach(
        (id, node) -> {
          if (!found.answers().containsKey(id)
              && !lost.contains(id)
              && parts.roster().state(id) != Roster.State.LEFT) {
            found.silent().add(id);
            parts.nodes().note(node);
          }
        });
    return found;
  }

  private Future<Void> build(Survey found, List<String> lost) {
    found.requireAll();
    return build(lost, propose(found, lost, List.of()));
  }

  private Future<Void> build(List<String> lost, Roster proposed) {
    List<Member> chosen = RegistryVoters.choose(parts, proposed, List.of());
    GroupCharter charter =
        GroupCharter.of(
            proposed.registry(),
            chosen.isEmpty() ? List.of(calls.node(parts.nodeId())) : chosen,
            new JsonObject());
    LOG.log(
        Logger.Level.INFO,
        () ->
            format(
                "host '%s': building the registry from %s, on %s",
                parts.nodeId(), proposed.awaited(), charter.founderIds()));
    return parts
        .cluster()
        .adopt(proposed)
        .compose(stored -> survey(lost))
        .map(answers -> accepted(proposed, answers))
        .compose(
            accepted ->
                launch
                    .prepare(Roster.REGISTRY, charter, charter.founderIds(), proposed.registry())
                    .compose(bound -> launch.start(Roster.REGISTRY, bound))
                    .compose(started -> parts.cluster().adopt(accepted)))
        .compose(stored -> survey(lost))
        .<Void>mapEmpty()
        .recover(RegistryFounding::unfinished);
  }

  private Roster propose(Survey found, List<String> lost, List<String> omitted) {
    Roster old = parts.roster();
    Map<String, Roster.Node> nodes = new TreeMap<>(old.nodes());
    for (Member node : parts.nodes().all()) {
      String id = node.getNodeId();
      SurveyAnswer answer = found.answers().get(id);
      boolean leaves = lost.contains(id) || (answer != null && answer.isLeaving());
      if (!old.excludes(id) && !omitted.contains(id)) {
        nodes.put(
            id, new Roster.Node(node, leaves ? Roster.State.LEAVING : Roster.State.ACTIVE, 0));
      }
    }
    long identity = 1 + parts.scheduler().random(Long.MAX_VALUE - 1);
    return new Roster(
        old.cluster(),
        old.generation() + 1,
        identity,
        Roster.PROPOSED,
        nodes,
        List.copyOf(found.answers().keySet()),
        0,
        List.of(),
        // A rebalance ends, because the numbers of replicas that it works towards are lost.
        old.intent().recorded(false).with((Rebalance) null));
  }

  /**
   * Requires that all nodes have stored the proposal. The cluster keeps an identity that any of
   * them knows.
   */
  private static Roster accepted(Roster proposed, Survey found) {
    found.requireAll();
    List<Roster> rosters = found.rosters();
    if (!proposed.awaited().containsAll(found.answers().keySet())
        || rosters.stream().anyMatch(roster -> roster.registry() != proposed.registry())) {
      throw LifecycleErrors.rebuilding();
    }
    long cluster =
        rosters.stream()
            .map(Roster::cluster)
            .filter(known -> known != 0)
            .findFirst()
            .orElse(proposed.registry());
    return proposed.with(cluster, Roster.ACCEPTED, proposed.nodes());
  }
}
