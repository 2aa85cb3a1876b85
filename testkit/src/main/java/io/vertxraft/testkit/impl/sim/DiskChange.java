package io.vertxraft.testkit.impl.sim;

import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.impl.DiskImage;

/** A change that a node submits to its disk. */
sealed interface DiskChange {
  /** Bytes of a change apart from its entries. */
  int OVERHEAD_BYTES = 64;

  /**
   * Changes an image.
   *
   * @throws IllegalStateException if the change does not fit; nothing is changed then
   */
  void apply(DiskImage image);

  /** Carries out a change that has reached the disk. */
  default void makeDurable(DiskVolume volume) {
    apply(volume.durable);
  }

  /** Bytes it takes on the disk. */
  default long bytes() {
    return OVERHEAD_BYTES;
  }

  /** Returns the number of appended entries. */
  default long entries() {
    return 0;
  }

  /** Returns the first truncated index, or {@link Long#MAX_VALUE} for none. */
  default long truncateFrom() {
    return Long.MAX_VALUE;
  }

  /** Returns a hash that is equal for equal changes. */
  long hash();

  /** A write. */
  record Write(StorageWrite write) implements DiskChange {
    @Override
    public void apply(DiskImage image) {
      image.apply(write);
    }

    @Override
    public void makeDurable(DiskVolume volume) {
      apply(volume.durable);
      if (write.truncateFrom() > 0 || write.newStart() != null) {
        volume.repairFrom(write.truncateFrom());
      }
    }

    @Override
    public long bytes() {
      long bytes = OVERHEAD_BYTES;
      for (LogEntry entry : write.entries()) {
        bytes += entry.encodedBytes();
      }
      return bytes;
    }

    @Override
    public long entries() {
      return write.entries().size();
    }

    @Override
    public long truncateFrom() {
      if (write.newStart() != null) {
        return 0;
      }
      return write.truncateFrom() > 0 ? write.truncateFrom() : Long.MAX_VALUE;
    }

    @Override
    public long hash() {
      long hash = ChainHash.link(write.truncateFrom(), write.entries().size());
      if (write.hardState() != null) {
        hash = ChainHash.link(hash, write.hardState().term());
        hash = ChainHash.link(hash, ChainHash.text(write.hardState().votedFor()));
      }
      if (write.newStart() != null) {
        hash = ChainHash.link(hash, write.newStart().firstIndex());
        hash = ChainHash.link(hash, write.newStart().prevTerm());
      }
      for (LogEntry entry : write.entries()) {
        hash = ChainHash.link(hash, ChainHash.link(entry.index(), entry.term()));
      }
      return hash;
    }

    @Override
    public String toString() {
      return write.toString();
    }
  }

  /** Compacts the log. */
  record PrefixTruncation(long firstIndex) implements DiskChange {
    @Override
    public void apply(DiskImage image) {
      image.truncatePrefix(firstIndex);
    }

    @Override
    public void makeDurable(DiskVolume volume) {
      apply(volume.durable);
      volume.repairBefore(firstIndex);
    }

    @Override
    public long hash() {
      return ChainHash.link(firstIndex, 1);
    }
  }

  /** Discards the whole log. */
  record Discard(String detail) implements DiskChange {
    @Override
    public void apply(DiskImage image) {
      image.discardDamaged(detail);
    }

    @Override
    public void makeDurable(DiskVolume volume) {
      apply(volume.durable);
      volume.loseLog();
    }

    @Override
    public long truncateFrom() {
      return 0;
    }

    @Override
    public long hash() {
      return 2;
    }
  }

  /** Clears the record of corruption. */
  record Healed() implements DiskChange {
    @Override
    public void apply(DiskImage image) {
      image.healed();
    }

    @Override
    public long hash() {
      return 1;
    }
  }

  /** A change of the catalogue, which belongs to no volume. */
  record Catalog(String text, Runnable durable) implements DiskChange {
    @Override
    public void apply(DiskImage image) {}

    @Override
    public void makeDurable(DiskVolume volume) {
      durable.run();
    }

    @Override
    public long hash() {
      return ChainHash.text(text);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
