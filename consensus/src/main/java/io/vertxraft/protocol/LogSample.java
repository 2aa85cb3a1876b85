package io.vertxraft.protocol;

import java.util.List;
import java.util.zip.CRC32C;

/**
 * A checksum of consecutive entries. Two logs that agree on the last index and term of a sample but
 * not on its hash have different histories, for example after a restore from two backups.
 *
 * @param firstIndex index of the first entry; 0 for {@link #NONE}
 * @param lastIndex index of the last entry
 * @param lastTerm term of that entry
 * @param hash CRC32C of the encoded entries
 * @deprecated members compare their {@link LogHistory}, and ignore samples
 */
@Deprecated
public record LogSample(long firstIndex, long lastIndex, long lastTerm, int hash) {
  /** The absence of a sample. */
  public static final LogSample NONE = new LogSample(0, 0, 0, 0);

  /** Maximum number of entries in a sample; {@link #BYTES_MAX} limits the bytes read for it. */
  public static final int ENTRIES_MAX = 64;

  public static final long BYTES_MAX = 1024 * 1024;

  /** Returns the sample of a non-empty list of entries. */
  public static LogSample of(List<LogEntry> entries) {
    CRC32C crc = new CRC32C();
    entries.forEach(entry -> crc.update(entry.encoded()));
    LogEntry last = entries.get(entries.size() - 1);
    return new LogSample(entries.get(0).index(), last.index(), last.term(), (int) crc.getValue());
  }
}
