package io.vertxraft.leveldb.impl.recovery;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.FileCalls.OpenFile;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds and replaces unreadable disk sectors.
 *
 * <p>An affected file is replaced by a copy with filler bytes in those sectors. Checksums then
 * identify the lost data as for any corruption, and the group replaces it. The file also becomes
 * writable again, and LevelDB, which maps its tables into memory, cannot crash on it.
 */
public final class BadSectors {
  /** The name of a replacement while it is written. */
  static final String COPY = "readable.tmp";

  /**
   * A file with unreadable sectors.
   *
   * @param nature a description for operators
   */
  public record Found(Path file, String nature) {}

  private static final System.Logger LOG = Logs.of(BadSectors.class);

  /** Small enough to stay in the CPU cache, because this scan delays every start. */
  private static final int PIECE_BYTES = 128 * 1024;

  private static final int SECTOR_BYTES = 4096;

  /** Not zero, because zeros after the last record of a log mean that nothing was written there. */
  private static final byte FILL = (byte) 0xff;

  private final FileCalls files;
  private final ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);

  public BadSectors(FileCalls files) {
    this.files = files;
  }

  /**
   * Scans the database, journal and watermark of a directory without changing them.
   *
   * @throws IOException if a file cannot be read for another reason
   */
  public List<Found> find(Path home) throws IOException {
    return find(home, true);
  }

  private List<Found> find(Path home, boolean journalToo) throws IOException {
    List<Found> found = new ArrayList<>();
    Path watermark = home.resolve(DataDirectory.WATERMARK);
    if (Presence.isFile(watermark)) {
      look(watermark, found);
    }
    Path database = home.resolve(DataDirectory.DATABASE);
    if (Presence.isDirectory(database)) {
      List<Path> all = new ArrayList<>();
      FileTrees.walk(
          files,
          database,
          (file, kind) -> {
            // Links are skipped, but the check fails if their target cannot be examined.
            if (Presence.exists(file)
                && kind == Kind.FILE
                && isNeeded(file)
                && (journalToo || file.getParent().equals(database))) {
              all.add(file);
            }
          });
      for (Path file : all) {
        look(file, found);
      }
    }
    return found;
  }

  /** Excludes spare segments, which are never read, and LOCK, which is released by closing it. */
  private static boolean isNeeded(Path file) {
    String name = file.getFileName().toString();
    return !name.equals("LOCK") && !name.startsWith("spare-") && !name.equals("unfinished");
  }

  private void look(Path file, List<Found> found) throws IOException {
    try (OpenFile open = files.read(file)) {
      long bytes = open.bytes();
      for (long at = 0; at < bytes; at += PIECE_BYTES) {
        piece.clear().limit((int) Math.min(PIECE_BYTES, bytes - at));
        int unused = FileTrees.read(open, piece, at);
      }
    } catch (FileSystemException e) {
      if (!StorageErrors.isMediaError(e)) {
        throw e;
      }
      found.add(
          new Found(file, format("the disk cannot read all of '%s' (%s)", file, e.getReason())));
    }
  }

  /**
   * Replaces the affected files of a locked directory, and keeps the originals.
   *
   * @return whether there were any
   */
  public boolean replace(Path home) throws IOException {
    List<Found> all = find(home);
    replace(home, all);
    return !all.isEmpty();
  }

  /**
   * Replaces the affected files except for the journal, before LevelDB maps them. The journal holds
   * most of a long log, and reading its bad sectors throws an ordinary exception.
   */
  public void replaceMapped(Path home) throws IOException {
    replace(home, find(home, false));
  }

  private void replace(Path home, List<Found> all) throws IOException {
    for (Found bad : all) {
      Path copy = home.resolve(COPY);
      FileTrees.delete(files, copy);
      long lost = copyReadable(bad.file(), copy);
      Path aside = AsideFiles.link(home, bad.file());
      files.move(copy, bad.file());
      files.sync(bad.file().getParent());
      LOG.log(
          System.Logger.Level.ERROR,
          "{0}: {1} bytes are lost and treated as corrupt. {2}. Check the disk",
          bad.nature(),
          Long.toString(lost),
          aside == null
              ? "The original was not kept"
              : format("The original is kept as '%s'", aside));
    }
  }

  /** Copies the readable sectors and returns the number of lost bytes. */
  private long copyReadable(Path from, Path to) throws IOException {
    long lost = 0;
    try (OpenFile in = files.read(from);
        OpenFile out = files.create(to)) {
      long bytes = in.bytes();
      int length = PIECE_BYTES;
      int skip = SECTOR_BYTES;
      for (long at = 0; at < bytes; at += piece.limit()) {
        piece.clear().limit((int) Math.min(length, bytes - at));
        if (isRead(in, at)) {
          skip = SECTOR_BYTES;
        } else if (length > SECTOR_BYTES) {
          // Locate the error within this chunk, sector by sector.
          length = SECTOR_BYTES;
          piece.limit(0);
        } else {
          // A disk may take seconds to fail each sector, so skip increasingly large ranges.
          piece.clear().limit((int) Math.min(skip, bytes - at));
          skip = Math.min(2 * skip, PIECE_BYTES);
          lost += piece.limit();
          fill();
        }
        piece.flip();
        while (piece.hasRemaining()) {
          out.write(piece);
        }
      }
      out.sync();
    }
    return lost;
  }

  private boolean isRead(OpenFile in, long at) throws IOException {
    try {
      if (FileTrees.read(in, piece, at) == 0) {
        throw new FileSystemException("the file was truncated while it was read");
      }
      return true;
    } catch (FileSystemException e) {
      if (!StorageErrors.isMediaError(e)) {
        throw e;
      }
      return false;
    }
  }

  private void fill() {
    byte[] filling = new byte[piece.remaining()];
    Arrays.fill(filling, FILL);
    piece.put(filling);
  }
}
