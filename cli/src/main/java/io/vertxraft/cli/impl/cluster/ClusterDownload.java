package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.http.HttpExchange;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.Progress;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.text.Words;
import io.vertxraft.leveldb.impl.archive.ClusterArchive;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Downloads all groups of a cluster of hosts into one archive, one at a time. */
final class ClusterDownload {
  /** How long a group may be unavailable, as during an election or a move. */
  private static final int PATIENCE_SECONDS = 20;

  private static final long RETRY_MS = 500;
  private static final String CONTENTS = "backup/contents";
  private static final String GROUP_IDS = "groupIds";
  private static final String IDENTITY = "clusterIdentity";

  private final ConsoleClient named;
  private final boolean local;
  private final boolean mayBePartial;
  private final Progress progress;
  private final JsonObject contents;
  private final List<String> missing = new ArrayList<>();
  private ConsoleClient console;
  private int done;
  private long bytes;

  /**
   * Lists the groups.
   *
   * @param mayBePartial whether to leave out what is unavailable. Otherwise this fails if the
   *     cluster cannot tell that the list is complete
   */
  ClusterDownload(ConsoleClient named, boolean local, boolean mayBePartial, Progress progress) {
    this.named = named;
    this.local = local;
    this.mayBePartial = mayBePartial;
    this.progress = progress;
    this.console = named.answering();
    this.contents = list().put("local", local);
  }

  /** Waits once for all unavailable groups, instead of for each. */
  private JsonObject list() {
    long beganNanos = System.nanoTime();
    while (true) {
      JsonObject listed = console.get(CONTENTS, query());
      if (unavailable(listed).isEmpty() || isOutOfPatience(beganNanos)) {
        return listed;
      }
      progress.update(() -> format("waiting for %d groups", unavailable(listed).size()));
      ConsoleClient.pause(RETRY_MS);
    }
  }

  private Map<String, String> query() {
    return mayBePartial ? Map.of("partial", "true") : Map.of();
  }

  private List<String> unavailable(JsonObject listed) {
    return JsonLists.strings(listed.getJsonArray(local ? "withoutReplica" : "withoutLeader"));
  }

  private boolean isOutOfPatience(long beganNanos) {
    return ConsoleClient.secondsSince(beganNanos)
        >= Math.min(PATIENCE_SECONDS, console.timeoutSeconds());
  }

  ClusterArchive.Summary writeTo(OutputStream out) throws IOException {
    ClusterDescription cluster = ClusterDescription.fromJson(contents);
    ClusterArchive.Writer archive = new ClusterArchive.Writer(out, cluster);
    progress.begin(
        format("backing up %d groups of cluster %s", cluster.groups(), cluster.clusterId()));
    Set<String> skipped = Set.copyOf(unavailable(contents));
    missing.addAll(skipped);
    missing.addAll(JsonLists.strings(contents.getJsonArray("missingShards")));
    for (String groupId : JsonLists.strings(contents.getJsonArray(GROUP_IDS))) {
      try (HttpExchange response = skipped.contains(groupId) ? null : open(groupId)) {
        if (response != null) {
          archive.add(
              groupId,
              overrides(response),
              new Download(
                  console,
                  response.body(),
                  (chunk, offset, count) -> {
                    bytes += count;
                    progress.update(
                        () ->
                            format(
                                "%d of %d groups, %s", done, cluster.groups(), Words.bytes(bytes)));
                  }));
        }
      }
      done++;
    }
    return archive.finish(
        new ClusterArchive.Missing(
            missing.stream().sorted().toList(),
            JsonLists.strings(contents.getJsonArray("silentNodes"))));
  }

  private JsonObject overrides(HttpExchange response) {
    String header = response.header(ClusterDescription.OVERRIDES_HEADER);
    if (header == null) {
      throw new ConsoleException(
          ExitCodes.REFUSED,
          format(
              "the response of %s lacks the header %s: let the proxy forward it",
              console.address(), ClusterDescription.OVERRIDES_HEADER));
    }
    return new JsonObject(Buffer.buffer(Base64.getDecoder().decode(header)));
  }

  /** Starts the download of a group, or returns null if it is destroyed or left out. */
  private HttpExchange open(String groupId) {
    JsonObject request =
        JsonObject.of("group", groupId, "local", local, IDENTITY, contents.getString(IDENTITY));
    long beganNanos = System.nanoTime();
    while (true) {
      try {
        return console.backup(request, Download.SILENCE_SECONDS);
      } catch (ConsoleException e) {
        if (!e.isRetriable()) {
          throw incomplete(groupId, e, "");
        }
        console = named.answering();
        if (isDestroyed(groupId)) {
          return null;
        }
        if (isOutOfPatience(beganNanos)
            && mayBePartial
            && console.peek("capabilities").containsKey("host")) {
          missing.add(groupId);
          return null;
        }
        if (isOutOfPatience(beganNanos)) {
          throw incomplete(
              groupId,
              e,
              ": start its replicas, or leave it out with --skip-unavailable. If a node runs an earlier release, name all consoles in --url");
        }
        progress.update(() -> "waiting for group " + groupId);
        ConsoleClient.pause(RETRY_MS);
      }
    }
  }

  /** Only a complete list of the same cluster proves that a group no longer exists. */
  private boolean isDestroyed(String groupId) {
    try {
      JsonObject now = console.get(CONTENTS, query());
      return JsonLists.strings(now.getJsonArray("silentNodes")).isEmpty()
          && !JsonLists.strings(now.getJsonArray("missingShards")).contains(groupId)
          && Stream.of("clusterId", IDENTITY)
              .allMatch(key -> contents.getString(key).equals(now.getString(key)))
          && !now.getJsonArray(GROUP_IDS).contains(groupId);
    } catch (ConsoleException e) {
      return false;
    }
  }

  private static ConsoleException incomplete(
      String groupId, ConsoleException cause, String remedy) {
    return new ConsoleException(
        cause.exitCode(),
        format(
            "there is no backup, because group '%s' cannot be read%s. Cause: %s",
            PlainText.text(groupId), remedy, cause.getMessage()),
        cause);
  }
}
