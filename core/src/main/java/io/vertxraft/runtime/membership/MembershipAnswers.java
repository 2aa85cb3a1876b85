package io.vertxraft.runtime.membership;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.Membership;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.MembershipRequest;
import io.vertxraft.consensus.Progress;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Seat;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves membership requests on the leader. Confined to the node's context. */
final class MembershipAnswers {
  private static final Set<MembershipRequest.Verdict> ACCEPTED =
      Set.of(MembershipRequest.Verdict.BEGUN, MembershipRequest.Verdict.DONE);

  private final MemberContext parts;
  private final RaftOptions options;
  private final RaftCore core;
  private final Supplier<List<String>> waiting;
  private final BooleanSupplier reachesOthers;

  /**
   * Creates the handler for one run of the member.
   *
   * @param waiting supplies the non-members that have recently sent messages
   * @param reachesOthers whether the transport can reach members that are added later
   */
  MembershipAnswers(
      MemberContext parts, Supplier<List<String>> waiting, BooleanSupplier reachesOthers) {
    this.reachesOthers = reachesOthers;
    this.parts = parts;
    this.options = parts.options();
    this.core = parts.core();
    this.waiting = waiting;
  }

  /** Starts a change and returns the verdict, or null if this member is not the leader. */
  JsonObject begin(MembershipChange change) {
    if (core.isLeader()
        && core.log().memberships().inForce().isKnown()
        && !reachesOthers.getAsBoolean()) {
      return refusal(
          format(
              "the transport of %s can reach only the members that it was started with: use one that supports membership changes",
              core.nodeId()));
    }
    if (parts.shared().isHosted() && hasWitness(change)) {
      return refusal(
          format(
              "%s is a host of many groups, and hosts support no witnesses: add a data member",
              core.nodeId()));
    }
    if (parts.shared().isHosted() && !change.getMoved().isEmpty()) {
      Member moved = change.getMoved().get(0);
      return refusal(
          format(
              "group '%s' runs on hosts, whose groups share their addresses: run `raftctl nodes move %s %s`",
              options.getGroupId(),
              moved.getNodeId(),
              MembershipEntry.Member.address(moved.getHost(), moved.getPort())));
    }
    if (!change.isDryRun()) {
      change.getVoters().forEach(this::named);
      change.getLearners().forEach(this::named);
    }
    MembershipEntry before = core.log().memberships().inForce();
    AtomicReference<MembershipRequest.Answer> answer = new AtomicReference<>();
    long now = parts.scheduler().nanoTime();
    MembershipRequest request = request(change);
    parts
        .host()
        .step(raft -> answer.set(raft.leadership().changeMembers(request, change.isDryRun(), now)));
    if (answer.get() == null) {
      return null;
    }
    MembershipRequest.Answer given = answer.get();
    if (!change.isDryRun() && ACCEPTED.contains(given.verdict())) {
      change.getMoved().forEach(parts.addresses()::named);
    }
    MembershipReport report =
        MembershipReports.of(
            before, given.next(), given.version(), answering().and(this::hasDiskSpace));
    return json(given).put("report", report.toJson());
  }

  private static boolean hasWitness(MembershipChange change) {
    return Stream.concat(change.getVoters().stream(), change.getLearners().stream())
        .anyMatch(Member::isWitness);
  }

  private static JsonObject refusal(String why) {
    return JsonObject.of("verdict", MembershipRequest.Verdict.REFUSED.name(), "why", why);
  }

  /**
   * Cancels the pending change and returns the verdict, or null if this member is not the leader.
   */
  JsonObject cancel() {
    AtomicReference<MembershipRequest.Answer> answer = new AtomicReference<>();
    long now = parts.scheduler().nanoTime();
    parts.host().step(raft -> answer.set(raft.leadership().cancelChange(now)));
    return answer.get() == null ? null : json(answer.get());
  }

  private static JsonObject json(MembershipRequest.Answer answer) {
    return new JsonObject()
        .put("verdict", answer.verdict().name())
        .put("version", answer.version())
        .put("why", answer.why());
  }

