package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.config.ServerOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The services of the Compose file have options that the server accepts and that fit together. */
class ComposeTest {
  @TempDir Path directory;

  @Test
  void each_service_is_a_protected_member_with_its_own_volume_and_a_loopback_port()
      throws IOException {
    Object yaml =
        new Yaml(new SafeConstructor(new LoaderOptions()))
            .load(Files.readString(Path.of("../compose/compose.yaml")));
    JsonObject file = new JsonObject(Json.encode(yaml));
    JsonObject services = file.getJsonObject("services");
    Secrets.createPlaceholders(
        directory.resolve("secrets/server"), Files.readString(Path.of("../compose/README.md")));
    assertThat(services.fieldNames()).hasSize(3);

    for (String name : services.fieldNames()) {
      JsonObject service = services.getJsonObject(name);
      Path mounted = mount(name, service, file.getJsonObject("secrets"));
      ServerOptions options = options(service, mounted);

      Secrets.assertProtected(options);
      assertThat(mounted.resolve("member.key")).hasContent(name + ".key");
      assertThat(mounted.resolve("member.crt")).hasContent(name + ".crt");
      assertThat(service.getJsonObject("healthcheck").getJsonArray("test"))
          .contains("https://127.0.0.1:" + options.http().port() + "/health");
      assertThat(options.raft().getNodeId()).isEqualTo(name);
      assertThat(options.raft().getBootstrap()).isEqualTo(Bootstrap.NEVER);
      assertThat(options.raft().getMembers())
          .extracting(Member::getHost)
          .containsExactlyElementsOf(services.fieldNames());
      assertThat(options.dataDirectory()).startsWithRaw(Path.of("/data"));
      assertThat(service.getJsonArray("volumes")).containsExactly(name + ":/data");
      assertThat(service.getJsonArray("ports").getString(0))
          .startsWith("127.0.0.1:")
          .endsWith(":" + options.http().port());
    }
  }

  /** Returns a directory with the files that the service finds in {@code /run/secrets}. */
  private Path mount(String name, JsonObject service, JsonObject secrets) throws IOException {
    Path mounted = Files.createDirectory(directory.resolve(name));
    for (Object secret : service.getJsonArray("secrets")) {
      JsonObject names =
          secret instanceof JsonObject both
              ? both
              : JsonObject.of("source", secret, "target", secret);
      String source = secrets.getJsonObject(names.getString("source")).getString("file");
      Files.copy(directory.resolve(source), mounted.resolve(names.getString("target")));
    }
    return mounted;
  }

  private static ServerOptions options(JsonObject service, Path mounted) {
    String[] arguments =
        service.getJsonArray("command").stream()
            .map(Object::toString)
            .map(word -> word.replace("=/run/secrets/", "=" + mounted + "/"))
            .filter(word -> word.startsWith("--"))
            .toArray(String[]::new);
    String id = service.getJsonObject("environment").getString("RAFT_KV_ID");
    AtomicReference<ServerOptions> started = new AtomicReference<>();
    PrintStream out =
        new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    int code =
        ServerMain.run(
            new KvProgram(),
            arguments,
            Map.of("RAFT_KV_ID", id),
            out,
            System.err,
            options -> {
              started.set(options.options());
              return null;
            });
    assertThat(code).isEqualTo(ServerMain.STOPPED);
    return started.get();
  }
}
