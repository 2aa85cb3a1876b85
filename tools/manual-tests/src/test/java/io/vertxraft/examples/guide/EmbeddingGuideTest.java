package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program with which the page on embedding begins, as three processes. */
class EmbeddingGuideTest {
  private static final Path PAGE = Path.of("../../docs/guide/embedding.md");
  private static final Pattern PEER_PORT = Pattern.compile("\\b710[123]\\b");
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, ManagedProcess> members = new HashMap<>();
  private final Map<String, Integer> httpPorts = new HashMap<>();
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    members.values().forEach(ManagedProcess::close);
  }

  @Test
  void theProgramReplicatesItsCounterAndServesTheConsole() throws Exception {
    Files.writeString(directory.resolve("Counter.java"), programWithFreePorts());
    Files.createFile(Files.createDirectories(directory.resolve("data/n1")).resolve("bootstrap"));
    for (String node : NODES) {
      start(node);
    }
    for (String node : NODES) {
      members.get(node).await("the HTTP port of " + node, TIMEOUT, () -> isListening(node));
    }

    assertThat(call("POST", "n1", "/add/5")).isEqualTo("5");
    assertThat(call("POST", "n2", "/add/2")).isEqualTo("7");

    assertThat(call("GET", "n1", "/raft/")).contains("<html");
    assertThat(call("GET", "n1", "/raft/api/v1/state")).contains(NODES);
  }

  private static String programWithFreePorts() throws IOException {
    String program = Files.readString(PAGE).split("```(java)?\n", -1)[1];
    return PEER_PORT.matcher(program).replaceAll(port -> Integer.toString(FreePorts.next()));
  }

  private void start(String node) throws IOException {
    httpPorts.put(node, FreePorts.next());
    members.put(
        node,
        Launcher.jdkTool("java")
            .arguments(Launcher.LIGHT_JVM)
            .arguments("-cp", System.getProperty("java.class.path"))
            .arguments("Counter.java", node, httpPorts.get(node).toString())
            .directory(directory)
            .start(directory.resolve(node + ".log")));
  }

  private boolean isListening(String node) throws InterruptedException {
    try {
      call("GET", node, "/raft/");
      return true;
    } catch (IOException notListeningYet) {
      return false;
    }
  }

  private String call(String method, String node, String path)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPorts.get(node) + path))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as("%s %s: %s", method, path, response.body()).isEqualTo(200);
    return response.body();
  }
}
