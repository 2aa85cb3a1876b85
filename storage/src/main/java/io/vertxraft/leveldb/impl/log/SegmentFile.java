package io.vertxraft.leveldb.impl.log;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes the current journal segment sequentially. Every write is page-aligned: it repeats the
 * existing content of its first page and pads its last page with zeros. The kernel therefore never
 * reads a page to modify it. Larger writes use direct I/O, because copying them into the page cache
 * dominates the CPU cost and they are rarely read back.
 *
 * <p>Confined to the writer thread. Unusable after a failure.
 */
final class SegmentFile implements AutoCloseable {
  /**
   * From this size on, a write costs more than its fsync, and preallocating zeros would double that
   * cost.
   */
  static final int LARGE_WRITE_BYTES = 32 * 1024;

  /** The size from which a write uses direct I/O. */
  static final int DIRECT_WRITE_BYTES = 4 * 1024;

  /** The alignment of writes. Direct I/O is not used on disks with larger blocks. */
  static final int PAGE_BYTES = 4096;

  private static final System.Logger LOG = Logs.of(SegmentFile.class);
  private static final int BUFFER_BYTES = 1024 * 1024;

  /** How far a short file is preallocated with zeros ahead of small writes. */
  private static final int ALLOCATION_BYTES = 1024 * 1024;

  private static final byte[] ZEROS = new byte[ALLOCATION_BYTES];

  /** Opens a file for direct I/O. */
  @FunctionalInterface
  interface Opener {
    /** Opens the file. Any exception means that direct I/O is unavailable. */
    FileChannel open(Path path) throws IOException;
  }

  private final Path path;
  private final Opener opener;
  private final FileChannel channel;
  private final ByteBuffer pages;
  private final int segmentBytes;

  /** The file offset of the buffered pages. Their content ends at the next write position. */
  private long pagesAt;

  private long fileBytes;

  /** The channel for direct I/O; null until it is needed, or if it is unavailable. */
  private FileChannel direct;

  private boolean triedDirect;
  private boolean directFails;

  /** The channel of the current write. */
  private FileChannel way;

  /** Whether a write has begun and not ended. */
  private boolean writing;

  /**
   * The offset and fill level of the buffered pages before the current write, for {@link #undo}.
   */
  private long startedAt;

  private int startedWith;

  /** Their content, saved if the current write overwrites it; else null. */
  private byte[] startedOver;

  private boolean unsynced;
  private IOException syncFailure;
  private long syncs;

  /**
   * Creates a writer that starts at the beginning of the file.
   *
   * @param channel the file, which may be preallocated
   * @param pages a buffer from {@link #pages()}, used exclusively until this file is closed
   * @param segmentBytes the expected size of the file
   * @param directIo whether large writes may bypass the page cache
   */
  SegmentFile(Path path, FileChannel channel, ByteBuffer pages, int segmentBytes, boolean directIo)
      throws IOException {
    this(path, channel, pages, segmentBytes, SegmentFile::openDirect);
    triedDirect = !directIo;
  }

  /** Creates a writer with a custom way to open the file for direct I/O. */
  SegmentFile(Path path, FileChannel channel, ByteBuffer pages, int segmentBytes, Opener opener)
      throws IOException {
    this.opener = opener;
    this.path = path;
    this.channel = channel;
    this.pages = pages.clear();
    this.segmentBytes = segmentBytes;
    this.fileBytes = channel.size();
  }

  /** Allocates an aligned buffer that successive files can reuse. */
  static ByteBuffer pages() {
    return ByteBuffer.allocateDirect(BUFFER_BYTES + PAGE_BYTES)
        .alignedSlice(PAGE_BYTES)
        .limit(BUFFER_BYTES)
        .slice();
  }

  /** Returns the offset of the next write. */
  long position() {
    return pagesAt + pages.position();
  }

  /**
   * Begins a write.
   *
   * @param bytes its total size
   */
  void begin(long bytes) throws IOException {
    if (writing) {
      throw new IOException(format("an earlier write to '%s' was interrupted", path));
    }
    writing = true;
    startedAt = pagesAt;
    startedWith = pages.position();
    startedOver = null;
    if (bytes > pages.remaining()) {
      startedOver = new byte[startedWith];
      pages.get(0, startedOver);
    }
    way = bytes < DIRECT_WRITE_BYTES ? channel : directChannel();
    if (bytes < LARGE_WRITE_BYTES && !hasLargeWrites()) {
      allocate(position() + bytes);
    }
  }

