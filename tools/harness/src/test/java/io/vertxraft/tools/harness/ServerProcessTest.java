package io.vertxraft.tools.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerProcessTest {
  @TempDir private Path directory;

  /** Prints its arguments, and echoes the method and the body of each request. */
  static final class Server {
    private Server() {}

    public static void main(String[] arguments) throws IOException {
      System.out.println(System.getenv("NAME") + " " + String.join(" ", arguments));
      String address = arguments[List.of(arguments).indexOf("--http") + 1];
      int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
      HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
      server.createContext(
          "/",
          exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(exchange.getRequestMethod().getBytes(UTF_8));
            exchange.getRequestBody().transferTo(exchange.getResponseBody());
            exchange.close();
          });
      server.start();
    }
  }

  private Path jar(String name) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Server.class.getName());
    String entry = Server.class.getName().replace('.', '/') + ".class";
    Path jar = directory.resolve(name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        InputStream in = Server.class.getResourceAsStream("/" + entry)) {
      out.putNextEntry(new JarEntry(entry));
      in.transferTo(out);
    }
    return jar;
  }

  private static void start(ServerProcess server) throws IOException, InterruptedException {
    server.start();
    server
        .process()
        .await("a response", Duration.ofMinutes(2), () -> server.get("/").statusCode() == 200);
  }

  @Test
  void a_restart_keeps_port_and_directory_and_applies_new_settings() throws Exception {
    ServerProcess server = new ServerProcess("n1", directory, jar("old.jar"), Launcher.LIGHT_JVM);
    try {
      start(server.set("--limit", "1"));
      server.kill();
      assertThat(server.isAlive()).isFalse();

      server.set("--limit", "2").setJar(jar("new.jar"));
      server.setVariable("NAME", "second");
      start(server);

      String common = "--id n1 --data " + server.data() + " --http 127.0.0.1:" + server.httpPort();
      assertThat(String.join("\n", server.logLines()))
          .containsSubsequence(
              "old.jar", common + " --limit 1", "new.jar", "second " + common + " --limit 2");
      assertThat(server.call("POST", "/", "{}").body()).asString(UTF_8).isEqualTo("POST{}");
    } finally {
      server.kill();
    }
  }
}
