package io.vertxraft.leveldb.impl.directory;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.logging.Logs;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The events of all groups in one append-only file. One scan finds the position of every record;
 * only these positions stay in memory. The scan skips corrupt and torn records, and those of
 * deleted groups, whose {@linkplain GroupNumbers numbers} are never reused.
 *
 * <pre>
 *   file     u32 'REL' 1, records
 *   record   u32 CRC32C of the rest, u32 group number, u32 length, event
 * </pre>
 *
 * <p>Half of each size limit is retained, and the file is rewritten once it is twice as large as
 * what it retains. A rewrite drops the oldest events of the groups that have the most, so that a
 * flapping group cannot displace the others. Not thread-safe.
 */
final class EventLog implements AutoCloseable {
  static final String NAME = "history";

  private static final System.Logger LOG = Logs.of(EventLog.class);
  private static final String REWRITTEN = "history.tmp";
  private static final int MAGIC_AND_VERSION = 0x52454c01;
  private static final int HEADER_BYTES = 4;
  private static final int GROUP_AT = 4;
  private static final int LENGTH_AT = 8;
  private static final int RECORD_HEADER_BYTES = 12;
  private static final int RECORD_BYTES_MAX = 64 * 1024;

  @SuppressWarnings("ArrayRecordComponent")
  record Event(int group, byte[] bytes) {}

  /** Is notified of a group whose oldest events have been dropped. */
  @FunctionalInterface
  interface Trimmed {
    void accept(int group) throws IOException;
  }

  /** The offsets and sizes of one group's records, oldest first. */
  private static final class Index {
    private int[] pairs = {};
    int count;
    long bytes;

    void add(long offset, int size) {
      if (2 * count == pairs.length) {
        pairs = Arrays.copyOf(pairs, Math.max(8, 2 * pairs.length));
      }
      pairs[2 * count] = Math.toIntExact(offset);
      pairs[2 * count++ + 1] = size;
      bytes += size;
    }

    int offset(int record) {
      return pairs[2 * record];
    }

    int size(int record) {
      return pairs[2 * record + 1];
    }

    /** Returns the first of the newest records that together fit into a size. */
    int firstWithin(long bytesMax) {
      int first = 0;
      for (long left = bytes; left > bytesMax; first++) {
        left -= size(first);
      }
      return first;
    }
  }

  private final Path file;
  private final int groupRetainedMax;
  private final int retainedMax;
  private final Trimmed trimmed;
  private Map<Integer, Index> groups = new HashMap<>();

  /** The bytes of all groups, each counted up to {@link #groupRetainedMax}. */
  private long wantedBytes;

  private FileChannel channel;
  private long end;

  /** Whether this instance has written the header, which also repairs a corrupt one. */
  private boolean hasHeader;

  EventLog(Path directory, int groupBytesMax, int bytesMax, Trimmed trimmed) {
    this.file = directory.resolve(NAME);
    this.groupRetainedMax = groupBytesMax / 2;
    this.retainedMax = bytesMax / 2;
    this.trimmed = trimmed;
  }

  /** Forgets a group. Its records stay in the file until the next rewrite. */
  void remove(int group) {
    Index index = groups.remove(group);
    wantedBytes -= index == null ? 0 : wanted(index);
  }

  private long wanted(Index index) {
    return Math.min(index.bytes, groupRetainedMax);
  }

