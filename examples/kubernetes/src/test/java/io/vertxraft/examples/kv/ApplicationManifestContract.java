package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftOptions;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The manifest of an application, which takes all settings from variables. */
abstract class ApplicationManifestContract extends ManifestContract {
  private final Class<?> entry;

  /** The options that the library has read for its member. */
  record Embedded(
      RaftOptions raft, String data, GrpcTransportOptions transport, AppConsoleOptions console) {}

  ApplicationManifestContract(String name, Class<?> entry) {
    super(name);
    this.entry = entry;
  }

  abstract Embedded load(Map<String, String> variables);

  @Override
  final Settings read(Manifest.Start start) {
    Map<String, String> variables = start.variables();
    Embedded member = load(variables);
    return new Settings(
        member.raft(),
        Path.of(member.data()),
        member.console().getPort(),
        Integer.parseInt(variables.get("HTTP_PORT")),
        Long.parseLong(variables.get("STOP_DELAY_MS"))
            + 2 * Long.parseLong(variables.get("STOP_TIMEOUT_MS")));
  }

  @Override
  final void assertProtected(Manifest.Start start) {
    Embedded member = load(start.variables());

    assertThat(member.transport().isTls()).isTrue();
    assertThat(Path.of(member.console().getTlsCert())).exists();
    assertThat(Path.of(member.console().getCredentials())).exists();
  }

  @Test
  void the_jvm_is_the_first_process_and_runs_the_entry_class() {
    assertThat(manifest.container().getJsonArray("command"))
        .startsWith("java")
        .endsWith("-cp", "/opt/application.jar");
    assertThat(start(manifest, 0).arguments()).containsExactly(entry.getName());
    assertThat(Path.of("Dockerfile.application")).content().contains(" /opt/application.jar");
  }
}
