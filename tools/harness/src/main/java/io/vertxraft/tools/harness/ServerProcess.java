package io.vertxraft.tools.harness;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A key-value server or a coordinator that keeps its id, port and directory across restarts. Only
 * {@link #call} and {@link #kill} may be used from other threads.
 */
public final class ServerProcess {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

  private final String id;
  private final int httpPort;
  private final Path home;
  private final Path log;
  private final List<String> jvmOptions;
  private final Map<String, String> options = new LinkedHashMap<>();
  private final Map<String, String> environment = new LinkedHashMap<>();
  private Path jar;
  private volatile ManagedProcess process;
  private boolean paused;

  /** Loaded on first use, because a client takes long to create and has threads. */
  private static final class Http {
    static final HttpClient CLIENT =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Http() {}
  }

  /**
   * Describes a server without starting it.
   *
   * @param directory receives the data in {@code ID/data} and the output in {@code ID.log}
   */
  public ServerProcess(String id, Path directory, Path jar, List<String> jvmOptions) {
    this.id = id;
    this.httpPort = FreePorts.next();
    this.home = directory.resolve(id);
    this.log = directory.resolve(id + ".log");
    this.jar = jar;
    this.jvmOptions = List.copyOf(jvmOptions);
  }

  /** Returns the node id. */
  public String id() {
    return id;
  }

  /** Returns the HTTP port on 127.0.0.1. */
  public int httpPort() {
    return httpPort;
  }

  /** Returns the parent of the data directory, which may be a mount point. */
  public Path home() {
    return home;
  }

  /** Returns the data directory. */
  public Path data() {
    return home.resolve("data");
  }

  /** Sets a flag from the next start on. */
  public ServerProcess set(String flag, String value) {
    options.put(flag, value);
    return this;
  }

  /** Asks this initial member to create the group. */
  public void requestBootstrap() throws IOException {
    Files.writeString(Files.createDirectories(data()).resolve("bootstrap"), "");
  }

  /** Sets an environment variable from the next start on. */
  public void setVariable(String name, String value) {
    environment.put(name, value);
  }

  /** Replaces the jar from the next start on. */
  public void setJar(Path serverJar) {
    jar = serverJar;
  }

  /** Starts the server without waiting for it, and logs the command. */
  public void start() throws IOException {
    Launcher server =
        Launcher.jar(jar, jvmOptions)
            .arguments("--id", id, "--data", data().toString())
            .arguments("--http", "127.0.0.1:" + httpPort)
            .environment(environment);
    options.forEach((name, value) -> server.arguments(name, value));
    Files.createDirectories(home);
    Files.writeString(log, "# " + server + System.lineSeparator(), CREATE, APPEND);
    process = server.start(log);
    paused = false;
  }

  /** Returns the process of the latest start, or null. */
  public ManagedProcess process() {
    return process;
  }

  /** Returns whether the process exists, paused or not. */
  public boolean isAlive() {
    return process != null && process.isAlive();
  }

  /** Returns whether the process exists and is not paused. */
  public boolean isAwake() {
    return isAlive() && !paused;
  }

  /** Kills the process, if there is one, and waits until it is gone. */
  public void kill() {
    if (process != null) {
      process.close();
    }
  }

  /** Sends SIGSTOP or SIGCONT. */
  public void setPaused(boolean pause) throws IOException, InterruptedException {
    process.signal(pause ? "STOP" : "CONT");
    paused = pause;
  }

  /** Returns the output of all starts so far. */
  public List<String> logLines() throws IOException {
    // Unlike Files.readAllLines, this accepts a character that a kill has truncated.
    return Files.exists(log)
        ? new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList()
        : List.of();
  }

  /**
   * Sends a request with the headers that the console's actions need, and waits for the response.
   *
   * @param json the body; empty for none
   */
  public HttpResponse<byte[]> call(String method, String path, String json) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + path))
            .timeout(CALL_TIMEOUT)
            .header("Content-Type", "application/json")
            .header("X-Raft-Console", "1")
            .method(method, BodyPublishers.ofString(json))
            .build();
    try {
      return Http.CLIENT.send(request, BodyHandlers.ofByteArray());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a response of " + id);
    }
  }

  /** Reads a resource. */
  public HttpResponse<byte[]> get(String path) throws IOException {
    return call("GET", path, "");
  }

  @Override
  public String toString() {
    return id;
  }
}