  /** Opens or creates the file and finds the records of these groups. Can be retried. */
  void open(Collection<Integer> live) throws IOException {
    Files.deleteIfExists(file.resolveSibling(REWRITTEN));
    end = channel().size();
    live.forEach(group -> groups.put(group, new Index()));
    try {
      scan();
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "cannot read all of " + file, e);
    }
  }

  private FileChannel channel() throws IOException {
    if (channel == null) {
      channel = FileChannel.open(file, CREATE, READ, WRITE);
    }
    return channel;
  }

  private void scan() throws IOException {
    ByteBuffer window = ByteBuffer.allocate(4 * RECORD_BYTES_MAX);
    long at = HEADER_BYTES;
    while (at < end && at < Integer.MAX_VALUE - window.capacity()) {
      fill(window.clear(), at);
      // A record that starts after this offset may continue beyond the window.
      int last = window.limit() - (window.limit() == window.capacity() ? RECORD_BYTES_MAX : 0);
      int offset = 0;
      do {
        int size = recordSize(window, offset);
        if (size > 0 && groups.containsKey(window.getInt(offset + GROUP_AT))) {
          index(window.getInt(offset + GROUP_AT), at + offset, size);
        }
        offset += Math.max(1, size);
      } while (offset < last);
      at += offset;
    }
  }

  /** Reads until the buffer is full or the file ends, and flips the buffer. */
  private void fill(ByteBuffer buffer, long at) throws IOException {
    while (buffer.hasRemaining() && channel().read(buffer, at + buffer.position()) >= 0) {
      // A read may return fewer bytes than requested.
    }
    buffer.flip();
  }

  /** Returns the size of the intact record at an offset, or 0 if there is none. */
  private static int recordSize(ByteBuffer bytes, int at) {
    int lengthMax = Math.min(RECORD_BYTES_MAX, bytes.limit() - at) - RECORD_HEADER_BYTES;
    if (lengthMax < 0 || bytes.getInt(at + GROUP_AT) <= 0) {
      return 0;
    }
    int length = bytes.getInt(at + LENGTH_AT);
    if (length < 0 || length > lengthMax) {
      return 0;
    }
    int size = RECORD_HEADER_BYTES + length;
    return bytes.getInt(at) == checksum(bytes, at, size) ? size : 0;
  }

  private static int checksum(ByteBuffer bytes, int at, int size) {
    return Digests.crc32c(bytes.array(), at + GROUP_AT, size - GROUP_AT);
  }

  private void index(int group, long offset, int size) {
    Index index = groups.computeIfAbsent(group, number -> new Index());
    wantedBytes -= wanted(index);
    index.add(offset, size);
    wantedBytes += wanted(index);
  }

  /** Appends events with one write, except oversized ones. */
  void append(List<Event> events) throws IOException {
    if (events.isEmpty()) {
      return;
    }
    // Fails again after a failed rewrite, so that the file does not grow any further.
    rewriteIfDue();
    if (!hasHeader) {
      DataDirectory.write(channel(), header(), 0);
      hasHeader = true;
      end = Math.max(end, HEADER_BYTES);
    }
    int sizeMax = Math.min(RECORD_BYTES_MAX, groupRetainedMax);
    List<Event> accepted = events.stream().filter(event -> size(event) <= sizeMax).toList();
    ByteArrayOutputStream records = new ByteArrayOutputStream();
    accepted.forEach(event -> records.writeBytes(encode(event)));
    DataDirectory.write(channel(), records.toByteArray(), end);
    for (Event event : accepted) {
      index(event.group(), end, size(event));
      end += size(event);
    }
    rewriteIfDue();
  }

  private static byte[] header() {
    return ByteBuffer.allocate(HEADER_BYTES).putInt(MAGIC_AND_VERSION).array();
  }

  private static int size(Event event) {
    return RECORD_HEADER_BYTES + event.bytes().length;
  }

  private static byte[] encode(Event event) {
    ByteBuffer record = ByteBuffer.allocate(size(event));
    record.putInt(0).putInt(event.group()).putInt(event.bytes().length).put(event.bytes());
    return record.putInt(0, checksum(record, 0, size(event))).array();
  }

  /** Returns the events of a group, oldest first. */
  List<byte[]> read(int group) throws IOException {
    Index index = groups.getOrDefault(group, new Index());
    List<byte[]> events = new ArrayList<>(index.count);
    for (int i = 0; i < index.count; i++) {
      byte[] record = record(group, index, i);
      if (record != null) {
        events.add(Arrays.copyOfRange(record, RECORD_HEADER_BYTES, record.length));
      }
    }
    return events;
  }

  /** Reads a record. Returns null if it has become corrupt or unreadable. */
  private byte[] record(int group, Index index, int number) throws IOException {
    ByteBuffer record = ByteBuffer.allocate(index.size(number));
    try {
      fill(record, index.offset(number));
    } catch (IOException e) {
      if (!StorageErrors.isMediaError(e)) {
        throw e;
      }
      return null;
    }
    boolean intact = recordSize(record, 0) == record.capacity() && record.getInt(GROUP_AT) == group;
    return intact ? record.array() : null;
  }

  /** Rewrites the file if that at least halves it. */
  void rewriteIfDue() throws IOException {
    if (end - HEADER_BYTES > 2 * Math.min(wantedBytes, retainedMax)) {
      rewrite();
    }
  }

  /** Replaces the file by one with only the retained records. */
  void rewrite() throws IOException {
    long share = share();
    Path rewritten = file.resolveSibling(REWRITTEN);
    Map<Integer, Index> before = groups;
    try {
      Map<Integer, Index> kept = copy(rewritten, share);
      // Windows cannot replace an open file.
      close();
      Files.move(rewritten, file, StandardCopyOption.ATOMIC_MOVE);
      groups = kept;
    } finally {
      if (groups == before) {
        Files.deleteIfExists(rewritten);
      }
    }
    wantedBytes = groups.values().stream().mapToLong(this::wanted).sum();
    end = HEADER_BYTES + wantedBytes;
    for (Map.Entry<Integer, Index> group : before.entrySet()) {
      if (group.getValue().bytes > share) {
        trimmed.accept(group.getKey());
      }
    }
  }

  /** Returns the largest size per group with which all groups together fit the limit. */
  private long share() {
    long[] sizes = groups.values().stream().mapToLong(this::wanted).sorted().toArray();
    long left = retainedMax;
    for (int i = 0; i < sizes.length; i++) {
      long share = left / (sizes.length - i);
      if (sizes[i] > share) {
        return share;
      }
      left -= sizes[i];
    }
    return groupRetainedMax;
  }

  /** Copies the newest records of each group to a new file, and returns their positions in it. */
  private Map<Integer, Index> copy(Path target, long share) throws IOException {
    Map<Integer, Index> kept = new HashMap<>();
    try (FileChannel copy =
            FileChannel.open(target, CREATE, WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        DataOutputStream out =
            new DataOutputStream(
                new BufferedOutputStream(Channels.newOutputStream(copy), RECORD_BYTES_MAX))) {
      out.write(header());
      for (Map.Entry<Integer, Index> group : groups.entrySet()) {
        Index from = group.getValue();
        Index to = new Index();
        kept.put(group.getKey(), to);
        for (int i = from.firstWithin(share); i < from.count; i++) {
          byte[] record = record(group.getKey(), from, i);
          if (record != null) {
            to.add(out.size(), record.length);
            out.write(record);
          }
        }
      }
      out.flush();
      // Otherwise a power failure after the rename could lose the old events too.
      copy.force(false);
    }
    return kept;
  }

  /** Fails if the file has a later version and begins with an intact record. */
  static void requireKnownFormat(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      ByteBuffer start = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES + RECORD_BYTES_MAX));
      if (recordSize(start, HEADER_BYTES) > 0) {
        Magic.requireNotLater("'" + file + "'", start.getInt(0), MAGIC_AND_VERSION);
      }
    }
  }

  @Override
  public void close() throws IOException {
    FileChannel open = channel;
    channel = null;
    if (open != null) {
      open.close();
    }
  }
}
