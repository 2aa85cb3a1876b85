package io.vertxraft.tools.endurance.event;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * The documented backup procedure: takes a snapshot, stops the member, exports the snapshot with
 * {@code raftctl}, and starts a new group from it. That group must contain every write acknowledged
 * before the snapshot.
 */
final class Export implements Event {
  private static final String CLUSTER = "restored";
  private static final String GROUP = "default";
  private static final String MEMBER = "r1";

  @Override
  public String name() {
    return "export";
  }

  @Override
  public boolean needsRaftctl() {
    return true;
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    ServerProcess member = Event.victim(group, random);
    int[] promises = Group.await(group.load().promises());
    group.awaitNewSnapshot(member);
    group.stop(List.of(member));
    group.awaitService();
    Path archive = site.directory().resolve("export.zip");
    String data = member.data().toString();
    JsonObject list = new JsonObject(site.raftctl("snapshot", "list", data, "--json").runChecked());
    long index = list.getJsonArray("snapshots").getJsonObject(0).getLong("lastIndex");
    site.raftctl("snapshot", "export", data, archive.toString(), "--index=" + index).runChecked();
    group.start(List.of(member));
    Path home = Files.createDirectories(site.directory().resolve(MEMBER));
    site.raftctl(
            "snapshot",
            "import",
            archive.toString(),
            home.resolve("data").toString(),
            "--cluster-id=" + CLUSTER,
            "--group-id=" + GROUP,
            "--node-id=" + MEMBER,
            "--member=" + MEMBER)
        .runChecked();
    site.checkCopy(CLUSTER, MEMBER, promises, Map.of());
    long bytes = Files.size(archive);
    Launcher.of("rm", "-rf", archive.toString(), home.toString()).runChecked();
    return String.format(
        Locale.ROOT,
        "a snapshot of %s, exported to %.1f MB, seeds a new group",
        member,
        bytes / 1e6);
  }
}
