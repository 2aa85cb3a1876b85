package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.config.ServerOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manifest says what the server understands, and its parts fit together. */
class ManifestTest {
  private final Manifest manifest;
  @TempDir Path secrets;

  ManifestTest() throws IOException {
    manifest = Manifest.read();
  }

  private ServerOptions options(String pod) {
    return options(manifest, pod);
  }

  private ServerOptions options(Manifest manifest, String pod) {
    Secrets.createPlaceholders(secrets, Path.of("README.md"));
    AtomicReference<ServerOptions> started = new AtomicReference<>();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int code =
        ServerMain.run(
            new KvProgram(),
            manifest.arguments(pod, secrets).toArray(String[]::new),
            Map.of(),
            new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            options -> {
              started.set(options.options());
              return null;
            });
    assertThat(code).as(err.toString(StandardCharsets.UTF_8)).isEqualTo(ServerMain.STOPPED);
    return started.get();
  }

  @Test
  void every_pod_finds_the_initial_members_by_the_headless_service() {
    String service = manifest.statefulSet().getString("serviceName");
    JsonObject spec = manifest.object("Service", service).getJsonObject("spec");
    int port = spec.getJsonArray("ports").getJsonObject(0).getInteger("port");
    int replicas = manifest.statefulSet().getInteger("replicas");

    ServerOptions founder = options("kv-0");
    ServerOptions later = options("kv-" + replicas);

    assertThat(spec.getString("clusterIP")).isEqualTo("None");
    assertThat(spec.getBoolean("publishNotReadyAddresses")).isTrue();
    assertThat(founder.raft().getMembers())
        .containsExactly(
            new Member("kv-0", "kv-0." + service, port),
            new Member("kv-1", "kv-1." + service, port),
            new Member("kv-2", "kv-2." + service, port))
        .hasSize(replicas);
    assertThat(later.raft().getMembers()).isEqualTo(founder.raft().getMembers());
    assertThat(port(manifest.container(), "raft")).isEqualTo(port);
  }

  @Test
  void only_the_first_start_may_bootstrap_and_ending_it_restarts_no_pod() throws IOException {
    Manifest first = Manifest.forFirstStart();

    assertThat(options("kv-0").raft().getBootstrap()).isEqualTo(Bootstrap.NEVER);
    assertThat(options(first, "kv-0").raft().getBootstrap()).isEqualTo(Bootstrap.AUTO);
    assertThat(first.statefulSet()).isEqualTo(manifest.statefulSet());
  }

  @Test
  void probes_services_and_volumes_are_those_of_the_server() {
    ServerOptions options = options("kv-0");
    JsonObject container = manifest.container();
    JsonObject volume = container.getJsonArray("volumeMounts").getJsonObject(0);
    JsonObject claim = manifest.statefulSet().getJsonArray("volumeClaimTemplates").getJsonObject(0);

    assertThat(port(container, "http")).isEqualTo(options.http().port());
    assertThat(path(container, "livenessProbe")).isEqualTo("/health/live");
    assertThat(path(container, "startupProbe")).isEqualTo("/health/live");
    assertThat(path(container, "readinessProbe")).isEqualTo("/health");
    assertThat(options.dataDirectory()).startsWithRaw(Path.of(volume.getString("mountPath")));
    assertThat(claim.getJsonObject("metadata").getString("name"))
        .isEqualTo(volume.getString("name"));
    JsonObject pods = manifest.statefulSet().getJsonObject("selector").getJsonObject("matchLabels");
    assertThat(manifest.object("Service", "kv").getJsonObject("spec").getJsonObject("selector"))
        .isEqualTo(pods);
    assertThat(
            manifest.object("Service", "kv-http").getJsonObject("spec").getJsonObject("selector"))
        .isEqualTo(pods);
    assertThat(
            manifest
                .object("PodDisruptionBudget", "kv")
                .getJsonObject("spec")
                .getJsonObject("selector")
                .getJsonObject("matchLabels"))
        .isEqualTo(pods);
  }

  @Test
  void both_ports_are_protected_by_files_of_a_secret_that_the_user_creates() throws IOException {
    JsonObject mount = manifest.container().getJsonArray("volumeMounts").getJsonObject(1);
    JsonObject volume =
        manifest
            .statefulSet()
            .getJsonObject("template")
            .getJsonObject("spec")
            .getJsonArray("volumes")
            .getJsonObject(0);
    String name = volume.getJsonObject("secret").getString("secretName");

    Secrets.assertProtected(options("kv-4"));
    assertThat(mount.getString("mountPath")).isEqualTo(Manifest.SECRETS);
    assertThat(mount.getString("name")).isEqualTo(volume.getString("name"));
    assertThat(Files.readString(Path.of("README.md")))
        .contains("kubectl create secret generic " + name + " --from-file=secrets/server");
    assertThat(Files.readString(Path.of("raft-kv.yaml"))).doesNotContain("kind: Secret");
  }

  /** The CI stage {@code kubernetes} tests the effect of these settings. */
  @Test
  void only_the_upgrade_script_replaces_pods_and_they_have_no_privileges() {
    JsonObject security = manifest.container().getJsonObject("securityContext");

    assertThat(manifest.statefulSet().getJsonObject("updateStrategy").getString("type"))
        .isEqualTo("OnDelete");
    assertThat(security.getBoolean("allowPrivilegeEscalation")).isFalse();
    assertThat(security.getJsonObject("capabilities").getJsonArray("drop")).containsExactly("ALL");
  }

  @Test
  void the_startup_probe_waits_as_long_as_the_server() {
    JsonObject probe = manifest.container().getJsonObject("startupProbe");

    assertThat(probe.getLong("periodSeconds") * probe.getLong("failureThreshold"))
        .isEqualTo(options("kv-0").startTimeoutSeconds());
  }

  @Test
  void a_pod_has_the_time_to_stop_in_good_order() {
    int graceSeconds =
        manifest
            .statefulSet()
            .getJsonObject("template")
            .getJsonObject("spec")
            .getInteger("terminationGracePeriodSeconds");

    // After the delay it may take twenty seconds to answer what is under way.
    assertThat(options("kv-0").stopDelayMs() + 20_000).isLessThanOrEqualTo(graceSeconds * 1_000L);
  }

  private static int port(JsonObject container, String name) {
    List<Integer> ports =
        container.getJsonArray("ports").stream()
            .map(JsonObject.class::cast)
            .filter(port -> port.getString("name").equals(name))
            .map(port -> port.getInteger("containerPort"))
            .toList();
    assertThat(ports).hasSize(1);
    return ports.get(0);
  }

  private static String path(JsonObject container, String probe) {
    JsonObject request = container.getJsonObject(probe).getJsonObject("httpGet");
    assertThat(request.getString("port")).isEqualTo("http");
    assertThat(request.getString("scheme")).isEqualTo("HTTPS");
    return request.getString("path");
  }
}
