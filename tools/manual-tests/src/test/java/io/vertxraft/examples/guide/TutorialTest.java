package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles both versions of the tutorial's service, and runs its tests and its scenario. */
@Tag("long")
class TutorialTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  /** Matches a file with its name, or a change to the file that was named last. */
  private static final Pattern CODE =
      Pattern.compile("(?s)`src/\\w+/java/(\\w+\\.java)`|```(java|diff)\n(.*?)```");

  @TempDir private static Path project;

  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, ManagedProcess> servers = new HashMap<>();
  private final Map<String, Integer> httpPorts = new HashMap<>();
  private final String members =
      Stream.of("n1", "n2", "n3")
          .map(node -> node + "=127.0.0.1:" + FreePorts.next())
          .collect(Collectors.joining(","));

  @BeforeAll
  static void compileBothVersions() throws IOException {
    String page = Files.readString(Path.of("../../docs/guide/tutorial.md"));
    Map<String, String> first = new HashMap<>();
    Map<String, String> second = new HashMap<>();
    String file = null;
    for (MatchResult code : CODE.matcher(page).results().toList()) {
      if (code.group(1) != null) {
        file = code.group(1);
      } else if (code.group(2).equals("java")) {
        first.put(file, code.group(3));
      } else {
        second.put(file, patch(second.getOrDefault(file, first.get(file)), code.group(3)));
      }
    }
    compile("v0", first);
    compile("v1", second);
  }

  private static String patch(String source, String diff) {
    String before = diff.replaceAll("(?m)^\\+.*\n", "").replaceAll("(?m)^ ", "");
    assertThat(source).containsOnlyOnce(before);
    return source.replace(before, diff.replaceAll("(?m)^[ +]", ""));
  }

  private static void compile(String version, Map<String, String> files) throws IOException {
    Path directory = Files.createDirectory(project.resolve(version));
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", CLASS_PATH));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path source = Files.writeString(directory.resolve(file.getKey()), file.getValue());
      arguments.add(source.toString());
    }
    String[] command = arguments.toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, command)).isZero();
  }

  @AfterEach
  void stop() {
    servers.values().forEach(ManagedProcess::close);
  }

  @Test
  void theTestsOfTheTutorialPass() throws Exception {
    URL[] classes = {project.resolve("v0").toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader())) {
      ApplicationGuideTest.run(loader.loadClass("LeasesTest"));
      ApplicationGuideTest.run(loader.loadClass("FailoverTest"));
    }
  }

  @Test
  void theSecondVersionPassesTheCheckAgainstTheFirst() throws Exception {
    Path recorded = project.resolve("leases-0.json");
    for (String version : List.of("v0", "v1")) {
      URL[] classes = {
        project.resolve(version).toUri().toURL(), project.resolve("v0").toUri().toURL()
      };
      try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader())) {
        Class<?> test = loader.loadClass("UpgradeTest");
        Field file = test.getDeclaredField("inProduction");
        file.setAccessible(true);
        file.set(null, recorded);
        ApplicationGuideTest.run(test);
      }
      assertThat(recorded).content().contains("acquire").doesNotContain("write 'release'");
    }
  }

  /** Starts in the middle of the upgrade, so that one restart also completes it. */
  @Test
  void theLeasesSurviveACrashAndAnUpgrade() throws Exception {
    Files.createFile(Files.createDirectories(project.resolve("data/n1")).resolve("bootstrap"));
    start("n1", "v0");
    start("n2", "v1");
    start("n3", "v1");
    for (String node : servers.keySet()) {
      awaitAnswer("GET", node, "/leases", "[]");
    }

    assertThat(call("POST", "n1", "/leases/printer/ada/3600")).isEqualTo("acquired");
    assertThat(call("POST", "n2", "/leases/printer/bob/3600"))
        .isEqualTo("{\"error\":\"HELD\",\"message\":\"held by ada\"}");
    assertThat(call("GET", "n3", "/owners/ada")).isEqualTo("[\"printer\"]");
    awaitAnswer("GET", "n3", "/leader", "n");

    assertThat(call("POST", "n1", "/leases/door/bob/1")).isEqualTo("acquired");
    servers.get("n1").kill();
    servers.get("n1").awaitExit(TIMEOUT);
    start("n1", "v1");
    awaitAnswer("GET", "n1", "/leases", "[\"printer\"]");

    awaitAnswer("DELETE", "n1", "/leases/printer/ada", "released");
    assertThat(call("GET", "n3", "/leases")).isEqualTo("[]");
  }

  private void start(String node, String version) throws IOException {
    httpPorts.put(node, FreePorts.next());
    servers.put(
        node,
        Launcher.jdkTool("java")
            .arguments(Launcher.LIGHT_JVM)
            .arguments("-cp", project.resolve(version) + File.pathSeparator + CLASS_PATH)
            .arguments("Server", httpPorts.get(node).toString())
            .environment(
                Map.of("RAFT_MEMBERS", members, "RAFT_NODE_ID", node, "RAFT_DATA", "data/" + node))
            .directory(project)
            .start(Files.createTempFile(project, node, ".log")));
  }

  private void awaitAnswer(String method, String node, String path, String start) throws Exception {
    servers
        .get(node)
        .await(
            "the answer " + start + " to " + path,
            TIMEOUT,
            () -> {
              try {
                return call(method, node, path).startsWith(start);
              } catch (IOException notListeningYet) {
                return false;
              }
            });
  }

  private String call(String method, String node, String path)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPorts.get(node) + path))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}
