package io.vertxraft.console.impl.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.impl.text.Secrets;
import io.vertxraft.console.impl.text.Versions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The content of a diagnostic bundle. The zip entry names are constants, so ids cannot influence
 * paths.
 *
 * @param createdAtMs wall-clock time
 * @param reason why the bundle was created
 * @param frame the status at that time
 * @param frames earlier frames, oldest first, decompressed one at a time while writing
 * @param events the events as {@code api/v1/events} returns them, oldest first
 * @param outages outage reports, newest first
 * @param audit the audit log
 * @param series the charts' data by range, or null
 * @param options the settings, which are redacted when written
 */
public record BundleContent(
    long createdAtMs,
    String reason,
    ClusterFrame frame,
    List<Supplier<String>> frames,
    JsonObject events,
    JsonArray outages,
    JsonArray audit,
    JsonObject series,
    JsonObject options) {
  static final String FORMAT = "vertx-raft-bundle";
  static final int FORMAT_VERSION = 1;

  private static final String README =
      """
      The status and recent history of a Raft group, as seen from one member.

      Open it in any Raft console ("Open a bundle"), or read the files directly:

        manifest.json     format, versions and the reason for the bundle
        explanation.json  health and findings, with evidence
        state.json        status when the bundle was created
        reports.json      status report of each member
        history.ndjson    earlier frames, one per line, oldest first
        series.json       chart data of up to 24 hours, if recorded
        events.json       events, with causes
        outages.json      outage reports
        audit.json        audit log
        options.json      settings, without secrets

      The bundle contains addresses and node ids, but no log entries or commands.
      """;

  /** Writes the zip; does not close {@code out}. */
  public void writeTo(OutputStream out) throws IOException {
    ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
    JsonArray files = new JsonArray();
    add(zip, files, "README.txt", "description of the bundle", README);
    add(zip, files, "state.json", "status when the bundle was created", state().encodePrettily());
    add(zip, files, "explanation.json", "health and findings", explanation().encodePrettily());
    add(zip, files, "reports.json", "status report of each member", reports().encodePrettily());
    add(zip, files, "events.json", "events", events.encodePrettily());
    JsonObject reported = new JsonObject().put("outages", outages);
    add(zip, files, "outages.json", "outage reports", reported.encodePrettily());
    JsonObject audited = new JsonObject().put("entries", audit);
    add(zip, files, "audit.json", "audit log", audited.encodePrettily());
    String settings = Secrets.redacted(options).encodePrettily();
    add(zip, files, "options.json", "settings, without secrets", settings);
    if (series != null) {
      add(zip, files, "series.json", "chart data", series.encode());
    }
    history(zip, files);
    // Written last, because it lists the sizes of the other entries.
    add(zip, new JsonArray(), "manifest.json", "", manifest(files).encodePrettily());
    zip.finish();
  }

  private JsonObject state() {
    return frame
        .toJson()
        .put("status", frame.ownStatus())
        .put("auditNewest", 0)
        .put("events", events.getJsonArray("events"));
  }

  private JsonObject explanation() {
    return frame
        .explanation()
        .toJson()
        .put("seenFrom", frame.view().seenFrom())
        .put("timeMs", frame.view().timeMs());
  }

  private JsonObject reports() {
    JsonArray reports = new JsonArray();
    ClusterView view = frame.view();
    view.members().forEach(m -> reports.add(view.toJson(m)));
    return new JsonObject().put("reports", reports);
  }

  private JsonObject manifest(JsonArray files) {
    return new JsonObject()
        .put("format", FORMAT)
        .put("formatVersion", FORMAT_VERSION)
        .put("createdAtMs", createdAtMs)
        .put("seenFrom", frame.view().seenFrom())
        .put("clusterId", frame.clusterId())
        .put("groupId", frame.groupId())
        .put("reason", reason)
        .put("versions", Versions.toJson())
        .put("files", files);
  }

  private void history(ZipOutputStream zip, JsonArray files) throws IOException {
    zip.putNextEntry(new ZipEntry("history.ndjson"));
    long bytes = 0;
    for (Supplier<String> frame : frames) {
      byte[] line = (frame.get() + "\n").getBytes(StandardCharsets.UTF_8);
      zip.write(line);
      bytes += line.length;
    }
    zip.closeEntry();
    files.add(file("history.ndjson", bytes, "earlier frames, one per line"));
  }

  /** Writes an entry, and lists it in {@code files}. */
  public static void add(
      ZipOutputStream zip, JsonArray files, String name, String about, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    zip.putNextEntry(new ZipEntry(name));
    zip.write(body);
    zip.closeEntry();
    files.add(file(name, body.length, about));
  }

  private static JsonObject file(String name, long bytes, String about) {
    return new JsonObject().put("name", name).put("bytes", bytes).put("about", about);
  }

  /** Returns the whole zip file. */
  public byte[] toBytes() {
    ByteArrayOutputStream out = new ByteArrayOutputStream(64 * 1024);
    try {
      writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }
}
