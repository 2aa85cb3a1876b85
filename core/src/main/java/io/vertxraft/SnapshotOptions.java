package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;

/**
 * The options for snapshot triggers, retention, log compaction and snapshot transfer. See {@link
 * RaftOptions#getSnapshots()}.
 */
@DataObject
@JsonGen(publicConverter = false)
public class SnapshotOptions {
  /** Default {@link #getIntervalMs()}: {@value}. */
  public static final long DEFAULT_INTERVAL_MS = 3_600_000;

  /** Default {@link #getEntries()}: {@value}. */
  public static final long DEFAULT_ENTRIES = 100_000;

  /** Default {@link #getLogBytes()}: {@value}. */
  public static final long DEFAULT_LOG_BYTES = 256L * 1024 * 1024;

  /** Default {@link #getEntriesMin()}: {@value}. */
  public static final long DEFAULT_ENTRIES_MIN = 1;

  /** Default {@link #getKept()}: {@value}. */
  public static final int DEFAULT_KEPT = 2;

  /** Default {@link #getRetainEntries()}: {@value}. */
  public static final long DEFAULT_RETAIN_ENTRIES = 1_000;

  /** Default {@link #getRetainBytes()}: {@value}. */
  public static final long DEFAULT_RETAIN_BYTES = 1024L * 1024;

  /** Default {@link #getRetainForFollowersBytesMax()}: {@value}. */
  public static final long DEFAULT_RETAIN_FOR_FOLLOWERS_BYTES_MAX = 1024L * 1024 * 1024;

  /** Default {@link #getSaveTimeoutMs()}: {@value}. */
  public static final long DEFAULT_SAVE_TIMEOUT_MS = 600_000;

  /** Default {@link #getReceiveTimeoutMs()}: {@value}. */
  public static final long DEFAULT_RECEIVE_TIMEOUT_MS = 600_000;

  /** Default {@link #getLoadTimeoutMs()}: {@value}. */
  public static final long DEFAULT_LOAD_TIMEOUT_MS = 600_000;

  /** Default {@link #getChunkBytes()}: {@value}. */
  public static final int DEFAULT_CHUNK_BYTES = 256 * 1024;

  /** Default {@link #getChunksInFlightMax()}: {@value}. */
  public static final int DEFAULT_CHUNKS_IN_FLIGHT_MAX = 4;

  /** Default {@link #getChunkTimeoutMs()}: {@value}. */
  public static final long DEFAULT_CHUNK_TIMEOUT_MS = 5_000;

  /** Default {@link #isCompressed()}: {@value}. */
  public static final boolean DEFAULT_COMPRESSED = false;

  /** Default {@link #isFromFollowers()}: {@value}. */
  public static final boolean DEFAULT_FROM_FOLLOWERS = false;

  private static final OptionTable TABLE = OptionTable.of(SnapshotOptions.class, "snapshots");

  private static final OptionReader READER = OptionReader.of(SnapshotOptions.class);

  @NumericOption(max = 365L * 86_400_000, help = "Interval between periodic snapshots; 0: never.")
  private long intervalMs = DEFAULT_INTERVAL_MS;

  @NumericOption(help = "Entries applied since the last snapshot that trigger a new one; 0: never.")
  private long entries = DEFAULT_ENTRIES;

  @NumericOption(help = "Log growth since the last snapshot that triggers a new one; 0: never.")
  private long logBytes = DEFAULT_LOG_BYTES;

  @NumericOption(min = 1)
  private long entriesMin = DEFAULT_ENTRIES_MIN;

  @NumericOption(
      min = 2,
      max = 100,
      help =
          "Snapshots to retain. The log is retained back to the oldest, so a corrupt snapshot"
              + " can be replaced.")
  private int kept = DEFAULT_KEPT;

  @NumericOption(
      help =
          "Entries that compaction retains before the oldest snapshot, for slightly lagging"
              + " followers.")
  private long retainEntries = DEFAULT_RETAIN_ENTRIES;

  @NumericOption private long retainBytes = DEFAULT_RETAIN_BYTES;
  @NumericOption private long retainForFollowersBytesMax = DEFAULT_RETAIN_FOR_FOLLOWERS_BYTES_MAX;

  @NumericOption(min = 1, max = 365L * 86_400_000)
  private long saveTimeoutMs = DEFAULT_SAVE_TIMEOUT_MS;

