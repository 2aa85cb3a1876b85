package io.vertxraft.leveldb.impl.log;

import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.leveldb.impl.directory.GroupNumbers;
import io.vertxraft.leveldb.impl.directory.Magic;
import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.log.WatermarkEntry.Mark;
import io.vertxraft.leveldb.impl.log.WatermarkEntry.Promise;
import io.vertxraft.protocol.HardState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * An independent record of each group's hard state and acknowledged log position, outside LevelDB.
 * LevelDB opens without an error if its log was deleted or truncated between two records, so only
 * an external record can detect that loss. It also preserves the term and vote, without which a
 * member that lost its log cannot safely continue.
 *
 * <p>Each group has four sectors of 512 bytes, at the position of its {@linkplain GroupNumbers
 * slot}. Two hold its <b>promise</b> (term and vote). They are written alternately and synced
 * before a change is acknowledged, so the promise is exact whatever happens to the other sectors or
 * the database.
 *
 * <p>The other two hold its <b>mark</b> (the acknowledged position). They are written alternately
 * after each synced batch and before its acknowledgements, but synced only once a second. A mark
 * therefore survives a process crash, and after a power failure it is still a recent lower bound.
 * Its sequence counts every change other than appends, so a truncation never has to lower the mark;
 * between two changes the log only grows.
 *
 * <pre>
 *   promise                                  mark
 *   0   u32  'RHS' 1                         0   u32  'RMK' 1
 *   4   u32  group number                    4   u32  group number
 *   8   u64  sequence of the change          8   u64  sequence of the last change
 *   16  u64  term                            16  u64  last index
 *   24  u8   length and bytes of group id    24  u64  term of the last entry
 *   96  u8   length and bytes of votedFor,   32       zeros
 *            length 255 for none
 *   508 u32  CRC32C over all before          508 u32  CRC32C over all before
 * </pre>
 */
public final class Watermark implements AutoCloseable {
  /** The maximum size of a group id or a vote. */
  public static final int ID_BYTES_MAX = 64;

  private static final int PROMISE_MAGIC = 0x52485301;
  private static final int MARK_MAGIC = 0x524d4b01;
  private static final int SECTOR_BYTES = 512;
  private static final int SECTORS_PER_GROUP = 4;
  private static final int SLOTS_PER_READ = 64;
  private static final int BLOCK_BYTES = 4096;
  private static final int NUMBER_AT = 4;
  private static final int CRC_AT = 508;
  private static final int GROUP_ID_AT = 24;
  private static final int VOTE_AT = 96;
  private static final int NO_VOTE = 255;
  private static final long SYNC_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final FileChannel channel;
  private final Map<Integer, Integer> promiseTurns = new HashMap<>();
  private final Map<Integer, Integer> markTurns = new HashMap<>();
  private final ByteBuffer markSector = ByteBuffer.allocate(SECTOR_BYTES);
  private boolean unsynced;
  private long lastSyncNanos;

  private Watermark(FileChannel channel, long nowNanos) {
    this.channel = channel;
    this.lastSyncNanos = nowNanos;
  }

  /**
   * Reads like {@link #read} and makes what was read durable, because a start acts on these terms
   * and votes.
   */
  public static Map<Integer, WatermarkEntry> readDurably(Path file) throws IOException {
    if (Presence.exists(file)) {
      FileRewriter.replace(file, Files.readAllBytes(file));
    }
    return read(file);
  }

  /** Reads the entries by group number without changing the file. Empty if there is no file. */
  public static Map<Integer, WatermarkEntry> read(Path file) throws IOException {
    if (!Presence.exists(file)) {
      return new TreeMap<>();
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return new Watermark(channel, 0).load();
    }
  }

