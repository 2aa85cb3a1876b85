package io.vertxraft.tools.harness;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.stream.Stream;

/**
 * A temporary directory, deleted with everything in it when closed. Blocks: not for event loops.
 */
public final class WorkDirectory implements AutoCloseable {
  private static final String PREFIX = "raft-demo-";

  private final Path path;

  private WorkDirectory(Path path) {
    this.path = path;
  }

  /** Creates a directory in the temporary directory or, if that fails, in the working directory. */
  public static WorkDirectory create() throws IOException {
    try {
      return new WorkDirectory(Files.createTempDirectory(PREFIX));
    } catch (IOException notTemporary) {
      try {
        return new WorkDirectory(Files.createTempDirectory(Path.of("").toAbsolutePath(), PREFIX));
      } catch (IOException notHere) {
        throw new IOException(remedy(), notTemporary);
      }
    }
  }

  /** Prints a remedy and exits with code 2 unless the temporary directory is writable. */
  public static void exitUnlessTemporaryIsWritable() {
    try {
      Files.delete(Files.createTempDirectory(PREFIX));
    } catch (IOException e) {
      System.err.println(remedy());
      System.exit(2);
    }
  }

  private static String remedy() {
    return "start Java with -Djava.io.tmpdir=DIR: the temporary directory '"
        + System.getProperty("java.io.tmpdir")
        + "' is not writable";
  }

  /** Whether a directory exists and is not empty. */
  public static boolean holdsData(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return false;
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.findAny().isPresent();
    }
  }

  /** Returns the directory. */
  public Path path() {
    return path;
  }

  @Override
  public void close() throws IOException {
    Files.walkFileTree(
        path,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, IOException failure)
              throws IOException {
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
