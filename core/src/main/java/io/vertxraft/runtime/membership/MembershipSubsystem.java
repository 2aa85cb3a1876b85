package io.vertxraft.runtime.membership;

import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.health.MemberMonitor;
import io.vertxraft.runtime.peers.CurrentMembers;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Serves the changes of a group's membership, and follows this member's place in it. */
public final class MembershipSubsystem {
  private final MemberContext parts;
  private final RaftCore core;
  private final MembershipRequests requests;
  private final RemovalWatch removal;
  private final MemberPolls polls;

  /**
   * Creates the subsystem of one run of the member.
   *
   * @param obstacles returns why a node cannot join, or null
   * @param reachesOthers whether the transport can reach members that are added later
   * @param excluded receives the reason when this member has been removed, and null when that ends
   */
  public MembershipSubsystem(
      MemberContext parts,
      MemberMonitor health,
      MemberPolls polls,
      UnaryOperator<String> obstacles,
      BooleanSupplier reachesOthers,
      Consumer<Rejected> excluded) {
    this.parts = parts;
    this.core = parts.core();
    this.polls = polls;
    this.requests = new MembershipRequests(parts, health.contacts()::candidates, reachesOthers);
    this.removal = new RemovalWatch(parts, excluded);
    core.troubles(
        new JoinTroubles(health.contacts(), obstacles, new PeerFailures(health::askStatus)));
  }

  public MembershipRequests requests() {
    return requests;
  }

  public RemovalWatch removal() {
    return removal;
  }

  /** Returns a member with the address for clients and peers, or null if there is none. */
  public Member located(Member listed) {
    return parts.shared().isHosted()
        ? parts.shared().supervision().located(listed)
        : parts.addresses().located(listed);
  }

  /** Starts answering the polls of clients, which also a member whose start fails does. */
  public void prepare() {
    polls.attach(parts, this::located);
  }

  public void start() {
    removal.start();
  }

  public void turnEnded() {
    requests.turnEnded();
    removal.turnEnded();
    polls.turnEnded();
  }

  public void stop() {
    requests.stop();
    removal.stop();
  }

  public void describe(RaftStatus target) {
    target
        .setMembers(CurrentMembers.of(parts.options(), core))
        .setLearners(List.copyOf(core.configuration().learners()))
        .setMembersIndex(core.log().memberships().committedIndex(core.commitIndex()));
  }
}