  private FileChannel directChannel() {
    if (!triedDirect) {
      triedDirect = true;
      try {
        direct = opener.open(path);
      } catch (IOException | RuntimeException e) {
        LOG.log(System.Logger.Level.DEBUG, "no direct writes to " + path, e);
      }
    }
    return direct == null || directFails ? channel : direct;
  }

  /** Adds bytes to the current write. */
  void put(byte[] bytes) throws IOException {
    put(bytes, bytes.length);
  }

  /** Adds the first {@code count} bytes to the current write. */
  void put(byte[] bytes, int count) throws IOException {
    int from = 0;
    while (from < count) {
      if (!pages.hasRemaining()) {
        writePages();
        pagesAt += pages.limit();
        pages.clear();
      }
      int length = Math.min(count - from, pages.remaining());
      pages.put(bytes, from, length);
      from += length;
    }
  }

  /** Ends the write. Its bytes are then in the file, but not yet durable. */
  void end() throws IOException {
    int used = pages.position();
    pages.put(ZEROS, 0, Math.floorMod(-used, PAGE_BYTES));
    writePages();
    fileBytes = Math.max(fileBytes, pagesAt + pages.limit());
    int kept = used / PAGE_BYTES * PAGE_BYTES;
    pages.limit(used).position(kept).compact();
    pagesAt += kept;
    unsynced = true;
    writing = false;
  }

  /**
   * Abandons the current write after the disk has filled up. The next write overwrites it, and
   * readers ignore its remains.
   */
  void undo() {
    pages.clear();
    if (startedOver != null) {
      pages.put(startedOver);
    }
    pages.position(startedWith);
    pagesAt = startedAt;
    writing = false;
  }

  private void writePages() throws IOException {
    pages.flip();
    if (way != channel) {
      try {
        SegmentFiles.writeFully(way, pages, pagesAt);
        return;
      } catch (IOException | RuntimeException e) {
        // Some file systems open a file for direct I/O but reject the writes. A real disk error
        // also occurs in the buffered write.
        LOG.log(System.Logger.Level.DEBUG, "no direct writes to " + path + " any more", e);
        directFails = true;
        way = channel;
        pages.rewind();
      }
    }
    SegmentFiles.writeFully(channel, pages, pagesAt);
  }

  /** Makes all writes durable. */
  void sync() throws IOException {
    if (syncFailure != null) {
      throw new IOException(format("an earlier sync of '%s' failed", path), syncFailure);
    }
    if (unsynced) {
      force();
      unsynced = false;
      syncs++;
    }
  }

  private void force() throws IOException {
    try {
      channel.force(false);
    } catch (IOException e) {
      syncFailure = e;
      throw e;
    }
  }

  /** Returns whether the average synced write is large, which is assumed at first. */
  boolean hasLargeWrites() {
    return position() >= syncs * LARGE_WRITE_BYTES;
  }

  /** Truncates the file at the write position. */
  void truncate() throws IOException {
    channel.truncate(position());
  }

  /**
   * Extends the file with zeros if a write would grow it, so that the next few fsyncs need not
   * update its size.
   */
  private void allocate(long writeEnd) throws IOException {
    if (writeEnd > fileBytes) {
      long target = Math.max(writeEnd, Math.min(fileBytes + ALLOCATION_BYTES, segmentBytes));
      ByteBuffer zeros = ByteBuffer.wrap(ZEROS, 0, (int) (target - writeEnd));
      SegmentFiles.writeFully(channel, zeros, writeEnd);
      fileBytes = target;
    }
  }

  private static FileChannel openDirect(Path path) throws IOException {
    long block = Files.getFileStore(path).getBlockSize();
    if (PAGE_BYTES % block != 0) {
      throw new IOException("blocks of " + block + " bytes");
    }
    return FileChannel.open(path, StandardOpenOption.WRITE, DirectIo.option());
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      if (direct != null) {
        direct.close();
      }
    }
  }
}
