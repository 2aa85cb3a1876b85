package io.vertxraft.tools.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the nodes of an example as child processes, on this process's class path. Each node's
 * standard output is relayed with its id, and its log goes to {@code ID.log}. Thread-safe.
 */
public final class LocalCluster implements AutoCloseable {
  private final Path directory;
  private final Class<?> main;
  private final List<String> ids;
  private final Function<String, List<String>> arguments;
  private final Consumer<String> output;
  private final Map<String, ManagedProcess> running = new TreeMap<>();
  private boolean isRequested;

  /**
   * Describes a cluster, without starting it.
   *
   * @param directory the working directory of the nodes, in which each has the data directory
   *     {@code ID}
   * @param main the main class of a node, which should call {@link #exitWithParent}
   * @param arguments gives the arguments of the node with an id
   * @param output receives the nodes' lines, on several threads
   */
  public LocalCluster(
      Path directory,
      Class<?> main,
      List<String> ids,
      Function<String, List<String>> arguments,
      Consumer<String> output) {
    this.directory = directory;
    this.main = main;
    this.ids = List.copyOf(ids);
    this.arguments = arguments;
    this.output = output;
  }

  /** Ends this process when the one that started it is gone, even if that was killed. */
  public static void exitWithParent() {
    daemon(
        () -> {
          try {
            System.in.transferTo(OutputStream.nullOutputStream());
          } catch (IOException e) {
            System.err.println("lost the parent process: " + e);
          }
          System.exit(0);
        });
  }

  /** Kills the nodes and deletes their directory when this process exits. */
  public static void closeOnExit(LocalCluster cluster, WorkDirectory data) {
    Runnable cleanUp =
        () -> {
          cluster.close();
          try {
            data.close();
          } catch (IOException e) {
            System.err.println("cannot delete " + data.path() + ": " + e);
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(cleanUp));
  }

  /** Starts every node that is not running. */
  public LocalCluster startAll() throws IOException {
    for (String id : ids) {
      start(id);
    }
    return this;
  }

  /** Starts a node, unless it is running. The very first start also requests the bootstrap. */
  public synchronized void start(String id) throws IOException {
    if (!isRequested) {
      isRequested = true;
      Files.writeString(Files.createDirectories(directory.resolve(id)).resolve("bootstrap"), "");
    }
    if (running.containsKey(id) && running.get(id).isAlive()) {
      return;
    }
    Launcher node =
        Launcher.jdkTool("java")
            .arguments(Launcher.LIGHT_JVM)
            .arguments("-cp", absoluteClassPath(), main.getName())
            .arguments(arguments.apply(id))
            .directory(directory);
    Path log = directory.resolve(id + ".log");
    LineProcess started = LineProcess.start(node, log, line -> output.accept(id + " | " + line));
    running.put(id, started.process());
    started.onEnd(() -> output.accept(id + " | has exited; its log is " + log));
  }

  private static String absoluteClassPath() {
    String separator = System.getProperty("path.separator");
    return String.join(
        separator,
        List.of(System.getProperty("java.class.path").split(separator)).stream()
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .toList());
  }

  /** Kills a node with SIGKILL, and waits until it is gone. */
  public synchronized void kill(String id) {
    ManagedProcess process = running.remove(id);
    if (process != null) {
      process.close();
    }
  }

  /**
   * Executes {@code kill ID} and {@code start ID} from standard input, until {@code quit}. Without
   * input it waits for a signal.
   */
  public void serveCommands() throws IOException, InterruptedException {
    String help = "Type kill ID, start ID or quit. The ids are " + String.join(", ", ids) + ".";
    output.accept(help);
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] words = line.strip().split("\\s+", -1);
      boolean namesNode = words.length == 2 && ids.contains(words[1]);
      if (words[0].equals("quit")) {
        return;
      } else if (namesNode && words[0].equals("kill")) {
        kill(words[1]);
      } else if (namesNode && words[0].equals("start")) {
        start(words[1]);
      } else {
        output.accept(help);
      }
    }
    Thread.currentThread().join();
  }

  /** Kills all nodes. */
  @Override
  public synchronized void close() {
    ids.forEach(this::kill);
  }

  private static void daemon(Runnable work) {
    Thread thread = new Thread(work, "local-cluster");
    thread.setDaemon(true);
    thread.start();
  }
}
