package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;

/** The resource usage and pauses of a member's process. Unknown values are -1. */
@DataObject
@JsonGen(publicConverter = false)
public class ProcessStatus {
  private double cpuPercent = -1;
  private long heapUsedBytes = -1;
  private long heapMaxBytes = -1;
  private long collectorMs = -1;
  private long openFiles = -1;
  private long openFilesMax = -1;
  private long diskFreeBytes = -1;
  private long diskTotalBytes = -1;
  private long heapLiveBytes = -1;
  private long stateBytes = -1;
  private long stateBytesMax = -1;
  private long stateHeapBytesMax = -1;
  private long stateTotalBytesMax = -1;
  private long startTimeMs = -1;
  private String version;
  private int pauses;
  private long pausedMs;
  private long longestPauseMs;
  private PauseReason pauseReason;

  /** Creates a status in which all values are unknown. */
  public ProcessStatus() {}

  /** Reads the JSON form. */
  public ProcessStatus(JsonObject json) {
    ProcessStatusConverter.fromJson(json, this);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    ProcessStatusConverter.toJson(this, json);
    return json;
  }

  /** Returns the process's recent share of the machine's CPU capacity, 0 to 100. */
  public double getCpuPercent() {
    return cpuPercent;
  }

  /** Sets {@link #getCpuPercent()}. */
  public ProcessStatus setCpuPercent(double cpuPercent) {
    this.cpuPercent = cpuPercent;
    return this;
  }

  /** Returns the used heap in bytes. */
  public long getHeapUsedBytes() {
    return heapUsedBytes;
  }

  /** Sets {@link #getHeapUsedBytes()}. */
  public ProcessStatus setHeapUsedBytes(long heapUsedBytes) {
    this.heapUsedBytes = heapUsedBytes;
    return this;
  }

  /** Returns the maximum heap size in bytes. */
  public long getHeapMaxBytes() {
    return heapMaxBytes;
  }

  /** Sets {@link #getHeapMaxBytes()}. */
  public ProcessStatus setHeapMaxBytes(long heapMaxBytes) {
    this.heapMaxBytes = heapMaxBytes;
    return this;
  }

  /** Returns the total garbage collection pause time since the process started, in milliseconds. */
  public long getCollectorMs() {
    return collectorMs;
  }

  /** Sets {@link #getCollectorMs()}. */
  public ProcessStatus setCollectorMs(long collectorMs) {
    this.collectorMs = collectorMs;
    return this;
  }

  /** Returns the number of open file descriptors. */
  public long getOpenFiles() {
    return openFiles;
  }

  /** Sets {@link #getOpenFiles()}. */
  public ProcessStatus setOpenFiles(long openFiles) {
    this.openFiles = openFiles;
    return this;
  }

  /** Returns the limit on open file descriptors. */
  public long getOpenFilesMax() {
    return openFilesMax;
  }

  /** Sets {@link #getOpenFilesMax()}. */
  public ProcessStatus setOpenFilesMax(long openFilesMax) {
    this.openFilesMax = openFilesMax;
    return this;
  }

  /** Returns the free disk space of the member's storage in bytes. */
  public long getDiskFreeBytes() {
    return diskFreeBytes;
  }

  /** Sets {@link #getDiskFreeBytes()}. */
  public ProcessStatus setDiskFreeBytes(long diskFreeBytes) {
    this.diskFreeBytes = diskFreeBytes;
    return this;
  }

  /** Returns the number of pauses of at least 100 ms in the last 20 seconds. */
  public int getPauses() {
    return pauses;
  }

  /** Sets {@link #getPauses()}. */
  public ProcessStatus setPauses(int pauses) {
    this.pauses = pauses;
    return this;
  }

  /** Returns the total duration of those pauses in milliseconds. */
  public long getPausedMs() {
    return pausedMs;
  }

  /** Sets {@link #getPausedMs()}. */
  public ProcessStatus setPausedMs(long pausedMs) {
    this.pausedMs = pausedMs;
    return this;
  }

  /** Returns the longest of those pauses in milliseconds. */
  public long getLongestPauseMs() {
    return longestPauseMs;
  }

  /** Sets {@link #getLongestPauseMs()}. */
  public ProcessStatus setLongestPauseMs(long longestPauseMs) {
    this.longestPauseMs = longestPauseMs;
    return this;
  }

  /** Returns the cause of most of the paused time; null if there were no pauses. */
  public PauseReason getPauseReason() {
    return pauseReason;
  }

  /** Sets {@link #getPauseReason()}. */
  public ProcessStatus setPauseReason(PauseReason pauseReason) {
    this.pauseReason = pauseReason;
    return this;
  }

  /** Returns the size of the file system of the member's storage in bytes. */
  public long getDiskTotalBytes() {
    return diskTotalBytes;
  }

  /** Sets {@link #getDiskTotalBytes()}. */
  public ProcessStatus setDiskTotalBytes(long diskTotalBytes) {
    this.diskTotalBytes = diskTotalBytes;
    return this;
  }

  /**
   * Returns the heap in bytes that the latest garbage collection has left. After a young
   * collection, it includes the garbage of the old generation.
   */
  public long getHeapLiveBytes() {
    return heapLiveBytes;
  }

  /** Sets {@link #getHeapLiveBytes()}. */
  public ProcessStatus setHeapLiveBytes(long heapLiveBytes) {
    this.heapLiveBytes = heapLiveBytes;
    return this;
  }

  /**
   * Returns the counted size of a model's state; on a host, the sum of all its groups. A state with
   * files counts all its rows, unless it is nearer to the limit of its heap.
   */
  public long getStateBytes() {
    return stateBytes;
  }

  /** Sets {@link #getStateBytes()}. */
  public ProcessStatus setStateBytes(long stateBytes) {
    this.stateBytes = stateBytes;
    return this;
  }

  /** Returns this node's limit for that size: that of its heap, or the total one. */
  public long getStateBytesMax() {
    return stateBytesMax;
  }

  /** Sets {@link #getStateBytesMax()}. */
  public ProcessStatus setStateBytesMax(long stateBytesMax) {
    this.stateBytesMax = stateBytesMax;
    return this;
  }

  /** Returns this node's {@linkplain RaftOptions#getStateBytesMax() limit} for the heap. */
  public long getStateHeapBytesMax() {
    return stateHeapBytesMax;
  }

  /** Sets {@link #getStateHeapBytesMax()}. */
  public ProcessStatus setStateHeapBytesMax(long stateHeapBytesMax) {
    this.stateHeapBytesMax = stateHeapBytesMax;
    return this;
  }

  /** Returns the limit that this node's volume sets for all rows; 0 if it can keep no files. */
  public long getStateTotalBytesMax() {
    return stateTotalBytesMax;
  }

  /** Sets {@link #getStateTotalBytesMax()}. */
  public ProcessStatus setStateTotalBytesMax(long stateTotalBytesMax) {
    this.stateTotalBytesMax = stateTotalBytesMax;
    return this;
  }

  /** Returns when the member was started, in milliseconds since the epoch. */
  public long getStartTimeMs() {
    return startTimeMs;
  }

  /** Sets {@link #getStartTimeMs()}. */
  public ProcessStatus setStartTimeMs(long startTimeMs) {
    this.startTimeMs = startTimeMs;
    return this;
  }

  /** Returns the version of vertx-raft that the member runs, or null if it is unknown. */
  public String getVersion() {
    return version;
  }

  /** Sets {@link #getVersion()}. */
  public ProcessStatus setVersion(String version) {
    this.version = version;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
