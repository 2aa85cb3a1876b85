package io.vertxraft.examples.embed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertxraft.tools.harness.Launcher;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The library, installed by the README's command into a private Maven repository. */
final class InstalledLibrary {
  private static final Set<String> NOT_COPIED = Set.of("target", ".git", "data", "node_modules");

  private final Path repository;
  private final Path tree;

  InstalledLibrary(Path directory) throws Exception {
    repository = repositoryOfItsOwn(directory);
    tree = checkOut(directory.resolve("tree"));
    String install = found("`mvn ([^`]*install)`", Files.readString(root().resolve("README.md")));
    maven(tree, install.split(" ", -1));
    assertThat(repository.resolve("io/vertxraft/vertx-raft-bom")).exists();
    assertThat(repository.resolve("io/vertxraft/vertx-raft-benchmark")).doesNotExist();
  }

  static String found(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as(pattern).isTrue();
    return matcher.group(1);
  }

  void maven(Path project, String... arguments) throws Exception {
    Launcher.of("mvn", "-B", "-ntp", "-Dmaven.repo.local=" + repository)
        .arguments("-DargLine=" + String.join(" ", Launcher.LIGHT_JVM))
        .arguments(arguments)
        .directory(project)
        .runChecked();
  }

  /** Runs a script of the clone, whose Maven uses the private repository. Returns its output. */
  String script(String path, String... arguments) throws Exception {
    return Launcher.of(tree.resolve(path).toString())
        .arguments(arguments)
        .environment(Map.of("MAVEN_OPTS", "-Dmaven.repo.local=" + repository))
        .directory(tree)
        .runChecked();
  }

  /**
   * Clones the repository by its URL. Uncommitted changes would be missing, so they force a copy.
   */
  private static Path checkOut(Path to) throws Exception {
    boolean committed =
        Files.exists(root().resolve(".git"))
            && Launcher.of("git", "status", "--porcelain").directory(root()).runChecked().isEmpty();
    if (!committed) {
      return copy(root(), to);
    }
    Launcher.of("git", "clone", "--quiet", "--depth=1", root().toUri().toString(), to.toString())
        .runChecked();
    return to;
  }

  /** Links to the artifacts that this build has downloaded, except those of this project. */
  private static Path repositoryOfItsOwn(Path directory) throws Exception {
    Path jar = Path.of(Vertx.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path shared = jar.resolve("../../../../..").normalize();
    Path own = directory.resolve("repository");
    Files.createDirectories(own.resolve("io"));
    link(shared, own, "io");
    link(shared.resolve("io"), own.resolve("io"), "vertxraft");
    return own;
  }

  private static void link(Path from, Path to, String except) throws IOException {
    try (Stream<Path> all = Files.list(from)) {
      for (Path each : all.toList()) {
        if (!each.getFileName().toString().equals(except)) {
          Files.createSymbolicLink(to.resolve(each.getFileName()), each);
        }
      }
    }
  }

  static Path copy(Path from, Path to) throws IOException {
    Files.walkFileTree(
        from,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
              throws IOException {
            boolean isSource = from.relativize(folder).toString().contains("src/");
            if (NOT_COPIED.contains(folder.getFileName().toString())
                && !folder.equals(from)
                && !isSource) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            Files.createDirectories(to.resolve(from.relativize(folder).toString()));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (attributes.isRegularFile() && !file.getFileName().toString().equals(".git")) {
              Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return to;
  }

  static Path root() {
    Path path = Path.of("").toAbsolutePath();
    while (!Files.exists(path.resolve(".mvn"))) {
      path = path.getParent();
    }
    return path;
  }
}
