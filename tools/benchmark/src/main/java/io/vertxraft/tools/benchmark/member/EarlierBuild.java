package io.vertxraft.tools.benchmark.member;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The jars of an earlier commit, which replace this project's libraries on a class path. */
public final class EarlierBuild {
  /** The help text of the option that names them. */
  public static final String HELP =
      "A packaged checkout of another commit, or a directory with its jars. It is measured as the"
          + " library 'earlier'.";

  /** A library; one that is not required is missing from some commits. */
  private record Artifact(String module, String id, boolean isRequired) {}

  private static final List<Artifact> ARTIFACTS =
      List.of(
          new Artifact("core", "vertx-raft-core", true),
          new Artifact("storage", "vertx-raft-leveldb", true),
          new Artifact("transport", "vertx-raft-grpc", true),
          new Artifact("consensus", "vertx-raft-consensus", false),
          new Artifact("metrics", "vertx-raft-metrics", false),
          new Artifact("web-console", "vertx-raft-console", false),
          new Artifact("server", "vertx-raft-server", false),
          new Artifact("app", "vertx-raft", false));

  /** Where a checkout's own benchmark keeps copies of the jars. */
  private static final String COPIES = "tools/benchmark/target/raft-bench-lib/";

  private EarlierBuild() {}

  /**
   * Returns the jars in a checkout or directory.
   *
   * @param directory null for no jars
   * @throws IllegalArgumentException unless it has exactly one jar of each library
   */
  public static List<Path> jars(Path directory) {
    return directory == null
        ? List.of()
        : ARTIFACTS.stream().flatMap(artifact -> jars(directory, artifact).stream()).toList();
  }

  private static List<Path> jars(Path directory, Artifact artifact) {
    Pattern name = Pattern.compile(artifact.id() + "(-[\\d.]+(-SNAPSHOT)?)?\\.jar");
    try {
      Path root = directory.toRealPath();
      List<Path> found = List.of();
      for (String place :
          List.of(artifact.module() + "/target", "", COPIES + "ours", COPIES + "app")) {
        if (found.isEmpty() && Files.isDirectory(root.resolve(place))) {
          try (Stream<Path> files = Files.list(root.resolve(place))) {
            found =
                files
                    .filter(file -> name.matcher(String.valueOf(file.getFileName())).matches())
                    .toList();
          }
        }
      }
      if (found.size() > 1 || (found.isEmpty() && artifact.isRequired())) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "--earlier is %s, which has %d jars of %s instead of one: run 'mvn clean package' there",
                directory,
                found.size(),
                artifact.id()));
      }
      return found;
    } catch (IOException | UncheckedIOException unreadable) {
      throw new IllegalArgumentException(
          "--earlier is " + directory + ", which cannot be read: " + unreadable, unreadable);
    }
  }

  /** Returns a class path with the jars in place of this project's libraries, if there are any. */
  static List<String> replace(List<String> classPath, List<Path> jars) {
    return jars.isEmpty()
        ? classPath
        : Stream.concat(
                jars.stream().map(Path::toString),
                classPath.stream().filter(entry -> !isOwnLibrary(Path.of(entry))))
            .toList();
  }

  private static boolean isOwnLibrary(Path entry) {
    if (Files.isDirectory(entry)) {
      return Files.exists(entry.resolve("io/vertxraft"))
          && !Files.exists(entry.resolve("io/vertxraft/tools"));
    }
    String name = String.valueOf(entry.getFileName());
    return name.startsWith("vertx-raft-") && !name.startsWith("vertx-raft-harness");
  }
}