  /**
   * Opens the file for writing.
   *
   * @param nowNanos time on the clock of {@link #syncIfDue}
   */
  public static Watermark open(Path file, long nowNanos) throws IOException {
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      Watermark watermark = new Watermark(channel, nowNanos);
      watermark.load();
      return watermark;
    } catch (Throwable e) {
      channel.close();
      throw e;
    }
  }

  private Map<Integer, WatermarkEntry> load() throws IOException {
    Map<Integer, WatermarkEntry> entries = new TreeMap<>();
    long sectors = (channel.size() + SECTOR_BYTES - 1) / SECTOR_BYTES;
    int groups = (int) ((sectors + SECTORS_PER_GROUP - 1) / SECTORS_PER_GROUP);
    ByteBuffer chunk = ByteBuffer.allocate(SLOTS_PER_READ * SECTORS_PER_GROUP * SECTOR_BYTES);
    for (int slot = 1; slot <= groups; slot++) {
      if ((slot - 1) % SLOTS_PER_READ == 0) {
        fill(chunk.clear(), position(slot, 0));
      }
      ByteBuffer[] found = new ByteBuffer[SECTORS_PER_GROUP];
      int group = 0;
      for (int i = 0; i < found.length; i++) {
        found[i] = sector(chunk, slot, i, i < 2 ? PROMISE_MAGIC : MARK_MAGIC);
        group = found[i] == null ? group : Math.max(group, found[i].getInt(NUMBER_AT));
      }
      Promise promise = null;
      Mark mark = null;
      for (int turn = 0; turn < 2; turn++) {
        Promise promiseHere = promise(owned(found[turn], group));
        if (promiseHere != null
            && (promise == null || promise.sequence() <= promiseHere.sequence())) {
          promise = promiseHere;
          promiseTurns.put(slot, 1 - turn);
        }
        Mark markHere = mark(owned(found[2 + turn], group));
        if (markHere != null && (mark == null || !markHere.isBefore(mark))) {
          mark = markHere;
          markTurns.put(slot, 1 - turn);
        }
      }
      if (promise != null || mark != null) {
        entries.put(group, new WatermarkEntry(promise, mark));
      }
    }
    return entries;
  }

  /** Returns null instead of a sector that an earlier group has left in the slot. */
  private static ByteBuffer owned(ByteBuffer sector, int group) {
    return sector != null && sector.getInt(NUMBER_AT) == group ? sector : null;
  }

  private void fill(ByteBuffer chunk, long at) throws IOException {
    while (chunk.hasRemaining() && channel.read(chunk, at + chunk.position()) >= 0) {
      // A read may return fewer bytes than requested.
    }
    chunk.flip();
  }

  /** Returns a sector of the chunk that holds its slot, or null if it is invalid. */
  private static ByteBuffer sector(ByteBuffer chunk, int slot, int sector, int magic) {
    int at = (int) (position(slot, sector) % chunk.capacity());
    if (at + SECTOR_BYTES > chunk.limit()) {
      return null;
    }
    ByteBuffer bytes = ByteBuffer.wrap(Arrays.copyOfRange(chunk.array(), at, at + SECTOR_BYTES));
    if (bytes.getInt(CRC_AT) != Digests.crc32c(bytes.array(), 0, CRC_AT)) {
      return null;
    }
    Magic.requireNotLater("a sector of the watermark", bytes.getInt(0), magic);
    boolean fits = bytes.getInt(0) == magic && GroupNumbers.slot(bytes.getInt(NUMBER_AT)) == slot;
    return fits ? bytes : null;
  }

  private static Promise promise(ByteBuffer sector) {
    return sector == null
        ? null
        : new Promise(
            id(sector, GROUP_ID_AT),
            sector.getLong(8),
            new HardState(sector.getLong(16), id(sector, VOTE_AT)));
  }

  private static Mark mark(ByteBuffer sector) {
    return sector == null
        ? null
        : new Mark(sector.getLong(8), sector.getLong(16), sector.getLong(24));
  }

  private static String id(ByteBuffer sector, int at) {
    int length = Byte.toUnsignedInt(sector.get(at));
    return length == NO_VOTE
        ? null
        : new String(
            sector.array(), at + 1, Math.min(length, ID_BYTES_MAX), StandardCharsets.UTF_8);
  }

  /**
   * Preallocates the sectors of all slots up to this one, so that later writes need no disk space.
   *
   * @throws ShortageException if the disk is full
   */
  public void reserve(int slot) throws IOException {
    long size = channel.size();
    long end = (position(slot + 1, 0) + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    if (size < end) {
      ByteBuffer zeros = ByteBuffer.allocate((int) (end - size));
      ShortageException.repeatable(
          () -> {
            SegmentFiles.writeFully(channel, zeros, size);
            return null;
          });
    }
  }

  /** Replaces the promise of a group. Exact only once {@link #sync} has returned. */
  public void promise(int group, Promise promise) throws IOException {
    ByteBuffer sector = ByteBuffer.allocate(SECTOR_BYTES);
    sector.putInt(PROMISE_MAGIC).putInt(group).putLong(promise.sequence());
    sector.putLong(promise.hardState().term());
    putId(sector, GROUP_ID_AT, promise.groupId());
    putId(sector, VOTE_AT, promise.hardState().votedFor());
    int slot = GroupNumbers.slot(group);
    int turn = promiseTurns.getOrDefault(slot, 0);
    write(sector, slot, turn);
    promiseTurns.put(slot, 1 - turn);
  }

  private static void putId(ByteBuffer sector, int at, String id) {
    byte[] bytes = id == null ? new byte[0] : id.getBytes(StandardCharsets.UTF_8);
    sector.position(at).put((byte) (id == null ? NO_VOTE : bytes.length)).put(bytes);
  }

  /** Replaces the mark of a group, unsynced. */
  public void mark(int group, Mark mark) throws IOException {
    ByteBuffer sector = markSector.clear();
    sector.putInt(MARK_MAGIC).putInt(group).putLong(mark.sequence());
    sector.putLong(mark.last()).putLong(mark.lastTerm());
    int slot = GroupNumbers.slot(group);
    int turn = markTurns.getOrDefault(slot, 0);
    write(sector, slot, 2 + turn);
    markTurns.put(slot, 1 - turn);
  }

  private void write(ByteBuffer sector, int slot, int number) throws IOException {
    sector.putInt(CRC_AT, Digests.crc32c(sector.array(), 0, CRC_AT));
    sector.clear();
    long at = position(slot, number);
    while (sector.hasRemaining()) {
      channel.write(sector, at + sector.position());
    }
    unsynced = true;
  }

  private static long position(int slot, int sector) {
    return ((slot - 1L) * SECTORS_PER_GROUP + sector) * SECTOR_BYTES;
  }

  /** Makes everything written so far durable. */
  public void sync() throws IOException {
    channel.force(false);
    unsynced = false;
  }

  /**
   * Syncs the file if it has new marks and a second has passed since this method last did.
   *
   * @param nowNanos the time on a monotonic clock
   * @return whether it was synced
   */
  public boolean syncIfDue(long nowNanos) throws IOException {
    if (!unsynced || nowNanos - lastSyncNanos < SYNC_INTERVAL_NANOS) {
      return false;
    }
    sync();
    lastSyncNanos = nowNanos;
    return true;
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      channel.force(true);
    }
  }
}
