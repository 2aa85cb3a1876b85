package io.vertxraft.examples.embed;

import static io.vertxraft.examples.embed.InstalledLibrary.copy;
import static io.vertxraft.examples.embed.InstalledLibrary.found;
import static io.vertxraft.examples.embed.InstalledLibrary.root;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a newcomer does: clones the repository, installs the library and starts the demo as the
 * README says, copies an example out of the tree, builds it there, and runs it.
 */
@Tag("long")
@Tag("extended")
class CopiedExampleTest {
  private static final int AMOUNT = 20_000;
  private static final String ONE = AMOUNT + "\n";

  private final HttpClient http = HttpClient.newHttpClient();
  @TempDir private Path directory;

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links and SIGTERM")
  void theExamplesBuildAndRunAgainstTheInstalledLibrary() throws Exception {
    InstalledLibrary library = new InstalledLibrary(directory);

    String demo = found("(?m)^(\\S+) +# .*the demo", Files.readString(root().resolve("README.md")));
    assertThat(library.script(demo, "--seconds", "2")).contains("lost 0");

    Path bank = copy(root().resolve("examples/bank"), directory.resolve("bank"));
    library.maven(bank, "-q", "package");
    deposit(bank);

    Path counter = copy(root().resolve("examples/counter"), directory.resolve("counter"));
    library.maven(counter, "-q", "package");
    count(counter, ONE, "-jar", "target/counter.jar");
    runAlone(counter.resolve("target/counter.jar"));

    Path rx = copy(root().resolve("examples/counter-rx"), directory.resolve("counter-rx"));
    library.maven(rx, "-q", "package");
    count(rx, "1\n".repeat(AMOUNT), "-jar", "target/counter-rx.jar");
    runAlone(rx.resolve("target/counter-rx.jar"));

    takeTheModulePath(counter);
    library.maven(counter, "-q", "-DskipTests", "clean", "package");
    count(
        counter,
        ONE,
        "-p",
        "target/counter.jar:target/lib",
        "-m",
        "com.example.counter/counter.CounterServer");
  }

  /** {@link ReadmeTest} runs three members; this shows that the project's jar runs. */
  private void deposit(Path bank) throws Exception {
    int port = FreePorts.next();
    try (ManagedProcess member =
        Launcher.jar(bank.resolve("target/bank.jar"), Launcher.LIGHT_JVM)
            .arguments(String.valueOf(port))
            .environment(
                Map.of(
                    "RAFT_NODE_ID",
                    "n1",
                    "RAFT_MEMBERS",
                    "n1=127.0.0.1:" + FreePorts.next(),
                    "RAFT_BOOTSTRAP",
                    "auto",
                    "RAFT_DATA",
                    "data"))
            .directory(bank)
            .start(bank.resolve("n1.log"))) {
      assertThat(answer(member, port + "/ada/5", "")).isEqualTo(5);
    }
  }

  /**
   * One member without a quorum, started from another folder with the options of {@link #count}.
   */
  private void runAlone(Path jar) throws Exception {
    Duration timeout = Duration.ofMinutes(1);
    Path file = jar.getParent().resolveSibling("counter.json");
    String url =
        "http://127.0.0.1:"
            + new JsonObject(Files.readString(file)).getJsonObject("http").getInteger("n1");
    Launcher n1 = Launcher.jar(jar, Launcher.LIGHT_JVM).arguments("n1").directory(directory);
    try (ManagedProcess server = n1.start(jar.resolveSibling("alone.log"))) {
      server.awaitOutput("n1 is listening on " + url, timeout);

      HttpRequest add =
          HttpRequest.newBuilder(URI.create(url))
              .POST(HttpRequest.BodyPublishers.ofString("5"))
              .build();
      HttpResponse<String> rejected = http.send(add, HttpResponse.BodyHandlers.ofString());
      assertThat(rejected.statusCode()).isEqualTo(503);
      assertThat(rejected.body()).startsWith("safe to retry");

      HttpRequest console = HttpRequest.newBuilder(URI.create(url + "/raft/")).build();
      assertThat(http.send(console, HttpResponse.BodyHandlers.ofString()).body()).contains("<html");

      Launcher.Result second = n1.run(timeout);
      assertThat(second.exitCode()).isEqualTo(1);
      assertThat(second.output()).contains("n1 cannot start: ");

      server.terminate();
      server.awaitExit(timeout);
    }
  }

