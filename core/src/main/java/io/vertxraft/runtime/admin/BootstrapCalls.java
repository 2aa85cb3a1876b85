package io.vertxraft.runtime.admin;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.consensus.BootstrapGuard.Permit;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Executes {@link io.vertxraft.RaftNode#bootstrap}: polls all initial members in rounds, and sends
 * them a {@link Permit} until the group exists. Confined to the node's context.
 *
 * <p>Invariant: a permit is issued only after two consecutive rounds in which every initial member
 * has answered as unused, from the same directory. One round would not do: after two members have
 * answered, one of them could commit entries with the third, which then loses its disk and answers
 * as unused too.
 */
public final class BootstrapCalls {
  /** The name of the poll among the {@link AdminRequests}. */
  static final String CALL = "bootstrap";

  /** How many election timeouts a call waits, because members may still be starting. */
  private static final int PATIENCE_TIMEOUTS = 30;

  private static final String START_ALL =
      ": start all initial members, with the same members, clusterId and groupId";

  private static final String MEMBERS = "members";
  private static final String DIRECTORIES = "directories";
  private static final String INCARNATION = "incarnation";
  private static final String TERM = "term";

  /** The field of an answer that says why the member cannot take part at the moment. */
  private static final String OBSTACLE = "obstacle";

  private final MemberContext parts;
  private final RaftCore core;

  /** The call in progress, which concurrent callers share; or null. */
  private Promise<Boolean> call;

  private Future<Void> started = Future.succeededFuture();

  /** Whether a caller of the call in progress still wants the group. */
  private BooleanSupplier isWanted;

  private long startedAt;
  private RaftScheduler.Timer timer;

  /** The directories of the previous round; empty unless all members were unused in it. */
  private Map<String, Long> previous = Map.of();

  /** The newest permit of the call in progress, or null. */
  private Permit permit;

  BootstrapCalls(MemberContext parts) {
    this.parts = parts;
    this.core = parts.core();
  }

  /** Serves the request of the bootstrap file or option, if there is one now or later. */
  void start() {
    if (!parts.shared().isHosted()) {
      Future<Void> first =
          parts
              .bootstrap()
              .start(
                  parts.options().getBootstrap(),
                  () -> exists(parts) || core.bootstrap().knowsOfGroup(),
                  this::runIfAllAreUp);
      started = initialMembers(parts).size() == 1 ? first : started;
    }
  }

  /** Completes when a sole initial member has served its request, so that it leads once started. */
  public Future<Void> started() {
    return started;
  }

  /** A poll that is sent before the members are connected would be lost, and delay the call. */
  private Future<Boolean> runIfAllAreUp() {
    List<String> silent =
        initialMembers(parts).stream()
            .filter(id -> !id.equals(core.nodeId()) && !core.handshake().hasAnswered(id))
            .toList();
    return silent.isEmpty() || core.handshake().incarnation() == 0
        ? run(parts.bootstrap()::isPending)
        : Future.failedFuture(
            new Rejected(
                Rejected.Reason.NODE_UNAVAILABLE,
                "there is no answer from " + String.join(", ", silent) + START_ALL,
                null));
  }

  /** Starts a call, or joins the one in progress. */
  public Future<Boolean> run() {
    return run(() -> true);
  }

  private Future<Boolean> run(BooleanSupplier isRequested) {
    if (exists(parts)) {
      return Future.succeededFuture(false);
    }
    if (!initialMembers(parts).contains(core.nodeId())) {
      return Future.failedFuture(
          refused(
              format(
                  "%s is not one of the initial members %s: bootstrap the group through one of them",
                  core.nodeId(), initialMembers(parts))));
    }
    if (parts.options().getMembers().stream().allMatch(member -> member.getPriority() == 0)) {
      return Future.failedFuture(
          refused("every member has priority 0, so none can lead: give one a higher priority"));
    }
    if (call != null) {
      BooleanSupplier earlier = isWanted;
      isWanted = () -> earlier.getAsBoolean() || isRequested.getAsBoolean();
      return call.future();
    }
    isWanted = isRequested;
    call = Promise.promise();
    Future<Boolean> outcome = call.future();
    startedAt = parts.scheduler().nanoTime();
    previous = Map.of();
    permit = null;
    poll();
    return outcome;
  }

  /** Ends the call in progress, because the member stops. */
  void stop(RaftException cause) {
    parts.bootstrap().stop();
    if (call != null) {
      fail(cause, Unknown.Reason.NODE_STOPPED);
    }
  }

  /** A host creates its groups itself, and a restored group needs no permit. */
  private static boolean exists(MemberContext parts) {
    return parts.shared().isHosted()
        || (parts.core().log().lastIndex() > 0 && parts.core().isFounded());
  }

  private static List<String> initialMembers(MemberContext parts) {
    return parts.options().getMembers().stream().map(Member::getNodeId).sorted().toList();
  }

  /** Returns the ids and roles, on which all initial members must agree. */
  private static String describeMembers(MemberContext parts) {
    return parts.options().getMembers().stream()
        .map(member -> member.getNodeId() + (member.isWitness() ? OptionText.WITNESS : ""))
        .sorted()
        .toList()
        .toString();
  }

  private void poll() {
    if (exists(parts)) {
      end().complete(permit != null);
      return;
    }
    if (!isWanted.getAsBoolean()) {
      fail(parts.bootstrap().withdrawn(), Unknown.Reason.DEADLINE);
      return;
    }
    List<String> members = initialMembers(parts);
    JsonObject request = JsonObject.of(AdminRequests.CALL, CALL, MEMBERS, describeMembers(parts));
    if (permit != null) {
      request.put(DIRECTORIES, JsonLists.object(permit.directories())).put(TERM, permit.term());
    }
    Map<String, Future<JsonObject>> answers = new TreeMap<>();
    for (String id : members) {
      answers.put(
          id,
          id.equals(core.nodeId())
              ? answer(parts, request)
              : AdminRequests.send(parts, id, request));
    }
    Promise<Boolean> polling = call;
    Future.join(List.copyOf(answers.values()))
        .onComplete(
            done -> {
              if (polling.equals(call)) {
                evaluate(answers);
              }
            });
  }

  private void evaluate(Map<String, Future<JsonObject>> answers) {
    if (exists(parts)) {
      end().complete(permit != null);
      return;
    }
    Map<String, Long> directories = new TreeMap<>();
    long term = 0;
    String obstacle = null;
    for (Map.Entry<String, Future<JsonObject>> each : answers.entrySet()) {
      Future<JsonObject> answer = each.getValue();
      if (answer.cause() instanceof Rejected rejected
          && rejected.reason() == Rejected.Reason.MEMBERSHIP_REFUSED) {
        fail(rejected, Unknown.Reason.FORWARD_LOST);
        return;
      }
      String trouble =
          answer.succeeded()
              ? answer.result().getString(OBSTACLE)
              : answer.cause().getMessage() + START_ALL;
      if (trouble == null) {
        directories.put(each.getKey(), answer.result().getLong(INCARNATION));
        term = Math.max(term, answer.result().getLong(TERM));
      } else if (obstacle == null || each.getKey().equals(core.nodeId())) {
        obstacle = trouble;
      }
    }
    boolean isPermitted = permit != null && permit.directories().equals(directories);
    if (obstacle == null && directories.equals(previous)) {
      permit = new Permit(directories, term);
    }
    previous = obstacle == null ? directories : Map.of();
    if (obstacle == null && !isPermitted) {
      poll();
    } else {
      pollAgain(obstacle);
    }
  }

  private void pollAgain(String obstacle) {
    long patienceMs = PATIENCE_TIMEOUTS * parts.options().getElectionTimeoutMs();
    if (parts.scheduler().nanoTime() - startedAt < TimeUnit.MILLISECONDS.toNanos(patienceMs)) {
      long pause = TimeUnit.MILLISECONDS.toNanos(parts.options().getHeartbeatIntervalMs());
      timer = parts.scheduler().schedule(pause, this::poll);
      return;
    }
    String why =
        obstacle == null
            ? "no leader was elected: check that the members reach each other, and that one may lead"
            : obstacle;
    fail(
        new Rejected(
            Rejected.Reason.NODE_UNAVAILABLE,
            format("the group was not bootstrapped within %d ms: %s", patienceMs, why),
            null),
        Unknown.Reason.DEADLINE);
  }

  /** A rejection promises that nothing was created, which is not known once there is a permit. */
  private void fail(RaftException cause, Unknown.Reason ifPermitted) {
    end()
        .fail(
            permit == null
                ? cause
                : new Unknown(
                    ifPermitted,
                    cause.getMessage() + "; the group may still be created, so repeat the call",
                    null));
  }

  private Promise<Boolean> end() {
    if (timer != null) {
      timer.cancel();
    }
    Promise<Boolean> ended = call;
    call = null;
    return ended;
  }

  /** Returns whether an administrative request is one that a call sends. */
  public static boolean isPoll(JsonObject request) {
    return CALL.equals(request.getString(AdminRequests.CALL));
  }

  /** Answers a poll, and accepts its permit if it has one. */
  public static Future<JsonObject> answer(MemberContext parts, JsonObject request) {
    RaftCore core = parts.core();
    if (parts.shared().isHosted() || !core.bootstrap().isUnused()) {
      return Future.succeededFuture(JsonObject.of(OBSTACLE, whyUsed(parts)));
    }
    String members = describeMembers(parts);
    if (!members.equals(request.getString(MEMBERS))) {
      return Future.failedFuture(
          refused(
              format(
                  "the initial members are %s on %s, but %s on the caller: give all nodes the same list",
                  members, core.nodeId(), request.getString(MEMBERS))));
    }
    long incarnation = core.handshake().incarnation();
    JsonObject named = request.getJsonObject(DIRECTORIES);
    if (named != null) {
      Permit granted = new Permit(JsonLists.longs(named), request.getLong(TERM));
      parts.host().step(raft -> raft.bootstrap().permit(granted, parts.scheduler().nanoTime()));
    }
    return Future.succeededFuture(JsonObject.of(INCARNATION, incarnation, TERM, core.term()));
  }

  private static String whyUsed(MemberContext parts) {
    return format(
        "%s %s: start the members that have data. To create a new group instead, stop all initial members and move their directories away",
        parts.core().nodeId(),
        parts.core().handshake().isNew()
            ? "is empty, but has learned that its group exists"
            : "holds entries of a group");
  }

  private static Rejected refused(String message) {
    return new Rejected(Rejected.Reason.MEMBERSHIP_REFUSED, message, null);
  }
}
