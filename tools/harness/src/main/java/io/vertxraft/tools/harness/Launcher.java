package io.vertxraft.tools.harness;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Describes a command and starts it, any number of times. Not thread-safe. */
public final class Launcher {
  /** JVM options for several short-lived servers that share a few cores. */
  public static final List<String> LIGHT_JVM =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

  private static final Duration RUN_TIMEOUT = Duration.ofMinutes(15);

  private final ProcessBuilder builder;

  /**
   * The outcome of a command that ran to its end.
   *
   * @param output standard output and standard error, interleaved
   */
  public record Result(int exitCode, String output) {}

  private Launcher(List<String> command) {
    builder = new ProcessBuilder(new ArrayList<>(command));
  }

  /** Describes a program and its arguments. */
  public static Launcher of(List<String> command) {
    return new Launcher(command);
  }

  /** Describes a program and its arguments. */
  public static Launcher of(String... command) {
    return new Launcher(List.of(command));
  }

  /**
   * Describes a tool of the JDK that runs this code, such as {@code java} or {@code jcmd}. The
   * options in the variable {@code HARNESS_JAVA_OPTIONS}, separated by spaces, are passed to {@code
   * java}.
   */
  public static Launcher jdkTool(String name) {
    Launcher tool = of(Path.of(System.getProperty("java.home"), "bin", name).toString());
    String options = System.getenv().getOrDefault("HARNESS_JAVA_OPTIONS", "").strip();
    return name.equals("java") && !options.isEmpty()
        ? tool.arguments(options.split(" +", -1))
        : tool;
  }

  /**
   * Describes a runnable jar on the JDK that runs this code. If the directory in the variable
   * {@code HARNESS_CLASS_DATA} has a class-data archive {@code NAME.jar.jsa}, the JVM starts with
   * it.
   */
  public static Launcher jar(Path jar, List<String> jvmOptions) {
    Launcher java = jdkTool("java");
    String directory = System.getenv("HARNESS_CLASS_DATA");
    Path archive = directory == null ? null : Path.of(directory, jar.getFileName() + ".jsa");
    if (archive != null && Files.exists(archive)) {
      // The JVM ignores the archive of another jar or JDK, but would report that on standard
      // output.
      java.arguments("-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off");
    }
    return java.arguments(jvmOptions).arguments("-jar", jar.toString());
  }

  /** Appends arguments. */
  public Launcher arguments(List<String> arguments) {
    builder.command().addAll(arguments);
    return this;
  }

  /** Appends arguments. */
  public Launcher arguments(String... arguments) {
    return arguments(List.of(arguments));
  }

  /** Adds variables to the inherited environment. */
  public Launcher environment(Map<String, String> variables) {
    builder.environment().putAll(variables);
    return this;
  }

  /** Sets the working directory. */
  public Launcher directory(Path directory) {
    builder.directory(directory.toFile());
    return this;
  }

  /** Returns the program and its arguments. */
  public List<String> command() {
    return List.copyOf(builder.command());
  }

  /** Starts the command with empty input, and appends its output and errors to {@code log}. */
  public ManagedProcess start(Path log) throws IOException {
    builder.redirectInput(Redirect.PIPE);
    Process process =
        builder.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile())).start();
    process.getOutputStream().close();
    return new ManagedProcess(process, log);
  }

  /**
   * Starts the command with pipes for standard input and output, and appends its errors to {@code
   * log}. The caller must read the output, or the process blocks when the pipe is full.
   */
  public ManagedProcess startPiped(Path log) throws IOException {
    builder.redirectInput(Redirect.PIPE).redirectOutput(Redirect.PIPE).redirectErrorStream(false);
    return new ManagedProcess(builder.redirectError(Redirect.appendTo(log.toFile())).start(), log);
  }

  /**
   * Like {@link #startPiped}, but errors go to this process's, and the caller manages the child.
   */
  public Process startUnmanaged() throws IOException {
    builder.redirectInput(Redirect.PIPE).redirectOutput(Redirect.PIPE).redirectErrorStream(false);
    return builder.redirectError(Redirect.INHERIT).start();
  }

  /**
   * Runs the command to its end.
   *
   * @throws IOException if it cannot start, or exceeds the timeout and is killed
   */
  public Result run(Duration timeout) throws IOException, InterruptedException {
    Path log = Files.createTempFile("raft-harness-", ".log");
    try (ManagedProcess process = start(log)) {
      return new Result(process.awaitExit(timeout), process.output());
    } finally {
      Files.deleteIfExists(log);
    }
  }

  /**
   * Runs the command to its end and returns its output without surrounding white space.
   *
   * @throws IOException if it cannot start, takes more than 15 minutes or exits with a non-zero
   *     code
   */
  public String runChecked() throws IOException, InterruptedException {
    Result result = run(RUN_TIMEOUT);
    String output = result.output().strip();
    if (result.exitCode() != 0) {
      throw new IOException("'" + this + "' exited with code " + result.exitCode() + ": " + output);
    }
    return output;
  }

  /** Runs the command on this process's standard streams and returns its exit code. */
  public int runAttached() throws IOException, InterruptedException {
    return builder.redirectErrorStream(false).inheritIO().start().waitFor();
  }

  @Override
  public String toString() {
    return String.join(" ", builder.command());
  }
}