  @NumericOption(min = 1, max = 365L * 86_400_000)
  private long receiveTimeoutMs = DEFAULT_RECEIVE_TIMEOUT_MS;

  @NumericOption(min = 1, max = 365L * 86_400_000)
  private long loadTimeoutMs = DEFAULT_LOAD_TIMEOUT_MS;

  @NumericOption(min = 1, max = 4 * 1024 * 1024)
  private int chunkBytes = DEFAULT_CHUNK_BYTES;

  @NumericOption(min = 1, max = 64)
  private int chunksInFlightMax = DEFAULT_CHUNKS_IN_FLIGHT_MAX;

  @NumericOption(min = 1, max = 86_400_000)
  private long chunkTimeoutMs = DEFAULT_CHUNK_TIMEOUT_MS;

  private boolean proportional = true;
  private boolean compressed = DEFAULT_COMPRESSED;
  private boolean fromFollowers = DEFAULT_FROM_FOLLOWERS;

  /** Creates default options. */
  public SnapshotOptions() {}

  /** Copies options. */
  public SnapshotOptions(SnapshotOptions other) {
    TABLE.copy(other, this);
    proportional = other.proportional;
    compressed = other.compressed;
    fromFollowers = other.fromFollowers;
  }

  /** Reads options from JSON; absent properties keep their defaults. */
  public SnapshotOptions(JsonObject json) {
    JsonObject values = READER.read(json);
    SnapshotOptionsConverter.fromJson(values, this);
    // The setters of the triggers may have run after that of this option.
    if (values.getValue("proportional") instanceof Boolean given) {
      proportional = given;
    }
  }

  /** Returns the JSON form that {@link #SnapshotOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    SnapshotOptionsConverter.toJson(this, json);
    return json;
  }

  /**
   * Validates every option.
   *
   * @throws IllegalArgumentException with the first invalid option, its value and the allowed
   *     values
   */
  void validate() {
    TABLE.validate(this);
  }

  /**
   * Returns the interval between periodic snapshots in milliseconds; 0 disables them. The first
   * interval is randomly shortened, so that groups and members do not all write at once.
   */
  public long getIntervalMs() {
    return intervalMs;
  }

  /** Sets {@link #getIntervalMs()}. */
  public SnapshotOptions setIntervalMs(long intervalMs) {
    this.intervalMs = intervalMs;
    return this;
  }

  /**
   * Returns the number of entries applied since the last snapshot that triggers a new one; 0
   * disables this trigger.
   */
  public long getEntries() {
    return entries;
  }

  /** Sets {@link #getEntries()}, and turns {@link #isProportional()} off. */
  public SnapshotOptions setEntries(long entries) {
    this.entries = entries;
    return setProportional(false);
  }

  /**
   * Returns the log growth in bytes since the last snapshot that triggers a new one; 0 disables
   * this trigger.
   */
  public long getLogBytes() {
    return logBytes;
  }

  /** Sets {@link #getLogBytes()}, and turns {@link #isProportional()} off. */
  public SnapshotOptions setLogBytes(long logBytes) {
    this.logBytes = logBytes;
    return setProportional(false);
  }

  /**
   * Returns whether the defaults of {@link #getEntries()} and {@link #getLogBytes()} also wait
   * until the log has grown by the size of the last snapshot, while disk space is ample. The cost
   * of a write then does not grow with the state. Other values of those options never wait.
   */
  public boolean isProportional() {
    return proportional;
  }

  /** Sets {@link #isProportional()}. */
  public SnapshotOptions setProportional(boolean proportional) {
    this.proportional = proportional;
    return this;
  }

  /** Returns the minimum number of entries applied between snapshots, for any trigger. */
  public long getEntriesMin() {
    return entriesMin;
  }

  /** Sets {@link #getEntriesMin()}. */
  public SnapshotOptions setEntriesMin(long entriesMin) {
    this.entriesMin = entriesMin;
    return this;
  }

  /**
   * Returns the number of snapshots to retain. The log is retained back to the oldest, so that an
   * older snapshot and the log can replace a corrupt snapshot.
   */
  public int getKept() {
    return kept;
  }

  /** Sets {@link #getKept()}. */
  public SnapshotOptions setKept(int kept) {
    this.kept = kept;
    return this;
  }

  /**
   * Returns the number of entries retained before the oldest snapshot, for slightly lagging
   * followers.
   */
  public long getRetainEntries() {
    return retainEntries;
  }

