package io.vertxraft.impl.files;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Gives a file its permissions when it is created. A later change would not shut out a process that
 * has opened it meanwhile.
 */
public final class FileModes {
  private FileModes() {}

  /**
   * Returns the attributes that give a new file these POSIX permissions, less those of the umask,
   * or none if its file system does not support them.
   */
  public static FileAttribute<?>[] of(Path path, String posix) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(posix))
        }
        : new FileAttribute<?>[0];
  }

  /** Creates a file for its owner alone, or truncates one and keeps its permissions. Blocks. */
  public static OutputStream writePrivately(Path file) throws IOException {
    return Channels.newOutputStream(
        Files.newByteChannel(
            file, Set.of(CREATE, TRUNCATE_EXISTING, WRITE), of(file, "rw-------")));
  }
}
