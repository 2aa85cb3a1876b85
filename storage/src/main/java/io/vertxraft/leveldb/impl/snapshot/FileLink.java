package io.vertxraft.leveldb.impl.snapshot;

import io.vertxraft.impl.bytes.QuickChecksum;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.spi.SnapshotFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Gives a file a further name, in steps: by a hard link, or by a copy if that fails. The content is
 * verified, unless a trusted file is linked. Nothing is synced.
 */
final class FileLink implements Closeable {
  private static final System.Logger LOG = Logs.of(FileLink.class);

  private final FileCalls files;
  private final SnapshotSpaceGuard room;
  private final Path source;
  private final Path target;
  private final SnapshotFile file;
  private final boolean isTrusted;
  private FileCheck check;
  private OpenFile copy;
  private boolean isLinked;

  FileLink(GroupSnapshots group, Path source, Path target, SnapshotFile file, boolean isTrusted) {
    this.files = group.files();
    this.room = group.room();
    this.source = source;
    this.target = target;
    this.file = file;
    this.isTrusted = isTrusted;
  }

  /**
   * Takes the next step. After a failure, the caller closes this and deletes the target.
   *
   * @return true if the target is complete
   * @throws StorageException CORRUPT if the source is not what its description says
   */
  boolean step() throws IOException {
    if (check == null) {
      begin();
      if (isUnread()) {
        check.requireLength();
      }
      return isUnread();
    }
    if (!check.step()) {
      return false;
    }
    close();
    return true;
  }

  private void begin() throws IOException {
    try {
      files.link(target, source);
      isLinked = true;
      check = new FileCheck(files, target, file);
      return;
    } catch (UnsupportedOperationException | IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "copying a file that cannot be linked", e);
      FileTrees.delete(files, target);
    }
    room.require(file.bytes());
    copy = files.create(target);
    check = new FileCheck(files, source, file, piece -> FileTrees.write(copy, target, piece));
  }

  boolean isLinked() {
    return isLinked;
  }

  /** Returns whether the content is taken on trust. */
  boolean isUnread() {
    return isLinked && isTrusted;
  }

  /** Returns the quick checksum of the complete target; null if it is unread. */
  QuickChecksum quick() {
    return isUnread() ? null : check.quick();
  }

  @Override
  public void close() throws IOException {
    FileCheck openCheck = check;
    OpenFile openCopy = copy;
    copy = null;
    try (openCheck;
        openCopy) {
      // Closes both, even if one fails.
    }
  }
}
