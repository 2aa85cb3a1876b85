package io.vertxraft.runtime.divergence;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.NodeState;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaChecksum;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.PeerCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Collects the members' statuses, which hold their checksums. Confined to the node's context. */
final class MemberReports {
  /** Members that answer but lag are waited for this many election timeouts. */
  private static final int PATIENCE_TIMEOUTS = 10;

  private final MemberContext parts;
  private final PeerCalls peerCalls;
  private final Supplier<RaftStatus> own;

  private boolean stopped;

  /**
   * Creates the collector of one member.
   *
   * @param own describes this member's checksums
   */
  MemberReports(MemberContext parts, Supplier<RaftStatus> own) {
    this.parts = parts;
    this.peerCalls = parts.peers();
    this.own = own;
  }

  /** Ends each collection after its current pause. */
  void stop() {
    stopped = true;
  }

  /** Asks another member for its status once. */
  Future<RaftStatus> of(String peer) {
    return peerCalls.decodedStatus(peer, parts.options().getElectionTimeoutMs());
  }

  private Future<RaftStatus> checksumsOf(String peer) {
    return peerCalls
        .checksums(peer, parts.options().getElectionTimeoutMs())
        .map(reply -> ChecksumReport.decode(reply.json()));
  }

  /**
   * Asks all members, again while one may yet reach the check at {@code index}.
   *
   * @param enough ends the wait for lagging members early
   * @return the latest {@link ChecksumReport} of each member that has answered; never fails
   */
  Future<Map<String, RaftStatus>> collect(long index, Predicate<Map<String, RaftStatus>> enough) {
    Rounds rounds = new Rounds(index, enough);
    rounds.askLater();
    return rounds.result.future();
  }

  /** Returns the comparison of the checksums that some statuses hold for an index. */
  Comparison compare(Map<String, RaftStatus> statuses, long index) {
    Map<String, ReplicaChecksum> checksums = new TreeMap<>();
    Set<String> diverged = new TreeSet<>();
    statuses.forEach(
        (id, status) -> {
          status.getChecksums().stream()
              .filter(taken -> taken.getIndex() == index)
              .forEach(taken -> checksums.put(id, taken));
          if (status.getReplicaVerdict() == ReplicaVerdict.DIVERGED) {
            diverged.add(id);
          }
        });
    return new Comparison(checksums, diverged, dataMembers());
  }

  /** Returns the configuration without its witnesses, which have nothing to compare. */
  Configuration dataMembers() {
    Configuration all = parts.core().configuration();
    return Configuration.joint(
        withData(all.voters()), withData(all.outgoing()), withData(all.learners()));
  }

  private Set<String> withData(Set<String> ids) {
    return ids.stream()
        .filter(id -> !parts.core().witnesses().contains(id))
        .collect(Collectors.toSet());
  }

  /** The rounds of requests for one check. */
  private final class Rounds {
    private final long index;
    private final Predicate<Map<String, RaftStatus>> enough;
    private final Map<String, RaftStatus> statuses = new TreeMap<>();
    private final Promise<Map<String, RaftStatus>> result = Promise.promise();
    private final long deadline;

    /** Followers learn of the commit with the next heartbeat at the latest. */
    private long pauseMs = parts.options().getHeartbeatIntervalMs();

    Rounds(long index, Predicate<Map<String, RaftStatus>> enough) {
      this.index = index;
      this.enough = enough;
      this.deadline =
          parts.scheduler().nanoTime()
              + TimeUnit.MILLISECONDS.toNanos(
                  PATIENCE_TIMEOUTS * parts.options().getElectionTimeoutMs());
    }

    void askLater() {
      parts.scheduler().schedule(TimeUnit.MILLISECONDS.toNanos(pauseMs), this::ask);
      pauseMs = Math.min(2 * pauseMs, parts.options().getElectionTimeoutMs());
    }

    private void ask() {
      List<Future<RaftStatus>> answers = new ArrayList<>();
      for (String id : dataMembers().members()) {
        boolean isDue = !statuses.containsKey(id) || lags(statuses.get(id));
        if (isDue && !stopped && !id.equals(parts.core().nodeId())) {
          answers.add(checksumsOf(id).onSuccess(status -> statuses.put(id, status)));
        }
      }
      Future.join(answers).onComplete(done -> asked());
    }

    private void asked() {
      statuses.put(parts.core().nodeId(), own.get());
      if (stopped
          || parts.scheduler().nanoTime() - deadline >= 0
          || statuses.values().stream().noneMatch(this::lags)
          || enough.test(statuses)) {
        result.complete(statuses);
      } else {
        askLater();
      }
    }

    private boolean lags(RaftStatus status) {
      return status.getState() == NodeState.RUNNING
          && status.getChecksums().stream().noneMatch(taken -> taken.getIndex() >= index);
    }
  }
}
