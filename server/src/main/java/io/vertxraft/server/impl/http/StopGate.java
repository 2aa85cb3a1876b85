package io.vertxraft.server.impl.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.impl.quorum.QuorumVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/**
 * Delays the stop of a node while its groups need it, for an orchestrator's hook. It stops nothing
 * itself. Confined to the HTTP context.
 *
 * <p>Invariant: a node advertises that it is leaving before it polls the others, and counts on none
 * that advertises the same. Of two nodes that decide at once, at least one therefore sees the
 * other. Only availability depends on this.
 */
final class StopGate {
  private static final long ROUND_MS = 1_000;

  /** After so many rounds without a leader, a group counts as lost instead of electing. */
  private static final int LEADERLESS_ROUNDS = 8;

  /** If no stop follows the hook, the peers may count on this node again after so many rounds. */
  private static final int LEAVING_ROUNDS = 15;

  /** How much a group needs this node, in rising order. */
  private enum Need {
    NONE,
    IF_ELECTED,
    YES
  }

  private final Function<StopSurvey, Future<StopSurvey>> survey;
  private final Consumer<StopIntent> advertise;
  private final LongFunction<Future<?>> delay;
  private final RandomGenerator random;
  private final List<Promise<Boolean>> waiters = new ArrayList<>();

  private boolean isRunning;
  private StopSurvey previous;
  private int leaderlessRounds;
  private int leavingRounds;

  /**
   * Creates a gate.
   *
   * @param survey takes the previous survey or null, and completes on this context
   * @param advertise publishes an intent
   * @param delay completes after so many milliseconds
   */
  StopGate(
      Function<StopSurvey, Future<StopSurvey>> survey,
      Consumer<StopIntent> advertise,
      LongFunction<Future<?>> delay,
      RandomGenerator random) {
    this.survey = survey;
    this.advertise = advertise;
    this.delay = delay;
    this.random = random;
  }

  /**
   * Completes a promise with true once the node may stop. The caller completes it with false when
   * its time is over, and fails it to withdraw.
   */
  void await(Promise<Boolean> waiter) {
    waiters.add(waiter);
    waiter
        .future()
        .onComplete(
            outcome -> {
              waiters.remove(waiter);
              if (outcome.succeeded()) {
                leavingRounds = LEAVING_ROUNDS;
                advertise.accept(StopIntent.LEAVING);
              }
            });
    if (!isRunning) {
      isRunning = true;
      round();
    }
  }

  private void round() {
    if (!waiters.isEmpty()) {
      advertise.accept(StopIntent.LEAVING);
      survey.apply(previous).onComplete(seen -> surveyed(seen.result()));
      return;
    }
    previous = null;
    leaderlessRounds = 0;
    if (leavingRounds > 0) {
      leavingRounds--;
      pause();
    } else {
      isRunning = false;
      advertise.accept(StopIntent.NONE);
    }
  }

  /** The pauses differ, so that two nodes do not keep yielding to each other. */
  private void pause() {
    delay.apply(ROUND_MS + random.nextLong(ROUND_MS / 2)).onSuccess(over -> round());
  }

  /** Takes null if this node could not take a survey, which says as little as no leader does. */
  private void surveyed(StopSurvey seen) {
    previous = seen;
    Need need = seen == null ? Need.IF_ELECTED : need(seen);
    leaderlessRounds = need == Need.IF_ELECTED ? leaderlessRounds + 1 : 0;
    if (need == Need.NONE || leaderlessRounds > LEADERLESS_ROUNDS) {
      List.copyOf(waiters).forEach(waiter -> waiter.tryComplete(true));
    } else if (leavingRounds == 0) {
      advertise.accept(StopIntent.WAITING);
    }
    pause();
  }

  private static Need need(StopSurvey seen) {
    boolean allStop = !seen.peers().isEmpty() && !seen.peers().containsValue(StopIntent.NONE);
    return allStop
        ? Need.NONE
        : seen.groups().stream()
            .map(group -> need(group, seen))
            .max(Need::compareTo)
            .orElse(Need.NONE);
  }

  private static Need need(QuorumSummary group, StopSurvey seen) {
    if (group.leader() == null || group.state() == QuorumVerdict.State.QUORUM_LOST) {
      return Need.IF_ELECTED;
    }
    List<String> stopped = new ArrayList<>(List.of(seen.nodeId()));
    boolean mayImprove = group.isChanging();
    for (MemberVerdict member : group.members()) {
      if (!member.nodeId().equals(seen.nodeId())) {
        // The leader's last contact with a node that has just stopped still looks recent.
        StopIntent intent = seen.peers().get(member.nodeId());
        boolean isGone =
            intent == null
                || intent == StopIntent.LEAVING
                || isPartitioned(member.nodeId(), group, seen);
        if (isGone) {
          stopped.add(member.nodeId());
        }
        mayImprove |= member.voter() ? isGone || !member.counts() : group.isDemoted(member);
      }
    }
    // With all its voters in sync, a group that is too small never becomes safer.
    return mayImprove && group.without(stopped).safety() != QuorumVerdict.Safety.SAFE
        ? Need.YES
        : Need.NONE;
  }

  /**
   * Two followers that have just got new addresses may reach only the leader, until DNS has them.
   * Both are in sync, but they could not elect one of themselves.
   */
  private static boolean isPartitioned(String nodeId, QuorumSummary group, StopSurvey seen) {
    return seen.unreachable().getOrDefault(nodeId, List.of()).stream()
        .anyMatch(
            other -> seen.peers().containsKey(other) && group.voters().voters().contains(other));
  }
}
