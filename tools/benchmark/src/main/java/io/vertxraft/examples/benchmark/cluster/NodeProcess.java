package io.vertxraft.examples.benchmark.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertxraft.examples.benchmark.cluster.node.NodeMain;
import io.vertxraft.examples.benchmark.cluster.node.NodeSetup;
import io.vertxraft.examples.benchmark.member.JavaCommand;
import io.vertxraft.examples.harness.Launcher;
import io.vertxraft.examples.harness.ManagedProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Controls the process of a {@link NodeMain}. Thread-safe. */
final class NodeProcess implements AutoCloseable {
  private static final String MAIN = NodeSetup.class.getPackageName() + ".NodeMain";
  private static final long REPLY_SECONDS = 120;

  private final NodeSetup setup;
  private final Path log;
  private final ManagedProcess process;
  private final PrintStream input;
  private final AtomicLong ids = new AtomicLong();
  private final Map<String, CompletableFuture<String>> pending = new ConcurrentHashMap<>();
  private volatile boolean ended;

  /** Starts a node without waiting for it. Commands wait until it has joined. */
  NodeProcess(NodeSetup setup, List<String> jvmOptions) throws IOException {
    this.setup = setup;
    log = Files.createDirectories(setup.directory()).resolve("node.log");
    List<String> command =
        JavaCommand.of(setup.manager().libraries(), jvmOptions, MAIN, setup.arguments());
    process = Launcher.of(command).startPiped(log);
    input = new PrintStream(process.stdin(), true, UTF_8);
    Thread reader = new Thread(this::read, "replies of " + setup.name());
    reader.setDaemon(true);
    reader.start();
  }

  private void read() {
    String why = "has ended";
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(process.stdout(), UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(NodeMain.MARK)) {
          complete(line.substring(NodeMain.MARK.length()).split(" ", 3));
        }
      }
    } catch (IOException e) {
      why = "cannot be read: " + e;
    }
    ended = true;
    RuntimeException failure = failure(why);
    pending.values().forEach(reply -> reply.completeExceptionally(failure));
  }

  private void complete(String[] words) {
    CompletableFuture<String> reply = pending.remove(words[0]);
    if (reply != null && words[1].equals(NodeMain.OK)) {
      reply.complete(words[2]);
    } else if (reply != null) {
      reply.completeExceptionally(failure("replied " + words[2]));
    }
  }

  private RuntimeException failure(String what) {
    return new IllegalStateException(
        setup.manager().key() + " node " + setup.name() + " " + what + " (see " + log + ")");
  }

  /** Sends a command and its arguments, which must not contain spaces. */
  CompletableFuture<String> ask(Object... words) {
    String id = Long.toString(ids.incrementAndGet());
    CompletableFuture<String> reply = new CompletableFuture<>();
    pending.put(id, reply);
    if (ended) {
      reply.completeExceptionally(failure("has ended"));
    }
    StringBuilder line = new StringBuilder(id);
    for (Object word : words) {
      line.append(' ').append(word);
    }
    input.println(line);
    return reply;
  }

  /** Sends a command and waits for its reply. */
  String call(Object... words) {
    return await(ask(words));
  }

  /** Waits up to two minutes for a reply, and throws a {@code CompletionException} on failure. */
  static String await(CompletableFuture<String> reply) {
    return reply.orTimeout(REPLY_SECONDS, TimeUnit.SECONDS).join();
  }

  /** Returns how the node was started. */
  NodeSetup setup() {
    return setup;
  }

  /** Returns the process. */
  ManagedProcess process() {
    return process;
  }

  /** Kills the process. */
  @Override
  public void close() {
    process.close();
  }
}
