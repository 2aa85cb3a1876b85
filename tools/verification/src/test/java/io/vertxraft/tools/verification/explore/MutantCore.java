package io.vertxraft.tools.verification.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.RaftNode;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.testkit.impl.ChainHash;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The core with one line changed, and the explorer on top of it, in a class loader that shares
 * nothing with this one but the JDK.
 */
final class MutantCore {
  private final Path classes;

  private MutantCore(Path classes) {
    this.classes = classes;
  }

  /** Compiles the files that a mutation edits into {@code directory}. */
  static MutantCore of(Path directory, Mutation mutation) {
    try {
      Path sources = Files.createDirectories(directory.resolve("source"));
      Path classes = Files.createDirectories(directory.resolve("classes"));
      for (Mutation.Edit edit : mutation.edits) {
        compile(
            Files.writeString(sources.resolve(edit.file().getFileName()), edit.apply()), classes);
      }
      return new MutantCore(classes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void compile(Path source, Path classes) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      String path = libraries().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
      List<String> options = List.of("-proc:none", "-cp", path, "-d", classes.toString());
      boolean compiled =
          compiler
              .getTask(
                  new OutputStreamWriter(errors, StandardCharsets.UTF_8),
                  files,
                  null,
                  options,
                  null,
                  files.getJavaFileObjects(source))
              .call();
      assertThat(compiled).as("%s", errors.toString(StandardCharsets.UTF_8)).isTrue();
    }
  }

  /** Returns the output of {@link ExplorerMain} for the given arguments. */
  String explore(String... arguments) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    URL[] path =
        Stream.concat(Stream.of(classes), libraries()).map(MutantCore::url).toArray(URL[]::new);
    try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader());
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
      Class<?> main = loader.loadClass(ExplorerMain.class.getName());
      assertThat(main).isNotEqualTo(ExplorerMain.class);
      main.getMethod("run", PrintStream.class, String[].class).invoke(null, out, arguments);
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException("the explorer did not run", e);
    }
    return printed.toString(StandardCharsets.UTF_8);
  }

  private static Stream<Path> libraries() {
    return Stream.of(
            RaftCore.class, RaftNode.class, ChainHash.class, ExplorerMain.class, Future.class)
        .map(MutantCore::pathOf);
  }

  private static Path pathOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("no path to " + type, e);
    }
  }

  private static URL url(Path path) {
    try {
      return path.toUri().toURL();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
