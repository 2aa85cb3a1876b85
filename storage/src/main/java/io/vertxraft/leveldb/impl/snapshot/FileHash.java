package io.vertxraft.leveldb.impl.snapshot;

import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.bytes.QuickChecksum;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Hashes a file chunk by chunk. */
public final class FileHash implements Closeable {
  /** Receives each chunk that is read. */
  @FunctionalInterface
  public interface Sink {
    void write(ByteBuffer piece) throws IOException;
  }

  private static final int PIECE_BYTES = 1024 * 1024;

  private final Path file;
  private final OpenFile open;
  private final long bytes;
  private final Sink sink;
  private final QuickChecksum quick = new QuickChecksum();

  /** Null if only the quick checksum is needed. */
  private MessageDigest digest = Digests.sha256();

  private ByteBuffer piece;
  private long done;
  private boolean isClosed;

  /** Opens a file to hash its current content, which is also written to {@code sink}. */
  FileHash(FileCalls files, Path file, Sink sink) throws IOException {
    this.file = file;
    this.sink = sink;
    this.open = files.read(file);
    try {
      this.bytes = open.bytes();
    } catch (Throwable e) {
      open.close();
      throw e;
    }
  }

  FileHash(FileCalls files, Path file) throws IOException {
    this(files, file, bytes -> {});
  }

  /** Omits the SHA-256 hash; call before the first chunk. */
  void onlyQuick() {
    digest = null;
  }

  /** Returns the quick checksum of the chunks so far, which the caller may continue. */
  QuickChecksum quick() {
    return quick;
  }

  /** Returns the length of the file when it was opened. */
  long bytes() {
    return bytes;
  }

  /** Hashes one chunk. Returns true if it was the last. */
  boolean step() throws IOException {
    piece = piece == null ? ByteBuffer.allocate((int) Math.min(PIECE_BYTES, bytes)) : piece;
    piece.clear().limit((int) Math.min(piece.capacity(), bytes - done));
    int read = FileTrees.read(open, piece, done);
    if (read < piece.limit()) {
      throw new FileSystemException(file.toString(), null, "it was truncated while it was read");
    }
    done += read;
    quick.update(piece.array(), read);
    if (digest != null) {
      digest.update(piece.array(), 0, read);
    }
    piece.flip();
    sink.write(piece);
    return done == bytes;
  }

  /** Returns the digest after the last chunk, so that the caller can continue it. */
  MessageDigest digest() {
    return digest;
  }

  /** Returns the checksum. Call once, after the last chunk. */
  String sha256Hex() {
    return hex(digest);
  }

  public static String hex(MessageDigest digest) {
    return HexFormat.of().formatHex(digest.digest());
  }

  @Override
  public void close() throws IOException {
    if (!isClosed) {
      isClosed = true;
      open.close();
    }
  }
}
