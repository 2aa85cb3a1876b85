package io.vertxraft.tools.endurance.load;

/** The number of keys and the value sizes of a group. */
public enum Workload {
  /** Documents of every size. */
  MIXED("values of 100 bytes to 300 KB", 20_000, 200, 512),

  /** Counters and locks that are overwritten frequently. */
  FEW("values of 100 bytes to 1 KB", 10, 300, 512),

  /** Nearly the server's default store limit. */
  LARGE("values of 5 to 60 KB", 4_000, 60, 768),

  /** More keys than fit into a batch, a chunk or a cache. */
  MANY("values of 16 to 48 bytes", 1_000_000, 300, 1_024);

  private static final int LARGE_DOCUMENTS = 100;

  private final String words;
  private final int keys;
  private final int writesPerSecond;
  private final int heapMegabytes;

  Workload(String words, int keys, int writesPerSecond, int heapMegabytes) {
    this.words = words;
    this.keys = keys;
    this.writesPerSecond = writesPerSecond;
    this.heapMegabytes = heapMegabytes;
  }

  /** How many keys there are, unless fewer are asked for. */
  public int keys() {
    return keys;
  }

  /** Returns the write rate during events. */
  public int writesPerSecond() {
    return writesPerSecond;
  }

  /** The heap that each member needs. */
  public int heapMegabytes() {
    return heapMegabytes;
  }

  /** Returns the value size for a key and version, deterministically. */
  public int valueBytes(int key, int version) {
    int chance = scramble(key * 31 + version);
    return switch (this) {
      case FEW -> 100 + chance % 900;
      case LARGE -> 5_000 + chance % 55_000;
      case MANY -> 16 + chance % 33;
      case MIXED -> key % LARGE_DOCUMENTS == 0 ? 1_000 + chance % 299_000 : 100 + chance % 400;
    };
  }

  /** Hashes a number to a non-negative one. */
  private static int scramble(int number) {
    int mixed = (number ^ (number >>> 16)) * 0x45d9f3b;
    mixed = (mixed ^ (mixed >>> 16)) * 0x45d9f3b;
    return (mixed ^ (mixed >>> 16)) & Integer.MAX_VALUE;
  }

  @Override
  public String toString() {
    return words;
  }
}
