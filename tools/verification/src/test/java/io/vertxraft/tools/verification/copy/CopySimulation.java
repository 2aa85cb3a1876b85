package io.vertxraft.tools.verification.copy;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.sim.StorageCallMoment;
import io.vertxraft.testkit.sim.SimRandom;
import io.vertxraft.tools.verification.copy.Sites.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts copies of a group's disks beside the original, under load and while the members stop,
 * pause and are partitioned. Checks I37: a copy with its own addresses never dials the original,
 * and no member exchanges a message with a copy that has a member's id. So the original keeps its
 * writes and takes none of the copy's.
 */
public final class CopySimulation implements AddressedNetwork.Observer {
  /** The id of the invariant. */
  public static final String RULE = "I37";

  private static final String ORIGINAL = "prod";
  private static final String COPY = "copy";

  /** What the options of the copies name. */
  public enum Options {
    /** The addresses of the copy. */
    OWN,
    /** The original's members, and either the copy's own address or that of the original too. */
    ORIGINAL,
    /** First the original's members, and after a restart the copy's. */
    CORRECTED,
    /** The addresses of the copy, but one of the original. The copy then adds a member. */
    ONE_WRONG
  }

  private final Sites sites;
  private final SimRandom random;
  private final List<Node> originals;
  private final List<Node> copies = new ArrayList<>();
  private boolean namesOriginal;

  /** The host of the copy whose id the original does not know, or null. */
  private String stranger;

  private CopySimulation(long seed, Options options) {
    sites = new Sites(seed, this);
    random = sites.loop.random("copies");
    // In a directory of an earlier release, one unchanged address makes the copy dial all
    // originals.
    originals = sites.found(ORIGINAL, random.chance(0.3) && options != Options.ONE_WRONG);
  }

  /** Returns the id and the report of the violated invariant, or an empty list. */
  public static List<String> run(long seed, String options) {
    try {
      Options named = Options.valueOf(options);
      new CopySimulation(seed, named).run(named);
      return List.of();
    } catch (Violation e) {
      return List.of(e.oracleId(), e.getMessage());
    }
  }

  @Override
  public void dialled(String fromHost, String toHost) {
    if (!namesOriginal && fromHost.startsWith(COPY) && toHost.startsWith(ORIGINAL)) {
      sites.loop.fail(RULE, fromHost + " dials " + toHost, null);
    }
  }

  @Override
  public void delivered(String fromHost, String toHost) {
    // The members must reject what a stranger sends, which their writes then show.
    boolean isWithStranger = fromHost.equals(stranger) || toHost.equals(stranger);
    if (fromHost.startsWith(COPY) != toHost.startsWith(COPY) && !isWithStranger) {
      sites.loop.fail(RULE, toHost + " takes a message from " + fromHost, null);
    }
  }

  private void run(Options options) {
    if (random.chance(0.6)) {
      addUnlistedMember();
    }
    if (options == Options.ONE_WRONG) {
      // Its log then stays a prefix of the copy's.
      originals.get(0).machine.kill();
    }
    boolean isWhole = options == Options.ONE_WRONG || random.chance(0.7);
    copyDisks(isWhole, options != Options.ONE_WRONG);
    if (options == Options.ONE_WRONG) {
      nameOneOriginal();
    } else if (options != Options.OWN) {
      nameOriginal(options == Options.ORIGINAL && random.chance(0.5));
    }
    if (options == Options.ONE_WRONG) {
      restartBesideStranger();
    } else {
      startCopies();
    }
    disturb();
    if (options == Options.CORRECTED) {
      copies.stream().filter(copy -> copy.machine.isUp()).forEach(copy -> copy.machine.kill());
      copies.forEach(copy -> copy.options.setMembers(Sites.members(COPY)));
      namesOriginal = false;
      startCopies();
      disturb();
    }
    copies.stream().filter(copy -> !copy.machine.isUp()).forEach(Node::start);
    requireOwnWrites(originals);
    if (isWhole && !namesOriginal) {
      stateUnlistedMembers();
      requireOwnWrites(copies);
    }
  }

  /** No node's options name this member. */
  private void addUnlistedMember() {
    Node added = sites.add(ORIGINAL, "n4");
    added.isEarlierRelease = originals.get(0).isEarlierRelease;
    added.start();
    MembershipChange change = new MembershipChange().addLearner(Sites.member(ORIGINAL, "n4"));
    sites.await(originals.get(0).runtime.changeMembership(change));
    originals.add(added);
    sites.requireService(originals);
  }

  private void stateUnlistedMembers() {
    List<Node> founders = copies.subList(0, Sites.FOUNDERS.size());
    sites.requireService(founders);
    for (Node copy : copies.subList(founders.size(), copies.size())) {
      MembershipChange move = new MembershipChange().move(copy.id(), copy.options.getAddress());
      sites.await(founders.get(0).runtime.changeMembership(move));
    }
  }

  /** The snapshots are taken at different moments. One founder of the copy may have none. */
  private void copyDisks(boolean isWhole, boolean mayLackOne) {
    int copied = isWhole ? (int) random.between(3, originals.size()) : 1;
    boolean lacksOne = mayLackOne && random.chance(0.4);
    for (Node original : originals.subList(0, isWhole ? copied : lacksOne ? 2 : 1)) {
      Node copy = sites.add(COPY, original.id());
      if (!(lacksOne && original.id().equals("n2"))) {
        copy.machine.disk().restore(original.machine.disk().copy());
      }
      copies.add(copy);
      load(random.below(200));
    }
  }

