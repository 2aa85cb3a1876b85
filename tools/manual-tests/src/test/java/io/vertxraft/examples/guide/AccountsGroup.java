package io.vertxraft.examples.guide;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftStatus;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Three {@link AccountsServer} processes. Any thread may send requests; one manages processes. */
final class AccountsGroup implements AutoCloseable {
  static final List<String> IDS = List.of("n1", "n2", "n3");

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Path directory;
  private final String members =
      IDS.stream()
          .map(id -> id + "=127.0.0.1:" + FreePorts.next())
          .collect(Collectors.joining(","));
  private final List<Integer> httpPorts = FreePorts.find(IDS.size());
  private final Map<String, ManagedProcess> processes = new TreeMap<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  AccountsGroup(Path directory) {
    this.directory = directory;
  }

  /** Stops the member if it runs, and starts a release on its data without waiting for it. */
  void deploy(String id, AccountsRelease.Name release) throws IOException, InterruptedException {
    ManagedProcess running = processes.get(id);
    if (running != null) {
      running.terminate();
      running.awaitExit(TIMEOUT);
    }
    Launcher server =
        Launcher.jdkTool("java")
            .arguments(Launcher.LIGHT_JVM)
            .arguments("-Xmx256m", "-cp", System.getProperty("java.class.path"))
            .arguments(AccountsServer.class.getName(), release.name(), id, members)
            .arguments(httpPort(id), directory.resolve(id).toString());
    processes.put(id, server.start(directory.resolve(id + ".log")));
  }

  private String httpPort(String id) {
    return httpPorts.get(IDS.indexOf(id)).toString();
  }

  /** Returns a member's answer, with {@code outcome} and {@code result} or {@code error}. */
  JsonObject call(String id, String path) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort(id) + path))
            .POST(HttpRequest.BodyPublishers.noBody())
            .timeout(TIMEOUT)
            .build();
    return new JsonObject(http.send(request, BodyHandlers.ofString()).body());
  }

  RaftStatus status(String id) throws IOException, InterruptedException {
    return new RaftStatus(call(id, "/status").getJsonObject("result"));
  }

  /** Waits for a condition; a failure quotes the member's log. */
  void await(String id, String goal, ManagedProcess.Condition condition)
      throws IOException, InterruptedException {
    processes.get(id).await(goal, TIMEOUT, condition);
  }

  /** Returns what all starts of the member have logged. */
  String log(String id) throws IOException {
    return processes.get(id).output();
  }

  @Override
  public void close() {
    processes.values().forEach(ManagedProcess::close);
  }
}
