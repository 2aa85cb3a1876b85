package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.Progress;
import io.vertxraft.cli.impl.output.ProgressStream;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.backup.RestoreClock;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.leveldb.impl.archive.ClusterArchive;
import io.vertxraft.leveldb.impl.archive.ClusterImport;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Imports a backup, and requires a new cluster id. */
@Command(
    name = "restore",
    description = {
      "Initializes an empty directory from a backup, as a member of a new group or cluster.",
      "Run it for each member with the same FILE, cluster, group and members. Then start them,"
          + " without a bootstrap request. The cluster id must differ from the backup's, so that the old group,"
          + " which may keep running, cannot interfere.",
      "For the backup of a cluster of hosts, the members are all new nodes. Their ids and their"
          + " number may differ from the original's."
    })
public final class RestoreCommand extends SnapshotImportCommand {
  @Option(
      names = "--replicas",
      paramLabel = "COUNT",
      description =
          "For a cluster of hosts, the replicas of each group (default: as many as it had voters, at most one per node).")
  private int replicas;

  @Option(
      names = "--zones",
      paramLabel = "ID=ZONE",
      split = ",",
      description =
          "For a cluster of hosts, the zones of the members, over which each group is spread.")
  private Map<String, String> zones = new TreeMap<>();

  @Option(names = "--allow-partial", description = "Restore a backup that lacks groups.")
  private boolean allowPartial;

  RestoreCommand() {}

  @Override
  void checkSource(String sourceClusterId, Request request) {
    if (sourceClusterId.equals(request.clusterId())) {
      throw new IllegalArgumentException(
          format(
              "--cluster-id '%s' is that of the backup, so members of the old group could connect: choose a new one",
              sourceClusterId));
    }
  }

  @Override
  int initialize(Request request, PrintWriter out, PrintWriter err) throws IOException {
    ClusterDescription cluster = ClusterArchive.describe(request.archive());
    if (cluster == null) {
      if (replicas != 0 || !zones.isEmpty()) {
        throw new IllegalArgumentException(
            (replicas != 0 ? "--replicas" : "--zones")
                + " is set, but the backup holds one group, of which every member has a replica: omit it");
      }
      return super.initialize(request, out, err);
    }
    checkSource(cluster.clusterId(), request);
    // Scripts pass "default", because the option used to be required.
    if (request.groupId() != null && !request.groupId().equals("default")) {
      throw new IllegalArgumentException(
          format(
              "--group-id is '%s', but the backup holds a whole cluster, whose groups keep their ids: omit it",
              request.groupId()));
    }
    RestoreClock clock = new RestoreClock(System.currentTimeMillis(), cluster.startedAtMs());
    try (InputStream content = new ProgressStream(request.archive(), new Progress(err))) {
      ClusterArchive.Missing missing =
          ClusterArchive.verify(content, request.archive().toString(), clock::add).missing();
      if (!missing.isEmpty() && !allowPartial) {
        throw new IllegalArgumentException(
            format(
                "'%s' is not a whole backup%s: use a whole one, or add --allow-partial and restore those groups later with 'raftctl groups restore'",
                request.archive(), BackupReport.lack(missing)));
      }
    }
    if (!isConfirmed(clock, err)) {
      return ExitCodes.REFUSED;
    }
    Progress progress = new Progress(err);
    progress.begin(
        format("restoring %s from a backup of %d groups", request.nodeId(), cluster.groups()));
    ClusterImport.Target target =
        new ClusterImport.Target(
            request.clusterId(), request.nodeId(), request.members(), replicas, zones);
    try (InputStream content = new ProgressStream(request.archive(), progress)) {
      print(
          request,
          ClusterImport.run(
              request.archive(),
              content,
              request.directory(),
              target,
              building ->
                  LevelDbStorage.create(
                      new LevelDbOptions()
                          .setDirectory(building.toString())
                          .setEngine(request.engine()))),
          clock,
          out);
    }
    return ExitCodes.OK;
  }

  private static void print(
      Request request, ClusterImport.Result result, RestoreClock clock, PrintWriter out) {
    BackupReport backup = BackupReport.of(result.backup());
    if (request.json()) {
      out.println(
          new JsonObject()
              .put("clusterId", request.clusterId())
              .put("nodeId", request.nodeId())
              .put("directory", request.directory().toString())
              .put("replicas", result.held())
              .put("backup", backup.json())
              .put("backupAgeMs", clock.ageMs())
              .put("firstTerm", clock.firstTerm())
              .encodePrettily());
      return;
    }
    ClusterDescription source = result.backup().cluster();
    out.println(
        format(
            "initialized node %s of cluster %s with %d replicas, from a backup of %s",
            request.nodeId(), request.clusterId(), result.held(), backup.text()));
    out.println(
        format("%s, and the highest first term is about %d.", age(clock), clock.firstTerm()));
    out.println(
        format(
            "Restore the same file with the same options for each of %s. Then start %s on all of them, with these members and %s.",
            String.join(", ", request.members()),
            PlainText.text(source.program()),
            source.shards() == 0
                ? "the cluster id " + request.clusterId()
                : format("--cluster-id %s --shards %d", request.clusterId(), source.shards())));
  }
}
