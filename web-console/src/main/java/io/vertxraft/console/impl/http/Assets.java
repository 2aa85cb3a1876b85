package io.vertxraft.console.impl.http;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The page's static files, read from the jar once. Only listed files are served, which prevents
 * path traversal. Their URLs contain a content hash, so they can be cached indefinitely.
 */
public final class Assets {
  /** A file with its content type. */
  record Asset(String contentType, Buffer body) {}

  private static final String DIRECTORY = "/io/vertxraft/console/";
  private static final List<String> NAMES =
      List.of(
          "actions.js",
          "admin.js",
          "api.js",
          "apptables.js",
          "banner.js",
          "base.css",
          "bundle.js",
          "charts.js",
          "console.js",
          "containers.js",
          "controls.css",
          "dom.js",
          "eventlog.js",
          "figures.js",
          "followers.js",
          "format.js",
          "forms.js",
          "graph.js",
          "group.js",
          "groups.js",
          "header.js",
          "host.css",
          "host.js",
          "hostadmin.js",
          "hostevents.js",
          "hostfigures.js",
          "hostgroups.js",
          "hostmap.js",
          "hostmetrics.js",
          "hostnodes.js",
          "hostoperations.js",
          "hostrunbook.js",
          "icon.svg",
          "jsontree.js",
          "keys.js",
          "legacy.js",
          "logview.js",
          "members.js",
          "membership.js",
          "menu.js",
          "metrics.js",
          "names.js",
          "nodemenu.js",
          "nodes.js",
          "notices.js",
          "outagefile.js",
          "outages.css",
          "outages.js",
          "outcome.js",
          "overview.css",
          "overview.js",
          "patch.js",
          "polled.js",
          "recording.js",
          "replicas.js",
          "replication.js",
          "route.js",
          "rove.js",
          "rowcall.js",
          "rowcells.js",
          "rowdiff.js",
          "rowedit.js",
          "rowinput.js",
          "rowmerge.js",
          "rows.js",
          "rowtable.js",
          "rowtasks.js",
          "rulers.js",
          "runbook.js",
          "sections.css",
          "series.js",
          "shell.js",
          "snapshots.js",
          "stored.js",
          "stream.js",
          "time.js",
          "timebar.js",
          "timeline.js",
          "tour.js",
          "travel.js",
          "whatif.js",
          "writepath.js",
          "zip.js");

  private static final class Holder {
    private static final Assets INSTANCE = new Assets();
  }

  private final Map<String, Asset> files = new LinkedHashMap<>();
  private final String hash;
  private final Buffer page;

  private Assets() {
    MessageDigest digest = Digests.sha256();
    for (String name : NAMES) {
      byte[] body = read("assets/" + name);
      digest.update(body);
      files.put(name, new Asset(contentType(name), Buffer.buffer(body)));
    }
    hash = HexFormat.of().formatHex(digest.digest(), 0, 8);
    String html = Buffer.buffer(read("index.html")).toString();
    page =
        Buffer.buffer(
            html.replace("<!--{preloads}-->", preloads()).replace("{assets}", "assets/" + hash));
  }

  /** Preloads all modules in parallel, because their imports are nested several levels deep. */
  private static String preloads() {
    return NAMES.stream()
        .filter(name -> name.endsWith(".js"))
        .map(module -> "  <link rel=\"modulepreload\" href=\"{assets}/" + module + "\">")
        .collect(Collectors.joining("\n"))
        .strip();
  }

  public static Assets get() {
    return Holder.INSTANCE;
  }

  /** Returns the HTML page. */
  Buffer page() {
    return page;
  }

  public String hash() {
    return hash;
  }

  /** Returns a file, or null if the name or hash is unknown. */
  public Asset find(String wantedHash, String name) {
    return hash.equals(wantedHash) ? files.get(name) : null;
  }

  private static String contentType(String name) {
    String extension = name.substring(name.lastIndexOf('.') + 1);
    return switch (extension) {
      case "js" -> "text/javascript; charset=utf-8";
      case "css" -> "text/css; charset=utf-8";
      case "svg" -> "image/svg+xml";
      default -> throw new IllegalStateException("no content type for " + name);
    };
  }

  private static byte[] read(String name) {
    try (InputStream in = Assets.class.getResourceAsStream(DIRECTORY + name)) {
      if (in == null) {
        throw new IllegalStateException("the console's jar lacks " + DIRECTORY + name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + DIRECTORY + name + " from the jar", e);
    }
  }
}
