package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Seat;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Submits membership changes and checks I18: the outcome that the caller gets agrees with the
 * committed configurations, and no call begins its change twice.
 */
final class ChangeRequests {
  /**
   * A change and its outcome.
   *
   * @param life the life of the node that was asked
   */
  private record Request(
      SimNode node, int life, MembershipChange change, Future<MembershipReport> outcome) {}

  private final SimCluster cluster;
  private final MembershipHistory history;
  private final List<Request> requests = new ArrayList<>();

  ChangeRequests(SimCluster cluster, MembershipHistory history) {
    this.cluster = cluster;
    this.history = history;
  }

  /** Asks a node that is up for a change. */
  Future<MembershipReport> submit(SimNode node, MembershipChange change) {
    // A force-recovered group remembers the last request to the former one.
    change.setRequestId(
        Long.MAX_VALUE - 1 - requests.size() - 1_000 * cluster.ledger().startIndex());
    Future<MembershipReport> outcome = node.runtime().changeMembership(change);
    requests.add(new Request(node, node.life(), change, outcome));
    return outcome;
  }

  /** Returns a description of a request that a running node has not answered, or null. */
  String unanswered() {
    return requests.stream()
        .filter(request -> !request.outcome().isComplete())
        .filter(request -> request.node().life() == request.life() && !request.node().hasFailed())
        .map(request -> format("%s has not answered %s", request.node().nodeId(), request.change()))
        .findFirst()
        .orElse(null);
  }

  /** Returns the message of the last request that failed. */
  String lastFailure() {
    return requests.stream()
        .filter(request -> request.outcome().failed())
        .map(request -> request.outcome().cause().getMessage())
        .reduce("none", (earlier, later) -> later);
  }

  /**
   * Checks all outcomes so far.
   *
   * @throws io.vertxraft.testkit.impl.oracle.Violation I18 if one is false
   */
  void check() {
    for (Request request : requests) {
      checkBegunOnce(request.change());
      Future<MembershipReport> outcome = request.outcome();
      String contradiction = null;
      if (outcome.succeeded()) {
        contradiction = againstSuccess(request.change());
      } else if (outcome.cause() instanceof Rejected) {
        contradiction = againstRejection(request.change());
      }
      if (contradiction != null) {
        throw cluster.violation(
            "I18",
            format(
                "%s reported %s for %s, but %s",
                request.node().nodeId(),
                outcome.succeeded() ? "success" : "'" + outcome.cause().getMessage() + "'",
                request.change(),
                contradiction));
      }
    }
  }

  private void checkBegunOnce(MembershipChange change) {
    List<Long> versions =
        history.committed().stream()
            .map(MembershipEntry::change)
            .filter(begun -> begun.requestId() == change.getRequestId())
            .map(MembershipEntry.Change::version)
            .distinct()
            .toList();
    if (versions.size() > 1) {
      throw cluster.violation("I18", format("%s began as versions %s", change, versions));
    }
  }

  private String againstSuccess(MembershipChange change) {
    List<MembershipEntry> own = entriesOf(change);
    if (own.isEmpty()) {
      // The members were as requested already, in the view of a leader that may have been stale.
      boolean wasSo = history.committed().stream().anyMatch(entry -> fulfils(entry, change));
      return wasSo || history.committed().isEmpty()
          ? null
          : "the membership never matched the request";
    }
    for (String id : change.getRemoved()) {
      if (!exists(id)) {
        return id + " was never a member";
      }
    }
    for (Member member :
        Stream.concat(change.getVoters().stream(), change.getLearners().stream()).toList()) {
      if (!exists(member.getNodeId())) {
        return member.getNodeId() + " never started";
      }
    }
    return own.stream().anyMatch(entry -> fulfils(entry, change))
        ? null
        : "the change did not complete";
  }

  private String againstRejection(MembershipChange change) {
    List<MembershipEntry> own = entriesOf(change);
    if (own.isEmpty()) {
      return null;
    }
    MembershipEntry last = own.get(own.size() - 1);
    if (last.ended().requestId() == change.getRequestId()
        && last.ended().outcome() == MembershipEntry.Outcome.DONE) {
      return "the change was carried out";
    }
    List<MembershipEntry> all = history.committed();
    Set<String> before = all.get(all.indexOf(own.get(0)) - 1).configuration().members();
    Set<String> after = last.configuration().members();
    return last.isChanging() || before.equals(after)
        ? null
        : format("the members were %s before it and are %s after it", before, after);
  }

  /** Returns the committed entries from the beginning of a change to its end. */
  private List<MembershipEntry> entriesOf(MembershipChange change) {
    List<MembershipEntry> own = new ArrayList<>();
    for (MembershipEntry entry : history.committed()) {
      boolean ends = entry.ended().requestId() == change.getRequestId();
      if (ends || entry.change().requestId() == change.getRequestId()) {
        own.add(entry);
      }
      if (ends) {
        break;
      }
    }
    return own;
  }

  /** Returns whether the members of an entry are as a change requests. */
  static boolean fulfils(MembershipEntry entry, MembershipChange change) {
    long staying = entry.members().stream().filter(member -> !member.isLeaving()).count();
    return change.getVoters().stream().allMatch(member -> has(entry, member, Seat.VOTER))
        && change.getLearners().stream().allMatch(member -> has(entry, member, Seat.LEARNER))
        && change.getRemoved().stream()
            .map(entry::member)
            .allMatch(member -> member == null || member.isLeaving())
        && (!change.isComplete()
            || staying == change.getVoters().size() + change.getLearners().size());
  }

  /** A voter that is recovering from the loss of its disk is a learner for the time being. */
  private static boolean has(MembershipEntry entry, Member wanted, Seat seat) {
    MembershipEntry.Member member = entry.member(wanted.getNodeId());
    return member != null
        && member.wish() == seat
        && (member.seat() == seat || member.arrival() == MembershipEntry.Arrival.REPLACED);
  }

  private boolean exists(String nodeId) {
    return cluster.nodes().stream().anyMatch(node -> node.nodeId().equals(nodeId));
  }
}