  private void nameOriginal(boolean alsoAsOwnAddress) {
    namesOriginal = true;
    for (Node copy : copies) {
      copy.options.setMembers(Sites.members(ORIGINAL));
      if (alsoAsOwnAddress) {
        copy.options.setAddress(ORIGINAL + "-" + copy.id() + ":" + Sites.PORT);
      }
    }
  }

  private void nameOneOriginal() {
    namesOriginal = true;
    copies.remove(0);
    List<Member> members =
        List.of(Sites.member(ORIGINAL, "n1"), Sites.member(COPY, "n2"), Sites.member(COPY, "n3"));
    copies.forEach(copy -> copy.options.setMembers(members));
  }

  /** A new member leads the copy, and is the only node that reaches n1 of the original. */
  private void restartBesideStranger() {
    Node added = sites.add(COPY, "s5");
    added.options.setMembers(copies.get(0).options.getMembers());
    stranger = added.host;
    copies.add(added);
    copies.forEach(Node::start);
    sites.requireService(copies.subList(0, 2));
    MembershipChange change = new MembershipChange().add(Sites.member(COPY, "s5"));
    sites.await(copies.get(0).runtime.changeMembership(change));
    sites.lead(added, copies);

    List<Node> others = originals.subList(1, originals.size());
    others.forEach(node -> node.partition(true));
    originals.get(0).start();
    load(random.between(3_000, 10_000));
    others.forEach(node -> node.partition(false));
  }

  /** A copy may start at any moment of an outage of its original. */
  private void startCopies() {
    long pauseMs = random.chance(0.5) ? 0 : 3_000;
    List<Node> remaining = new ArrayList<>(copies);
    while (!remaining.isEmpty()) {
      Node copy = remaining.remove((int) random.below(remaining.size()));
      copy.machine.cancelStorageCrash();
      Node original = pick(originals);
      if (random.chance(0.5)) {
        duringOutage(
            originals.stream().filter(copy::hasIdOf).findAny().orElse(original), copy::start);
      } else {
        copy.start();
      }
      load(pauseMs);
    }
  }

  /** Stops, pauses or partitions a member, and takes a step before it returns. */
  private void duringOutage(Node member, Runnable step) {
    long beforeMs = random.below(7_000);
    long afterMs = random.below(7_000);
    switch ((int) random.below(4)) {
      case 0 -> member.machine.crash();
      case 1 -> member.machine.kill();
      case 2 -> member.machine.freeze(MILLISECONDS.toNanos(beforeMs + afterMs));
      default -> member.partition(true);
    }
    load(beforeMs);
    step.run();
    load(afterMs);
    member.partition(false);
    if (!member.machine.isUp()) {
      member.start();
    }
    sites.requireService(List.of(member));
  }

  /** Interrupts nodes of both sides, and cuts the power of copies inside their first writes. */
  private void disturb() {
    for (int round = 0; round < 6; round++) {
      if (random.chance(0.5)) {
        restart(pick(copies), random.chance(0.4));
      } else {
        // A member that restarts has yet to find out who answers for the absent one.
        Node absent = pick(originals);
        Node other = pick(originals);
        boolean restarts = !other.hasIdOf(absent) && random.chance(0.5);
        duringOutage(absent, restarts ? () -> restart(other, false) : () -> {});
      }
      load(random.below(3_000));
    }
    copies.forEach(copy -> copy.machine.cancelStorageCrash());
  }

  private void restart(Node node, boolean losesPowerAgain) {
    if (node.machine.isUp() && random.chance(0.5)) {
      node.machine.crash();
    } else if (node.machine.isUp()) {
      node.machine.kill();
    }
    load(random.below(7_000));
    node.machine.cancelStorageCrash();
    if (losesPowerAgain) {
      node.machine.crashAtStorageCall(
          (int) random.between(1, 5), pick(List.of(StorageCallMoment.values())));
    }
    node.start();
  }

  private <T> T pick(List<T> all) {
    return all.get((int) random.below(all.size()));
  }

  private void load(long ms) {
    for (long passed = 0; passed < ms; passed += 100) {
      originals.forEach(Node::write);
      copies.forEach(Node::write);
      sites.run(100);
    }
    for (Node node : originals) {
      boolean hasOwnOnly = node.applied.stream().noneMatch(command -> command.startsWith(COPY));
      sites.require(hasOwnOnly, RULE, node.host + " has a write of the copy");
    }
  }

  /** Checks that a side serves and has all its acknowledged writes. */
  private void requireOwnWrites(List<Node> side) {
    List<String> acknowledged = side.stream().flatMap(node -> node.acknowledged.stream()).toList();
    sites.requireService(side);
    // A follower acknowledges a forwarded write before it has applied that itself.
    sites.run(5_000);
    for (Node node : side) {
      List<String> lost = acknowledged.stream().filter(c -> !node.applied.contains(c)).toList();
      sites.require(lost.isEmpty(), RULE, node.host + " has lost the writes " + lost);
    }
    load(0);
  }
}