  /** As the guide says. */
  private static void takeTheModulePath(Path example) throws IOException {
    String guide = Files.readString(root().resolve("docs/guide/embedding.md"));
    Files.writeString(
        example.resolve("src/main/java/module-info.java"),
        found("(?s)```java\n(module .*?)```", guide));
    // The descriptor requires core, whose API includes the messages.
    Files.writeString(
        example.resolve("src/main/java/counter/Probe.java"),
        "package counter; record Probe(io.vertxraft.protocol.Message message) {}");
    String dependency =
        found("(?s)```xml\n(<dependency>\\s+[^`]*vertx-raft-module-path[^`]*)```", guide);
    Path pom = example.resolve("pom.xml");
    Files.writeString(
        pom,
        Files.readString(pom)
            .replaceFirst(
                "(</dependencyManagement>\\s+<dependencies>)",
                "$1\n" + Matcher.quoteReplacement(dependency)));
  }

  /** Three members, each of which adds the same at once or in small amounts; all of it counts. */
  private void count(Path example, String amounts, String... program) throws Exception {
    Path file = example.resolve("counter.json");
    JsonObject options = new JsonObject(Files.readString(file));
    List<Integer> ports = new ArrayList<>();
    StringBuilder members = new StringBuilder();
    for (int i = 1; i <= 3; i++) {
      ports.add(FreePorts.next());
      options.getJsonObject("http").put("n" + i, ports.get(i - 1));
      members
          .append(i == 1 ? "" : ", ")
          .append(String.format(Locale.ROOT, "n%d=127.0.0.1:%d", i, FreePorts.next()));
    }
    options.getJsonObject("raft").put("members", members.toString());
    options.put("data", directory.resolve("data-" + ports.get(0)).toString());
    Path first = Files.createDirectories(Path.of(options.getString("data"), "n1"));
    Files.createFile(first.resolve("bootstrap"));
    Files.writeString(file, options.encodePrettily());
    List<ManagedProcess> servers = new ArrayList<>();
    try {
      for (int i = 1; i <= 3; i++) {
        servers.add(
            Launcher.jdkTool("java")
                .arguments(Launcher.LIGHT_JVM)
                .arguments(program)
                .arguments("n" + i)
                .directory(example)
                .start(example.resolve("n" + i + ".log")));
      }
      for (int i = 1; i <= 3; i++) {
        assertThat(answer(servers.get(i - 1), ports.get(i - 1) + "/", amounts))
            .isEqualTo((long) AMOUNT * i);
      }
      assertThat(answer(servers.get(2), ports.get(2) + "/", null)).isEqualTo(3L * AMOUNT);
      stopDuringARequest(servers.get(0), ports.get(0));
      assertThat(answer(servers.get(1), ports.get(1) + "/?amount=2", "2"))
          .isEqualTo(3L * AMOUNT + 3);
    } finally {
      servers.forEach(ManagedProcess::close);
    }
  }

  /** Adds 1 with a request whose body arrives only after SIGTERM has reached the server. */
  private static void stopDuringARequest(ManagedProcess server, int port) throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      OutputStream out = socket.getOutputStream();
      out.write("POST / HTTP/1.1\r\nHost: n1\r\nContent-Length: 1\r\n\r\n".getBytes(US_ASCII));
      server.terminate();
      server.await("the port to close", Duration.ofMinutes(1), () -> !isListening(port));
      out.write('1');
      assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
          .startsWith("HTTP/1.1 200")
          .contains(String.valueOf(3 * AMOUNT + 1));
    }
    server.awaitExit(Duration.ofMinutes(1));
  }

  private static boolean isListening(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  /** The last total. Asks until the group serves: a leader that is missing takes no command. */
  private long answer(ManagedProcess server, String portAndPath, String amounts) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + portAndPath))
            .timeout(Duration.ofMinutes(1));
    if (amounts != null) {
      request.POST(HttpRequest.BodyPublishers.ofString(amounts));
    }
    String last = "nothing";
    for (int attempt = 0; attempt < 300; attempt++) {
      try {
        HttpResponse<String> response =
            http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        last = response.body();
        if (response.statusCode() == 200 && !last.isBlank()) {
          return Long.parseLong(last.trim().substring(last.trim().lastIndexOf('\n') + 1));
        }
      } catch (IOException notUpYet) {
        last = notUpYet.toString();
      }
      assertThat(server.exitsWithin(Duration.ofMillis(200))).as("has ended: " + last).isFalse();
    }
    throw new AssertionError(last);
  }
}
