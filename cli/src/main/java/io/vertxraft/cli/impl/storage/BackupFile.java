package io.vertxraft.cli.impl.storage;

import io.vertxraft.cli.impl.output.Progress;
import io.vertxraft.cli.impl.output.ProgressStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A backup file that is being written. It has a hidden temporary name, and is readable only by its
 * owner. It gets its real name when it is durable and verified.
 */
public final class BackupFile implements Closeable {
  private final Path target;
  private final Path partial;
  private final FileChannel channel;

  /** Creates the temporary file; fails if the target exists. */
  public BackupFile(Path target) throws IOException {
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(target.toString());
    }
    this.target = target;
    this.partial =
        Files.createTempFile(target.toAbsolutePath().getParent(), ".raftctl-", ".partial");
    // Covers Ctrl-C and SIGTERM.
    partial.toFile().deleteOnExit();
    this.channel = FileChannel.open(partial, StandardOpenOption.WRITE);
  }

  public OutputStream out() {
    return Channels.newOutputStream(channel);
  }

  /** Syncs the file, verifies it by reading it back, and renames it. */
  public void publish(Progress progress) throws IOException {
    channel.force(true);
    channel.close();
    BackupReport unused =
        BackupReport.verify(new ProgressStream(partial, progress), partial.toString());
    Files.move(partial, target);
    if (target.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (FileChannel directory = FileChannel.open(partial.getParent())) {
        directory.force(true);
      }
    }
  }

  /** Deletes the file unless it was published. */
  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(partial);
  }
}
