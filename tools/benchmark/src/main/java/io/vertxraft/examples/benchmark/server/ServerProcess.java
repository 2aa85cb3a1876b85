package io.vertxraft.examples.benchmark.server;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.examples.harness.Launcher;
import io.vertxraft.examples.harness.ManagedProcess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** A member of the key-value server. */
final class ServerProcess {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(10))
          .build();
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ManagedProcess process;

  private ServerProcess(ManagedProcess process) {
    this.process = process;
  }

  /** Fails with a remedy if the server jar is missing. */
  static void require(Path server, CommandSpec spec) {
    if (!Files.isRegularFile(server)) {
      throw new ParameterException(
          spec.commandLine(),
          String.format(
              Locale.ROOT,
              "there is no key-value server at '%s': build it, or name its jar by --server",
              server));
    }
  }

  /**
   * Starts a member.
   *
   * @param server the jar of the server
   * @param log takes what it prints
   */
  static ServerProcess start(Path server, Path log, List<String> jvmOptions, List<String> arguments)
      throws IOException {
    return new ServerProcess(Launcher.jar(server, jvmOptions).arguments(arguments).start(log));
  }

  long pid() {
    return process.handle().pid();
  }

  /** Kills it, and waits for its end. */
  void kill() {
    process.close();
  }

  /** Calls the member that serves HTTP at a port of this machine, without a body. */
  static HttpResponse<byte[]> call(String method, int port, String path) throws IOException {
    return send(request(port, path).method(method, BodyPublishers.noBody()));
  }

  /** Runs a console action and waits for its result. */
  static JsonObject act(int port, String path, JsonObject what) throws IOException {
    HttpRequest.Builder request =
        request(port, path)
            .header("Content-Type", "application/json")
            .header("X-Raft-Console", "1")
            .POST(BodyPublishers.ofString(what.encode()));
    return new JsonObject(Buffer.buffer(send(request).body()));
  }

  private static HttpRequest.Builder request(int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(TIMEOUT);
  }

  private static HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException {
    try {
      return CLIENT.send(request.build(), BodyHandlers.ofByteArray());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a member's response");
    }
  }

  /** Returns a member's state from its console. */
  static JsonObject state(int port) throws IOException {
    return new JsonObject(Buffer.buffer(call("GET", port, "/raft/api/v1/state").body()));
  }
}
