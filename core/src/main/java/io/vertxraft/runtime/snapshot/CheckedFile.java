package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.bytes.QuickChecksum;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StoredSnapshot;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One sequential read of a snapshot file. The data is hashed as it is read, so a file that is read
 * to its end is verified against the manifest. Confined to its reader's context.
 */
final class CheckedFile {
  private final SnapshotFile file;
  private final long lastIndex;
  private final Check check;
  private long offset;
  private boolean over;

  /** Takes the content in order, and tells at its end whether it is right. */
  private record Check(Consumer<byte[]> update, BooleanSupplier matches) {}

  /** Creates a read that starts at the beginning of the file. */
  CheckedFile(SnapshotFile file, StoredSnapshot snapshot) {
    this(file, snapshot.manifest().lastIndex(), checkOf(file, snapshot), 0);
  }

  private CheckedFile(SnapshotFile file, long lastIndex, Check check, long offset) {
    this.file = file;
    this.lastIndex = lastIndex;
    this.check = check;
    this.offset = offset;
  }

  private static Check checkOf(SnapshotFile file, StoredSnapshot snapshot) {
    if (snapshot instanceof QuickChecksum.Source verified) {
      QuickChecksum sum = new QuickChecksum();
      return new Check(
          bytes -> sum.update(bytes, bytes.length),
          () -> sum.value() == verified.quickChecksum(file.name()));
    }
    MessageDigest digest = Digests.sha256();
    return new Check(
        digest::update, () -> HexFormat.of().formatHex(digest.digest()).equals(file.sha256()));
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
    return new CheckedFile(file, lastIndex, check, offset);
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
    check.update().accept(piece.getBytes());
    offset += piece.length();
    if (isAtEnd() && !check.matches().getAsBoolean()) {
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
