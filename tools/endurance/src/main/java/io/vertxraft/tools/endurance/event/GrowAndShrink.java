package io.vertxraft.tools.endurance.event;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Shards;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Function;

/**
 * A sharded cluster grows from three nodes to five and back, while the source, the target and the
 * leader of moves are killed.
 */
final class GrowAndShrink implements Event {
  /** The moves can end before all kills have happened, if the nodes restart slowly. */
  private static final int ROUNDS_MAX = 3;

  private enum Role {
    SOURCE(Shards.Move::source),
    TARGET(Shards.Move::target),
    LEADER(Shards.Move::leader);

    @SuppressWarnings("ImmutableEnumChecker") // An accessor has no state.
    private final Function<Shards.Move, ServerProcess> node;

    Role(Function<Shards.Move, ServerProcess> node) {
      this.node = node;
    }
  }

  @Override
  public String name() {
    return "shards";
  }

  @Override
  public boolean needsShards() {
    return true;
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    List<Role> due = new ArrayList<>(List.of(Role.values()));
    Collections.shuffle(due, random);
    List<String> steps = new ArrayList<>();
    for (int round = 0; !due.isEmpty(); round++) {
      if (round == ROUNDS_MAX) {
        throw new Violation("no move was seen in time to kill its " + due + ": " + steps);
      }
      steps.add(grow(site, random, due));
      steps.add(shrink(site, random, due));
    }
    return String.join("; ", steps);
  }

  /** A node that was removed before returns with an empty directory and may bootstrap. */
  private static String grow(Site site, Random random, List<Role> due)
      throws IOException, InterruptedException {
    Group group = site.group();
    Shards shards = site.shards();
    List<ServerProcess> all = group.members();
    List<ServerProcess> old = shards.nodes();
    List<ServerProcess> added = all.stream().filter(node -> !old.contains(node)).toList();
    for (ServerProcess node : added) {
      Launcher.of("rm", "-rf", node.data().toString()).runChecked();
    }
    group.start(added);
    // The second snapshot compacts the logs, so that moves need a throttled download.
    for (int i = 0; i < 2; i++) {
      for (ServerProcess node : old) {
        group.awaitNewSnapshot(node);
      }
    }
    shards.awaitSettled(all);
    // A decommissioned node takes no replicas until then, even with an empty directory.
    for (ServerProcess node : added) {
      shards.act(group.any(random), "undrain", JsonObject.of("node", node.id()));
    }
    shards.act(group.any(random), "rebalance", new JsonObject());
    List<String> kills = killDuringMoves(site, due, 1 + random.nextInt(2), all);
    shards.checkKeys();
    return "added " + added + ", killed " + kills;
  }

  private static String shrink(Site site, Random random, List<Role> due)
      throws IOException, InterruptedException {
    Group group = site.group();
    Shards shards = site.shards();
    List<ServerProcess> all = new ArrayList<>(group.members());
    Collections.shuffle(all, random);
    List<ServerProcess> kept = all.subList(0, Shards.REPLICAS);
    List<ServerProcess> removed = all.subList(Shards.REPLICAS, all.size());
    for (ServerProcess node : removed) {
      shards.act(group.any(random), "decommission", JsonObject.of("node", node.id()));
    }
    List<String> kills = killDuringMoves(site, due, due.size(), kept);
    for (ServerProcess node : removed) {
      shards.awaitEmpty(node);
    }
    group.stop(removed);
    return "removed " + removed + ", killed " + kills;
  }

  /**
   * Kills nodes in the roles that are due, and waits until {@code holders} share the replicas. The
   * operation is not repeated: it must resume by itself.
   */
  private static List<String> killDuringMoves(
      Site site, List<Role> due, int killsMax, List<ServerProcess> holders)
      throws IOException, InterruptedException {
    Group group = site.group();
    Shards shards = site.shards();
    List<String> kills = new ArrayList<>();
    while (kills.size() < killsMax && !due.isEmpty()) {
      List<Shards.Move> moves = new ArrayList<>();
      shards.await(() -> moves.addAll(shards.moves()) ? null : shards.imbalance(holders));
      if (moves.isEmpty()) {
        break;
      }
      Role role = due.remove(0);
      ServerProcess victim = role.node.apply(moves.get(0));
      group.kill(List.of(victim));
      group.start(List.of(victim));
      group.awaitService();
      kills.add(role.name().toLowerCase(Locale.ROOT) + " " + victim);
    }
    shards.await(() -> shards.imbalance(holders));
    shards.awaitSettled(group.members());
    return kills;
  }
}
