package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.config.ServerOptions;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class KvManifestTest extends ManifestContract {
  /** After its delay, the server may take this long to answer the requests in flight. */
  private static final long DRAIN_MS = 20_000;

  KvManifestTest() {
    super("kv");
  }

  private static ServerOptions options(Manifest.Start start) {
    AtomicReference<ServerOptions> started = new AtomicReference<>();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int code =
        ServerMain.run(
            new KvProgram(),
            start.arguments().toArray(String[]::new),
            start.variables(),
            new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            options -> {
              started.set(options.options());
              return null;
            });
    assertThat(code).as(err.toString(StandardCharsets.UTF_8)).isEqualTo(ServerMain.STOPPED);
    return started.get();
  }

  @Override
  Settings read(Manifest.Start start) {
    ServerOptions options = options(start);
    int port = options.http().port();
    return new Settings(
        options.raft(), options.dataDirectory(), port, port, options.stopDelayMs() + DRAIN_MS);
  }

  @Override
  void assertProtected(Manifest.Start start) {
    Secrets.assertProtected(options(start));
  }

  @Test
  void readiness_is_that_of_the_member() {
    assertThat(manifest.probe("readinessProbe"))
        .isEqualTo(manifest.url("https", "http", "/health/serving"));
  }

  @Test
  void the_sharded_variant_repairs_itself() {
    Manifest sharded = Manifest.read("kv", "raft-kv-sharded.yaml");

    assertThat(Path.of("kustomization.yaml")).content().contains("[raft-kv-sharded.yaml]");
    assertThat(options(start(sharded, 0)).library().multiRaft().getReplaceAfterMs())
        .isEqualTo(15 * 60_000);
  }

  @Test
  void the_startup_probe_waits_as_long_as_the_server() {
    JsonObject probe = manifest.container().getJsonObject("startupProbe");

    assertThat(probe.getLong("periodSeconds") * probe.getLong("failureThreshold"))
        .isEqualTo(options(start(manifest, 0)).startTimeoutSeconds());
  }
}
