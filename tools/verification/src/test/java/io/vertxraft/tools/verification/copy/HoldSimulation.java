package io.vertxraft.tools.verification.copy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.CopyCause;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.sim.StorageCallMoment;
import io.vertxraft.testkit.sim.SimRandom;
import io.vertxraft.tools.verification.copy.ActingState.Action;
import io.vertxraft.tools.verification.copy.Sites.Node;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Restores, recovers or moves a group that acts by itself, under load and while the members of the
 * copy crash, take snapshots and start late. Checks I39: the copy runs no task, timer or expiry and
 * takes no write before the operator's step, and never waits for a second one.
 */
public final class HoldSimulation implements AddressedNetwork.Observer {
  /** The id of the invariant. */
  public static final String RULE = "I39";

  private static final String COPY = "copy";

  private enum Stage {
    ORIGINAL,
    HELD,
    RELEASING,
    RELEASED
  }

  private final Sites sites;
  private final SimRandom random;
  private final boolean isEvaluated;
  private final List<Node> copies = new ArrayList<>();
  private final Set<Action> seen = EnumSet.noneOf(Action.class);
  private Stage stage = Stage.ORIGINAL;

  /** The last term of the original. */
  private long inheritedTerm;

  private HoldSimulation(long seed) {
    sites = new Sites(seed, this);
    random = sites.loop.random("hold");
    isEvaluated = random.chance(0.6);
    sites.stateMachines = node -> new ActingState(isEvaluated, new Watch(node));
  }

  /** Returns the id and the report of the violated invariant, or an empty list. */
  public static List<String> run(long seed, String cause) {
    try {
      new HoldSimulation(seed).run(CopyCause.valueOf(cause));
      return List.of();
    } catch (Violation e) {
      return List.of(e.oracleId(), e.getMessage());
    }
  }

  @Override
  public void dialled(String fromHost, String toHost) {}

  @Override
  public void delivered(String fromHost, String toHost) {}

  private final class Watch implements ActingState.Observer {
    private final Node node;

    Watch(Node node) {
      this.node = node;
    }

    @Override
    public void acts(Action action) {
      if (stage == Stage.HELD) {
        sites.loop.fail(RULE, node.host + " runs a " + action + " before the step", null);
      } else if (stage != Stage.ORIGINAL) {
        seen.add(action);
      }
    }

    @Override
    public void applies(Action action, long term) {
      if (term > inheritedTerm) {
        acts(action);
      }
    }
  }

  private void run(CopyCause cause) {
    copy(runOriginal(), cause);
    stage = Stage.HELD;
    boolean hasLateMember = copies.size() > 1 && random.chance(0.6);
    List<Node> early = copies.subList(0, copies.size() - (hasLateMember ? 1 : 0));
    for (Node node : early) {
      start(node);
      load(random.below(500));
    }
    disturb(early);

    release(early);
    disturb(early);
    copies.stream().filter(node -> !node.machine.isUp()).forEach(Node::start);
    // A member that has started late may lead before it has applied the step.
    disturb(copies);
    for (Node node : copies) {
      sites.lead(node, copies);
      load(1_000);
    }
    Set<Action> expected =
        isEvaluated ? EnumSet.allOf(Action.class) : EnumSet.of(Action.WRITE, Action.TIMER);
    sites.require(seen.equals(expected), RULE, "after the step, the copy runs only " + seen);
  }

  /** Returns the members of a group that has stopped under load. */
  private List<Node> runOriginal() {
    List<Node> originals = sites.found("prod", false);
    load(random.below(1_000));
    originals.forEach(node -> sites.await(node.runtime.snapshot()));
    load(random.below(1_000));
    originals.forEach(Node::write);
    sites.run(random.below(5));
    for (Node node : originals) {
      inheritedTerm = Math.max(inheritedTerm, sites.await(node.runtime.status()).getTerm());
    }
    originals.forEach(node -> node.machine.crash());
    return originals;
  }

  private void copy(List<Node> originals, CopyCause cause) {
    CopiedDisks disks = new CopiedDisks(sites);
    SnapshotManifest backup = disks.backup(originals.get(0));
    for (Node original : cause == CopyCause.RECOVERY ? originals.subList(0, 1) : originals) {
      Node copy = sites.add(COPY, original.id());
      copies.add(copy);
      if (cause == CopyCause.RESTORE) {
        disks.restore(backup, copy);
      } else {
        copy.machine.disk().restore(original.machine.disk().copy());
      }
      if (cause == CopyCause.RECOVERY) {
        disks.force(copy);
      }
    }
  }

  /** Starts a node, which may lose power inside its first writes. */
  private void start(Node node) {
    node.machine.cancelStorageCrash();
    if (random.chance(0.3)) {
      node.machine.crashAtStorageCall(
          (int) random.between(1, 8), pick(List.of(StorageCallMoment.values())));
    }
    node.start();
  }

  /** Restarts nodes, transfers the leadership and takes snapshots; then all the nodes run. */
  private void disturb(List<Node> nodes) {
    for (int round = 0; round < 6; round++) {
      Node node = pick(nodes);
      if (!node.machine.isUp()) {
        start(node);
      } else if (random.chance(0.5)) {
        node.machine.crash();
        load(random.below(1_000));
        start(node);
      } else if (random.chance(0.5)) {
        node.runtime.snapshot();
      } else {
        node.runtime.transferLeadership(pick(nodes).id());
      }
      load(random.below(1_500));
    }
    nodes.forEach(node -> node.machine.cancelStorageCrash());
    nodes.stream().filter(node -> !node.machine.isUp()).forEach(Node::start);
    load(3_000);
  }

  private void release(List<Node> nodes) {
    stage = Stage.RELEASING;
    sites.await(
        "the operator's step",
        () -> {
          Future<Void> step = pick(nodes).runtime.setReadOnly(false);
          sites.await("the end of the step", step::isComplete);
          return step.succeeded();
        });
    stage = Stage.RELEASED;
  }

  private <T> T pick(List<T> all) {
    return all.get((int) random.below(all.size()));
  }

  private void load(long ms) {
    for (long passed = 0; passed < ms; passed += 100) {
      sites.running().forEach(this::write);
      sites.run(100);
    }
  }

  private void write(Node node) {
    boolean isReleased = stage == Stage.RELEASED;
    node.runtime
        .apply(Buffer.buffer("write"))
        .onFailure(
            cause -> {
              if (isReleased
                  && cause instanceof Rejected rejected
                  && rejected.reason() == Rejected.Reason.READ_ONLY) {
                sites.loop.fail(RULE, node.host + " waits for a second step", null);
              }
            });
  }
}