  /** Sets {@link #getRetainEntries()}. */
  public SnapshotOptions setRetainEntries(long retainEntries) {
    this.retainEntries = retainEntries;
    return this;
  }

  /**
   * Returns the bytes of entries retained before the oldest snapshot, for slightly lagging
   * followers. An entry must be within both this limit and {@link #getRetainEntries()}.
   */
  public long getRetainBytes() {
    return retainBytes;
  }

  /** Sets {@link #getRetainBytes()}. */
  public SnapshotOptions setRetainBytes(long retainBytes) {
    this.retainBytes = retainBytes;
    return this;
  }

  /**
   * Returns the maximum bytes of entries that a leader retains for a responsive, lagging follower.
   * Beyond it, the follower receives a snapshot.
   */
  public long getRetainForFollowersBytesMax() {
    return retainForFollowersBytesMax;
  }

  /** Sets {@link #getRetainForFollowersBytesMax()}. */
  public SnapshotOptions setRetainForFollowersBytesMax(long retainForFollowersBytesMax) {
    this.retainForFollowersBytesMax = retainForFollowersBytesMax;
    return this;
  }

  /** Returns the time in milliseconds after which saving a snapshot is aborted. */
  public long getSaveTimeoutMs() {
    return saveTimeoutMs;
  }

  /** Sets {@link #getSaveTimeoutMs()}. */
  public SnapshotOptions setSaveTimeoutMs(long saveTimeoutMs) {
    this.saveTimeoutMs = saveTimeoutMs;
    return this;
  }

  /**
   * Returns the timeout in milliseconds for one disk operation of a snapshot download: writing a
   * chunk, or syncing and verifying the snapshot. On timeout the download is aborted and retried
   * later. {@link #getChunkTimeoutMs()} covers the sender and the network.
   */
  public long getReceiveTimeoutMs() {
    return receiveTimeoutMs;
  }

  /** Sets {@link #getReceiveTimeoutMs()}. */
  public SnapshotOptions setReceiveTimeoutMs(long receiveTimeoutMs) {
    this.receiveTimeoutMs = receiveTimeoutMs;
    return this;
  }

  /** Returns the time in milliseconds after which loading a snapshot fails the member. */
  public long getLoadTimeoutMs() {
    return loadTimeoutMs;
  }

  /** Sets {@link #getLoadTimeoutMs()}. */
  public SnapshotOptions setLoadTimeoutMs(long loadTimeoutMs) {
    this.loadTimeoutMs = loadTimeoutMs;
    return this;
  }

  /** Returns the chunk size of snapshot downloads in bytes. */
  public int getChunkBytes() {
    return chunkBytes;
  }

  /** Sets {@link #getChunkBytes()}. */
  public SnapshotOptions setChunkBytes(int chunkBytes) {
    this.chunkBytes = chunkBytes;
    return this;
  }

  /** Returns the maximum number of chunk requests in flight. */
  public int getChunksInFlightMax() {
    return chunksInFlightMax;
  }

  /** Sets {@link #getChunksInFlightMax()}. */
  public SnapshotOptions setChunksInFlightMax(int chunksInFlightMax) {
    this.chunksInFlightMax = chunksInFlightMax;
    return this;
  }

  /**
   * Returns the time in milliseconds without any chunk arriving after which a missing chunk is
   * requested again.
   */
  public long getChunkTimeoutMs() {
    return chunkTimeoutMs;
  }

  /** Sets {@link #getChunkTimeoutMs()}. */
  public SnapshotOptions setChunkTimeoutMs(long chunkTimeoutMs) {
    this.chunkTimeoutMs = chunkTimeoutMs;
    return this;
  }

  /**
   * Returns whether snapshot downloads are compressed. This costs CPU time on both members, and
   * pays off on links slower than about 50 MB/s.
   */
  public boolean isCompressed() {
    return compressed;
  }

  /** Sets {@link #isCompressed()}. */
  public SnapshotOptions setCompressed(boolean compressed) {
    this.compressed = compressed;
    return this;
  }

  /** Returns whether to download a snapshot from a follower that has one instead of the leader. */
  public boolean isFromFollowers() {
    return fromFollowers;
  }

  /** Sets {@link #isFromFollowers()}. */
  public SnapshotOptions setFromFollowers(boolean fromFollowers) {
    this.fromFollowers = fromFollowers;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
