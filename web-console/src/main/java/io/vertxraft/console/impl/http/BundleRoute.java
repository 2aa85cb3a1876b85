package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.impl.files.FileModes;
import io.vertxraft.impl.text.Words;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;

/** Serves the diagnostic bundle of a group or a cluster. Thread-safe. */
final class BundleRoute {
  /** The action under which downloads are audited. */
  static final String ACTION = "bundle";

  private static final DateTimeFormatter FILE_TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final RaftConsole console;
  private final String nodeId;
  private final AtomicBoolean packing = new AtomicBoolean();

  BundleRoute(RaftConsole console, String nodeId) {
    this.console = console;
    this.nodeId = nodeId;
  }

  /** Creates one at a time, because each is built in memory. */
  void handle(RoutingContext request) {
    if (!packing.compareAndSet(false, true)) {
      request.response().putHeader("Retry-After", "2");
      Responses.error(request, 503, "another bundle is being created; retry in 2 s");
      return;
    }
    AuditedRequest audit = AuditedRequest.begin(console, request, ACTION);
    console
        .bundle("requested from the console")
        .onComplete(
            done -> {
              packing.set(false);
              if (done.failed()) {
                String why = String.valueOf(done.cause().getMessage());
                audit.end("FAILED", why);
                Responses.error(request, 503, why);
                return;
              }
              audit.end("DONE", "created a bundle of " + Words.bytes(done.result().length()));
              String name =
                  format(
                      "raft-%s-%s.zip",
                      nodeId.replaceAll("[^A-Za-z0-9._-]", "_"), FILE_TIME.format(Instant.now()));
              request
                  .response()
                  .putHeader("Content-Type", "application/zip")
                  .putHeader("Content-Disposition", format("attachment; filename=\"%s\"", name))
                  .end(done.result());
            });
  }

  /** Writes a bundle to a file. It needs the role admin, so a new file is for its owner alone. */
  static Future<Void> write(Vertx vertx, Path file, Buffer bundle) {
    return vertx.executeBlocking(
        () -> {
          try (OutputStream out = FileModes.writePrivately(file)) {
            out.write(bundle.getBytes());
          }
          return null;
        },
        false);
  }
}
