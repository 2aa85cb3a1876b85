package io.vertxraft.tools.benchmark.cluster;

import io.vertxraft.tools.benchmark.cluster.node.NodeMain;
import io.vertxraft.tools.benchmark.cluster.node.NodeSetup;
import io.vertxraft.tools.benchmark.member.JavaCommand;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.LineProcess;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Matches the replies of a {@link NodeMain} with its commands. Thread-safe. */
final class NodeProcess implements AutoCloseable {
  private static final String MAIN = NodeSetup.class.getPackageName() + ".NodeMain";
  private static final long REPLY_SECONDS = 120;

  private final NodeSetup setup;
  private final Path log;
  private final LineProcess lines;
  private final AtomicLong ids = new AtomicLong();
  private final Map<String, CompletableFuture<String>> pending = new ConcurrentHashMap<>();

  /** Starts a node without waiting for it. Commands wait until it has joined. */
  NodeProcess(NodeSetup setup, List<String> jvmOptions) throws IOException {
    this.setup = setup;
    log = Files.createDirectories(setup.directory()).resolve("node.log");
    List<String> command =
        JavaCommand.of(setup.manager().libraries(), jvmOptions, MAIN, setup.arguments());
    lines = LineProcess.start(Launcher.of(command), log, this::receive);
    lines.onEnd(
        () -> pending.values().forEach(reply -> reply.completeExceptionally(failure("has ended"))));
  }

  private void receive(String line) {
    if (!line.startsWith(NodeMain.MARK)) {
      return;
    }
    String[] words = line.substring(NodeMain.MARK.length()).split(" ", 3);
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
    if (lines.hasEnded()) {
      reply.completeExceptionally(failure("has ended"));
    }
    StringBuilder line = new StringBuilder(id);
    for (Object word : words) {
      line.append(' ').append(word);
    }
    lines.send(line.toString());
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
    return lines.process();
  }

  /** Kills the process. */
  @Override
  public void close() {
    process().close();
  }
}
