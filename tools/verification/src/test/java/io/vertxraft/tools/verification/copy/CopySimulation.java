package io.vertxraft.tools.verification.copy;

import io.vertxraft.MembershipChange;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.sim.StorageCallMoment;
import io.vertxraft.testkit.sim.SimRandom;
import io.vertxraft.tools.verification.copy.Sites.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts copies of a group's disks beside the original, under load and with restarts, and checks
 * I37: a copy with its own addresses never dials the original, and no member of the original takes
 * a message from a copy while it can reach the original of that id. So the original keeps its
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
    CORRECTED
  }

  private final Sites sites;
  private final SimRandom random;
  private final List<Node> originals;
  private final List<Node> copies = new ArrayList<>();
  private boolean namesOriginal;

  private CopySimulation(long seed) {
    sites = new Sites(seed, this);
    random = sites.loop.random("copies");
    originals = sites.found(ORIGINAL, random.chance(0.3));
  }

  /** Returns the id and the report of the violated invariant, or an empty list. */
  public static List<String> run(long seed, String options) {
    try {
      new CopySimulation(seed).run(Options.valueOf(options));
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
    if (fromHost.startsWith(COPY) && toHost.startsWith(ORIGINAL)) {
      sites.loop.fail(RULE, toHost + " takes a message from " + fromHost, null);
    }
  }

  private void run(Options options) {
    if (random.chance(0.6)) {
      addUnlistedMember();
    }
    boolean isWhole = random.chance(0.7);
    copyDisks(isWhole, options == Options.OWN);
    if (options != Options.OWN) {
      nameOriginal(options == Options.ORIGINAL && random.chance(0.5));
    }
    startCopies();
    disturb();
    if (options == Options.CORRECTED) {
      copies.stream().filter(copy -> copy.machine.isUp()).forEach(copy -> copy.machine.kill());
      copies.forEach(copy -> copy.options.setMembers(Sites.members(COPY)));
      namesOriginal = false;
      startCopies();
      disturb();
    }
    copies.stream().filter(copy -> !copy.machine.isUp()).forEach(Node::start);
    requireOwnWrites(originals, COPY);
    if (isWhole && !namesOriginal) {
      requireOwnWrites(copies, null);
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

  private void startCopies() {
    long pauseMs = random.chance(0.5) ? 0 : 3_000;
    List<Node> remaining = new ArrayList<>(copies);
    while (!remaining.isEmpty()) {
      Node copy = remaining.remove((int) random.below(remaining.size()));
      copy.machine.cancelStorageCrash();
      copy.start();
      load(pauseMs);
    }
  }

  /** Restarts nodes of both sides, and cuts the power of copies inside their first writes. */
  private void disturb() {
    for (int round = 0; round < 6; round++) {
      boolean isOfCopy = random.chance(0.7);
      Node node = pick(isOfCopy ? copies : originals);
      // A process that does not answer loses its id to a copy that names the original.
      if (isOfCopy || !namesOriginal || copies.stream().noneMatch(c -> c.id().equals(node.id()))) {
        restart(node, isOfCopy && random.chance(0.4));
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
  }

  /**
   * Checks that a side serves and has all its acknowledged writes.
   *
   * @param foreignSite the site from which it must have no write, or null
   */
  private void requireOwnWrites(List<Node> side, String foreignSite) {
    List<String> acknowledged = side.stream().flatMap(node -> node.acknowledged.stream()).toList();
    sites.requireService(side);
    for (Node node : side) {
      sites.require(node.applied.containsAll(acknowledged), RULE, node.host + " has lost writes");
      sites.require(
          foreignSite == null || node.applied.stream().noneMatch(c -> c.startsWith(foreignSite)),
          RULE,
          node.host + " has a write of the copy");
    }
  }
}
