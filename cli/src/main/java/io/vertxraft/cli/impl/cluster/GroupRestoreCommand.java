package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.RequestBody;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.Progress;
import io.vertxraft.cli.impl.storage.BackupReport;
import io.vertxraft.cli.impl.storage.CopyAdvice;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.leveldb.impl.archive.ArchivedGroup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores one group into a running cluster of hosts. */
@Command(
    name = "restore",
    description = {
      "Creates a group in the running cluster from a backup of a group or of a cluster.",
      "GROUP must be a new id, or that of a destroyed group. The group appears only once its"
          + " replicas have the whole backup."
    },
    mixinStandardHelpOptions = true)
final class GroupRestoreCommand extends ConsoleCommand {
  private static final int UPLOAD_SECONDS = 86_400;
  private static final String TYPE = "application/octet-stream";

  @Parameters(index = "0", paramLabel = "GROUP", description = "The id of the restored group.")
  private String groupId;

  @Parameters(index = "1", paramLabel = "FILE", description = "The backup.")
  private Path file;

  @Option(
      names = "--from",
      paramLabel = "GROUP",
      description = "The id of the group in the backup (default: the same id).")
  private String from;

  @Option(
      names = "--replica-count",
      paramLabel = "N",
      description =
          "The number of replicas (default: as many as it had voters, at most one per node).")
  private Integer replicaCount;

  @Option(names = "--dry-run", description = "Verify the backup and the id, and change nothing.")
  private boolean dryRun;

  GroupRestoreCommand() {}

  @Override
  ConsoleClient open(ConnectionOptions to) {
    requireOwnOptions();
    return to.openRoot(UPLOAD_SECONDS);
  }

  @Override
  int execute(ConsoleClient console, PrintWriter out) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw usageError(
          format("'%s' is not a file: name one that 'raftctl backup' has written", file));
    }
    String sourceId = from == null ? groupId : from;
    Progress progress = new Progress(err());
    ArchivedGroup group = progress.whileReading(() -> ArchivedGroup.find(file, sourceId));
    if (!sourceId.equals(group.manifest().groupId())) {
      throw usageError(
          format(
              "'%s' holds only group '%s', not '%s': use another file, or add --from %2$s",
              file, group.manifest().groupId(), sourceId));
    }
    int count =
        replicaCount != null
            ? replicaCount
            : Math.min(group.voters(), console.get("nodes", Map.of()).getJsonArray("nodes").size());
    Map<String, String> query =
        new TreeMap<>(Map.of("group", groupId, "replicaCount", Integer.toString(count)));
    Map<String, String> headers =
        Map.of(
            ClusterDescription.OVERRIDES_HEADER,
            Base64.getEncoder().encodeToString(group.overrides().toBuffer().getBytes()));
    // A refusal should not have to wait for the upload.
    query.put("dryRun", "true");
    JsonObject answer =
        console.upload("restore", query, headers, new RequestBody(TYPE, 0, none -> {}), null);
    String source = BackupReport.of(group.manifest()).text();
    if (!dryRun) {
      query.remove("dryRun");
      progress.begin("uploading " + source);
      answer =
          progress.whileReading(
              () ->
                  console.upload(
                      "restore",
                      query,
                      headers,
                      new RequestBody(TYPE, group.uploadBytes(), group::upload),
                      "the restore"));
    }
    if (json()) {
      print(answer.put("backup", BackupReport.of(group.manifest()).json()), out);
    } else {
      out.println(
          format(
              "%s%s: %s",
              dryRun ? "would: " : "", PlainText.text(answer.getString("text")), source));
      out.println(CopyAdvice.text(groupId));
    }
    return ExitCodes.OK;
  }
}
