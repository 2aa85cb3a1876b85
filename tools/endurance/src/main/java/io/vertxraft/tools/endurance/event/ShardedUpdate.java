package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Shards;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/** A rolling upgrade of a sharded store, whose keys are checked with every mix of releases. */
final class ShardedUpdate implements Event {
  @Override
  public String name() {
    return "update-shards";
  }

  @Override
  public boolean needsEarlierRelease() {
    return true;
  }

  @Override
  public boolean needsShards() {
    return true;
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    Shards shards = site.shards();
    for (ServerProcess node : group.members()) {
      group.awaitNewSnapshot(node);
    }
    int replicas = 0;
    for (ServerProcess node : group.members()) {
      Map<String, String> before = shards.incarnations(node);
      group.stop(List.of(node));
      group.awaitService();
      // The node's shards now need both remaining replicas, whatever their releases.
      shards.checkKeys();
      node.setJar(site.server());
      group.start(List.of(node));
      shards.awaitSettled(group.members());
      RollingUpdate.requireSameData(node, before, shards.incarnations(node));
      replicas += before.size();
    }
    return String.format(
        Locale.ROOT,
        "rolling upgrade of %d nodes with %d replicas",
        group.members().size(),
        replicas);
  }
}