  private static MembershipRequest request(MembershipChange change) {
    List<MembershipRequest.Member> members = new ArrayList<>();
    change.getVoters().forEach(member -> members.add(member(member, true)));
    change.getLearners().forEach(member -> members.add(member(member, false)));
    return new MembershipRequest(
        change.getRequestId(),
        change.getExpectedVersion(),
        change.getSilenceLimitMs(),
        change.isComplete(),
        members,
        Set.copyOf(change.getRemoved()),
        change.getMoved().stream()
            .map(to -> new MembershipRequest.Move(to.getNodeId(), to.getHost(), to.getPort()))
            .toList());
  }

  /** A change repeats the recorded address of a present member, which does not confirm it. */
  private void named(Member member) {
    parts.shared().supervision().named(member);
    if (!core.configuration().isMember(member.getNodeId())) {
      parts.addresses().named(member);
    }
  }

  private static MembershipRequest.Member member(Member member, boolean votes) {
    return new MembershipRequest.Member(
        member.getNodeId(),
        member.getHost(),
        member.getPort(),
        member.getPriority(),
        votes,
        member.isWitness());
  }

  /** A member with a full disk responds, but does not count towards a quorum. */
  private boolean hasDiskSpace(String id) {
    return core.followers().stream().noneMatch(f -> f.nodeId().equals(id) && f.isDiskFull());
  }

  private Predicate<String> answering() {
    long now = parts.scheduler().nanoTime();
    long timeout = TimeUnit.MILLISECONDS.toNanos(options.getElectionTimeoutMs());
    List<String> ids = new ArrayList<>(List.of(core.nodeId()));
    for (Progress follower : core.followers()) {
      if (follower.contacted() && now - follower.lastSeen() < timeout) {
        ids.add(follower.nodeId());
      }
    }
    return ids::contains;
  }

  /** Returns the membership as known to this member. */
  Membership describe() {
    MembershipEntry newest = core.log().memberships().inForce();
    MembershipEntry committed = core.log().memberships().at(core.commitIndex());
    if (!newest.isKnown()) {
      List<Member> members = options.getMembers();
      return new Membership().setVoters(members).setNextVoters(members).setWaiting(waiting.get());
    }
    MembershipEntry now = committed.isKnown() ? committed : newest;
    Predicate<String> answers = answering();
    return new Membership()
        .setVersion(newest.change().version())
        .setVoters(having(now, member -> member.seat() == Seat.VOTER))
        .setLearners(having(now, member -> member.seat() == Seat.LEARNER && !member.outgoing()))
        .setChanging(newest.isChanging())
        .setNextVoters(having(newest, member -> member.wish() == Seat.VOTER))
        .setNextLearners(having(newest, member -> member.wish() == Seat.LEARNER))
        .setWaitsFor(newest.isChanging() ? core.leadership().membersWaitFor() : null)
        .setAnswering(
            core.isLeader()
                ? newest.members().stream().map(MembershipEntry.Member::id).filter(answers).toList()
                : List.of())
        .setWaiting(waiting.get())
        .setLastChange(lastChange(newest.ended()));
  }

  private List<Member> having(MembershipEntry entry, Predicate<MembershipEntry.Member> test) {
    return CurrentMembers.members(options, entry.members().stream().filter(test).toList());
  }

  static String lastChange(MembershipEntry.Ended ended) {
    return ended.requestId() == 0
        ? null
        : switch (ended.outcome()) {
          case DONE -> format("change %d is done", ended.version());
          case CANCELLED -> format("change %d was cancelled", ended.version());
          case GIVEN_UP -> format("change %d was aborted: %s", ended.version(), ended.cause());
        };
  }

  /** Serves an encoded request; returns null if this member is not the leader. */
  Buffer answer(JsonObject question) {
    JsonObject answer =
        switch (question.getString(MembershipRequests.ASK)) {
          case MembershipRequests.CHANGE, MembershipRequests.MOVE ->
              begin(new MembershipChange(question.getJsonObject(MembershipRequests.CHANGE)));
          case MembershipRequests.CANCEL -> cancel();
          default -> core.isLeader() ? describe().toJson() : null;
        };
    return answer == null ? null : answer.toBuffer();
  }
}
