package io.vertxraft.tools.verification.copy;

import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.sim.SimRandom;
import io.vertxraft.tools.verification.copy.Sites.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Starts an empty node of a new deployment at the address of a member that another group has lost,
 * while its own peers are down, silent or as empty as it is. Checks I38: the node follows no leader
 * that its options do not name, so it neither reads that group's data nor changes it.
 */
public final class ForeignSimulation implements AddressedNetwork.Observer {
  /** The id of the invariant. */
  public static final String RULE = "I38";

  private static final String OLD = "old";
  private static final String NEW = "new";
  private static final String REUSED = "n3";

  /** What the options of the empty node list. */
  public enum Listed {
    /** The node and two peers. */
    PEERS,
    /** The node alone, which makes it the only voter that it knows. */
    ITSELF,
    /** Two other nodes, so that it waits to be added. */
    OTHERS
  }

  private final Sites sites;
  private final SimRandom random;
  private final List<Node> foreign = new ArrayList<>();
  private final List<Node> peers = new ArrayList<>();
  private Node fresh;

  private ForeignSimulation(long seed) {
    sites = new Sites(seed, this);
    random = sites.loop.random("foreign");
  }

  /** Returns the id and the report of the violated invariant, or an empty list. */
  public static List<String> run(long seed, String listed) {
    try {
      new ForeignSimulation(seed).run(Listed.valueOf(listed));
      return List.of();
    } catch (Violation e) {
      return List.of(e.oracleId(), e.getMessage());
    }
  }

  @Override
  public void dialled(String fromHost, String toHost) {
    if (fromHost.startsWith(NEW) && toHost.startsWith(OLD) && !toHost.equals(fresh.host)) {
      sites.loop.fail(RULE, fromHost + " dials " + toHost, null);
    }
  }

  @Override
  public void delivered(String fromHost, String toHost) {
    if (fromHost.startsWith(OLD) && toHost.startsWith(NEW) && !fromHost.equals(fresh.host)) {
      sites.loop.fail(RULE, toHost + " takes a message from " + fromHost, null);
    }
  }

  private void run(Listed listed) {
    loseMemberOfOtherGroup();
    deploy(listed);
    for (int round = 0; round < 6; round++) {
      load(random.between(500, 4_000));
      disturb();
    }
    load(2_000);
    foreign.stream().filter(node -> !node.machine.isUp()).forEach(Node::start);
    sites.requireService(foreign);
    sites.await(foreign.get(0).runtime.changeMembership(new MembershipChange().remove(REUSED)));
    load(1_000);
    foreign.forEach(node -> node.machine.kill());
    if (listed != Listed.OTHERS) {
      createOwnGroup();
    }
  }

  /** Some ids of that group may be those of the new deployment too. */
  private void loseMemberOfOtherGroup() {
    List<String> ids = List.of(random.chance(0.3) ? "n1" : "n4", "n5", REUSED);
    List<Member> members = ids.stream().map(id -> Sites.member(OLD, id)).toList();
    for (String id : ids) {
      Node node = sites.add(OLD, id);
      node.options.setMembers(members).setBootstrap(Bootstrap.AUTO);
      node.start();
      node.options.setBootstrap(Bootstrap.NEVER);
      foreign.add(node);
    }
    sites.requireService(foreign);
    foreign.remove(2).machine.kill();
  }

  private void deploy(Listed listed) {
    List<Member> members = new ArrayList<>();
    if (listed != Listed.ITSELF) {
      Stream.of("n1", "n2").map(id -> sites.add(NEW, id)).forEach(peers::add);
      peers.forEach(peer -> members.add(Sites.member(NEW, peer.id())));
    }
    if (listed != Listed.OTHERS) {
      members.add(Sites.member(OLD, REUSED));
    }
    fresh = sites.add(NEW, REUSED);
    fresh.moveTo(OLD);
    own().forEach(node -> node.options.setMembers(members));
    fresh.start();
  }

  private List<Node> own() {
    return Stream.concat(peers.stream(), Stream.of(fresh)).toList();
  }

  /** Starts, stops or restarts a node of either deployment. */
  private void disturb() {
    List<Node> all = Stream.concat(own().stream(), foreign.stream()).toList();
    Node node = all.get((int) random.below(all.size()));
    boolean wasUp = node.machine.isUp();
    if (wasUp) {
      node.machine.crash();
      load(random.below(1_000));
    }
    if (!wasUp || !peers.contains(node)) {
      node.start();
    }
  }

  private void load(long ms) {
    for (long passed = 0; passed < ms; passed += 100) {
      sites.running().forEach(Node::write);
      sites.run(100);
      for (Node node : own()) {
        sites.require(
            node.acknowledged.isEmpty() && (node.applied == null || node.applied.isEmpty()),
            RULE,
            node.host + " has joined a group that its options do not name");
      }
    }
  }

  /** A node that has heard of any group creates none, until its directory is emptied. */
  private void createOwnGroup() {
    own().stream().filter(node -> node.machine.isUp()).forEach(node -> node.machine.kill());
    for (Node node : own()) {
      node.machine.disk().empty();
      node.options.setBootstrap(Bootstrap.AUTO);
      node.start();
    }
    sites.requireService(own());
  }
}
