package io.vertxraft.tools.benchmark.member;

import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.harness.Launcher;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Command lines of processes that have the libraries of one peer: its own first, then the harness.
 */
public final class JavaCommand {
  private static final String LIBRARIES = "raft-bench-lib";

  private JavaCommand() {}

  /**
   * A command line.
   *
   * @param peers directories of libraries to have
   * @param options for the JVM
   * @param main name of the main class
   */
  public static List<String> of(
      List<String> peers, List<String> options, String main, List<String> arguments) {
    return command(classPath(peers), options, main, arguments);
  }

  /**
   * Returns the command line of a member.
   *
   * @param earlierJars the jars of {@link Library#EARLIER}; ignored for other libraries
   */
  public static List<String> of(
      Library library,
      List<Path> earlierJars,
      List<String> options,
      Class<?> main,
      List<String> arguments) {
    List<Path> ownJars = library == Library.EARLIER ? earlierJars : List.of();
    return of(library.libraries(), ownJars, options, main, arguments);
  }

  /**
   * Returns the command line of a member.
   *
   * @param ownJars replace this project's libraries, if there are any
   */
  public static List<String> of(
      List<String> peers,
      List<Path> ownJars,
      List<String> options,
      Class<?> main,
      List<String> arguments) {
    List<String> classPath = EarlierBuild.replace(classPath(peers), ownJars);
    List<String> all = new ArrayList<>(options);
    all.add(JvmTime.JVM_OPTION);
    // The DNS client of Vert.x would open a UDP socket on all interfaces.
    all.add("-Dvertx.disableDnsResolver=true");
    return command(classPath, all, main.getName(), arguments);
  }

  private static List<String> command(
      List<String> classPath, List<String> options, String main, List<String> arguments) {
    List<String> command = new ArrayList<>(Launcher.jdkTool("java").command());
    command.addAll(options);
    if (Runtime.version().feature() >= 22) {
      command.add("--enable-native-access=ALL-UNNAMED");
    }
    if (Runtime.version().feature() >= 24) {
      command.add("--sun-misc-unsafe-memory-access=allow");
    }
    command.add("-cp");
    command.add(String.join(File.pathSeparator, classPath));
    command.add(main);
    command.addAll(arguments);
    return command;
  }

  private static List<String> classPath(List<String> peers) {
    Path jar = here();
    if (Files.isDirectory(jar)) {
      // In a build or an editor everything is on one class path.
      return List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    }
    List<String> parts = new ArrayList<>();
    for (String peer : peers) {
      parts.addAll(jars(jar.resolveSibling(LIBRARIES).resolve(peer)));
    }
    parts.addAll(jars(jar.resolveSibling(LIBRARIES).resolve("harness")));
    parts.add(jar.toString());
    return parts;
  }

  private static List<String> jars(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(Path::toString).filter(name -> name.endsWith(".jar")).sorted().toList();
    } catch (IOException missing) {
      throw new IllegalStateException(
          "the libraries in "
              + directory
              + " cannot be read: keep the jar beside its directory "
              + LIBRARIES
              + ", or build it again",
          missing);
    }
  }

  private static Path here() {
    try {
      return Path.of(JavaCommand.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
