package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.StorageException;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * One sequential read of a snapshot file. The data is hashed as it is read, so a file that is read
 * to its end is verified against the manifest. Confined to its reader's context.
 */
final class CheckedFile {
  private final SnapshotFile file;
  private final long lastIndex;
  private final MessageDigest digest;
  private long offset;
  private boolean over;

  /**
   * Creates a read that starts at the beginning of the file.
   *
   * @param lastIndex the snapshot's last index
   */
  CheckedFile(SnapshotFile file, long lastIndex) {
    this(file, lastIndex, Digests.sha256(), 0);
  }

  private CheckedFile(SnapshotFile file, long lastIndex, MessageDigest digest, long offset) {
    this.file = file;
    this.lastIndex = lastIndex;
    this.digest = digest;
    this.offset = offset;
  }

  String name() {
    return file.name();
  }

  /** Returns the offset of the next chunk. */
  long offset() {
    return offset;
  }

  boolean isAtEnd() {
    return offset == file.bytes();
  }

  /** Returns whether part of the file has been delivered but not yet verified. */
  boolean isUnproven() {
    return offset > 0 && !isAtEnd();
  }

  /** Returns a read that continues from the current offset; this one rejects further chunks. */
  CheckedFile rest() {
    over = true;
    return new CheckedFile(file, lastIndex, digest, offset);
  }

  /**
   * Hashes the next chunk; call before delivering it.
   *
   * @throws StorageException if the file is truncated, or is complete and has the wrong hash
   */
  void take(Buffer piece) {
    if (over) {
      throw new VertxException("the state machine has already loaded the snapshot", true);
    }
    if (piece.length() == 0) {
      throw damaged(format("is truncated at byte %d", offset));
    }
    digest.update(piece.getBytes());
    offset += piece.length();
    if (isAtEnd() && !HexFormat.of().formatHex(digest.digest()).equals(file.sha256())) {
      throw damaged("does not match the manifest");
    }
  }

  private StorageException damaged(String how) {
    return new StorageException(
        StorageException.Kind.CORRUPT,
        format(
            "file '%s' of the snapshot that ends at index %d %s, although it was verified"
                + " when the snapshot was opened: restart the member, which then uses an older"
                + " snapshot or fetches the state from the leader",
            file.name(), lastIndex, how));
  }
}
