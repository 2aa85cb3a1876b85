package io.vertxraft.console;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Limits and intervals of a {@link RaftConsole}. Setters throw if the value is out of range. */
@DataObject
@JsonGen(publicConverter = false)
public class RaftConsoleOptions {
  /** Default of {@link #getSampleIntervalMs()}: 500. */
  public static final long DEFAULT_SAMPLE_INTERVAL_MS = 500;

  /** Default of {@link #getLeaseMs()}: 5,000. */
  public static final long DEFAULT_LEASE_MS = 5_000;

  /** Default of {@link #getSilentAfterMs()}: 3,000. */
  public static final long DEFAULT_SILENT_AFTER_MS = 3_000;

  /** Default of {@link #getLagEntriesMax()}: 1,000. */
  public static final long DEFAULT_LAG_ENTRIES_MAX = 1_000;

  /** Default of {@link #getClientsMax()}: 64. */
  public static final int DEFAULT_CLIENTS_MAX = 64;

  /** Default of {@link #getClientQueueBytesMax()}: 64 * 1024. */
  public static final int DEFAULT_CLIENT_QUEUE_BYTES_MAX = 64 * 1024;

  /** Default of {@link #getEventsMax()}: 500. */
  public static final int DEFAULT_EVENTS_MAX = 500;

  /** Default of {@link #getFramesMax()}: 60. */
  public static final int DEFAULT_FRAMES_MAX = 60;

  /** Default of {@link #getHeartbeatIntervalMs()}: 15,000. */
  public static final long DEFAULT_HEARTBEAT_INTERVAL_MS = 15_000;

  /** Default of {@link #getHistoryMs()}: 300,000. */
  public static final long DEFAULT_HISTORY_MS = 300_000;

  /** Default of {@link #getHistoryBytesMax()}: 8 * 1024 * 1024. */
  public static final long DEFAULT_HISTORY_BYTES_MAX = 8L * 1024 * 1024;

  /** Default of {@link #isRecordAlways()}: true. */
  public static final boolean DEFAULT_RECORD_ALWAYS = true;

  /** Default of {@link #getGroupsOpenMax()}: 32. */
  public static final int DEFAULT_GROUPS_OPEN_MAX = 32;

  private static final OptionTable TABLE = OptionTable.of(RaftConsoleOptions.class);

  private static final OptionReader READER = OptionReader.of(RaftConsoleOptions.class);

  @NumericOption(min = 10)
  private long sampleIntervalMs = DEFAULT_SAMPLE_INTERVAL_MS;

  @NumericOption private long leaseMs = DEFAULT_LEASE_MS;

  @NumericOption(min = 1)
  private long silentAfterMs = DEFAULT_SILENT_AFTER_MS;

  @NumericOption private long lagEntriesMax = DEFAULT_LAG_ENTRIES_MAX;

  @NumericOption(min = 1)
  private int clientsMax = DEFAULT_CLIENTS_MAX;

  @NumericOption(min = 1_024)
  private int clientQueueBytesMax = DEFAULT_CLIENT_QUEUE_BYTES_MAX;

  @NumericOption(min = 1)
  private int eventsMax = DEFAULT_EVENTS_MAX;

  @NumericOption(min = 1)
  private int framesMax = DEFAULT_FRAMES_MAX;

  @NumericOption(min = 10)
  private long heartbeatIntervalMs = DEFAULT_HEARTBEAT_INTERVAL_MS;

  private List<String> allowedHosts = new ArrayList<>();
  @NumericOption private long historyMs = DEFAULT_HISTORY_MS;
  @NumericOption private long historyBytesMax = DEFAULT_HISTORY_BYTES_MAX;
  private boolean recordAlways = DEFAULT_RECORD_ALWAYS;
  private boolean logHealth = true;

  @NumericOption(min = 1)
  private int groupsOpenMax = DEFAULT_GROUPS_OPEN_MAX;

  private Map<String, String> memberConsoles = new LinkedHashMap<>();

  /** Creates options with the default values. */
  public RaftConsoleOptions() {}

  /** Copies options. */
  public RaftConsoleOptions(RaftConsoleOptions other) {
    sampleIntervalMs = other.sampleIntervalMs;
    leaseMs = other.leaseMs;
    silentAfterMs = other.silentAfterMs;
    lagEntriesMax = other.lagEntriesMax;
    clientsMax = other.clientsMax;
    clientQueueBytesMax = other.clientQueueBytesMax;
    eventsMax = other.eventsMax;
    framesMax = other.framesMax;
    heartbeatIntervalMs = other.heartbeatIntervalMs;
    allowedHosts = new ArrayList<>(other.allowedHosts);
    historyMs = other.historyMs;
    historyBytesMax = other.historyBytesMax;
    recordAlways = other.recordAlways;
    logHealth = other.logHealth;
    groupsOpenMax = other.groupsOpenMax;
    memberConsoles = new LinkedHashMap<>(other.memberConsoles);
  }

  /**
   * Reads options from JSON; absent properties keep their defaults.
   *
   * @throws IllegalArgumentException naming the option that is out of range
   */
  public RaftConsoleOptions(JsonObject json) {
    RaftConsoleOptionsConverter.fromJson(READER.read(json), this);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    RaftConsoleOptionsConverter.toJson(this, json);
    return json;
  }

  /** Returns the sampling interval while the console is watched, in milliseconds; 10 or more. */
  public long getSampleIntervalMs() {
    return sampleIntervalMs;
  }

  /** Sets {@link #getSampleIntervalMs()}. */
  public RaftConsoleOptions setSampleIntervalMs(long sampleIntervalMs) {
    TABLE.check("sampleIntervalMs", sampleIntervalMs);
    this.sampleIntervalMs = sampleIntervalMs;
    return this;
  }

  /** Returns how long a single request keeps the console watched, in milliseconds; 0 or more. */
  public long getLeaseMs() {
    return leaseMs;
  }

  /** Sets {@link #getLeaseMs()}. */
  public RaftConsoleOptions setLeaseMs(long leaseMs) {
    TABLE.check("leaseMs", leaseMs);
    this.leaseMs = leaseMs;
    return this;
  }

  /**
   * Returns the age of a report or contact, in milliseconds, after which a member counts as
   * unreachable; 1 or more.
   */
  public long getSilentAfterMs() {
    return silentAfterMs;
  }

  /** Sets {@link #getSilentAfterMs()}. */
  public RaftConsoleOptions setSilentAfterMs(long silentAfterMs) {
    TABLE.check("silentAfterMs", silentAfterMs);
    this.silentAfterMs = silentAfterMs;
    return this;
  }

  /**
   * Returns the lag in entries above which a follower may count as lagging; see {@link
   * FollowerState}.
   */
  public long getLagEntriesMax() {
    return lagEntriesMax;
  }

  /** Sets {@link #getLagEntriesMax()}. */
  public RaftConsoleOptions setLagEntriesMax(long lagEntriesMax) {
    TABLE.check("lagEntriesMax", lagEntriesMax);
    this.lagEntriesMax = lagEntriesMax;
    return this;
  }

  /** Returns the maximum number of event streams; 1 or more. Further ones are rejected with 503. */
  public int getClientsMax() {
    return clientsMax;
  }

  /** Sets {@link #getClientsMax()}. */
  public RaftConsoleOptions setClientsMax(int clientsMax) {
    TABLE.check("clientsMax", clientsMax);
    this.clientsMax = clientsMax;
    return this;
  }

  /** Returns the bytes that a stream may queue before frames are skipped; 1,024 or more. */
  public int getClientQueueBytesMax() {
    return clientQueueBytesMax;
  }

  /** Sets {@link #getClientQueueBytesMax()}. */
  public RaftConsoleOptions setClientQueueBytesMax(int clientQueueBytesMax) {
    TABLE.check("clientQueueBytesMax", clientQueueBytesMax);
    this.clientQueueBytesMax = clientQueueBytesMax;
    return this;
  }

  /** Returns the maximum number of retained events; 1 or more. */
  public int getEventsMax() {
    return eventsMax;
  }

  /** Sets {@link #getEventsMax()}. */
  public RaftConsoleOptions setEventsMax(int eventsMax) {
    TABLE.check("eventsMax", eventsMax);
    this.eventsMax = eventsMax;
    return this;
  }

  /**
   * Returns the maximum number of frames retained, within 1 MiB, for resuming streams; 1 or more.
   */
  public int getFramesMax() {
    return framesMax;
  }

  /** Sets {@link #getFramesMax()}. */
  public RaftConsoleOptions setFramesMax(int framesMax) {
    TABLE.check("framesMax", framesMax);
    this.framesMax = framesMax;
    return this;
  }

  /** Returns the interval of a stream's keep-alive comments, in milliseconds; 10 or more. */
  public long getHeartbeatIntervalMs() {
    return heartbeatIntervalMs;
  }

  /** Sets {@link #getHeartbeatIntervalMs()}. */
  public RaftConsoleOptions setHeartbeatIntervalMs(long heartbeatIntervalMs) {
    TABLE.check("heartbeatIntervalMs", heartbeatIntervalMs);
    this.heartbeatIntervalMs = heartbeatIntervalMs;
    return this;
  }

  /**
   * Returns the allowed names in the {@code Host} header, without port.
   *
   * <p>If the list is empty, which is the default, requests over a loopback address must use {@code
   * localhost}, {@code 127.0.0.1} or {@code [::1]}, which prevents DNS rebinding, and other
   * requests may use any name. Otherwise the listed names are allowed on every address, and those
   * three also over loopback.
   */
  public List<String> getAllowedHosts() {
    return allowedHosts;
  }

  /** Sets {@link #getAllowedHosts()}. */
  public RaftConsoleOptions setAllowedHosts(List<String> allowedHosts) {
    this.allowedHosts = new ArrayList<>(allowedHosts);
    return this;
  }

  /** Returns how long recorded frames are retained, in milliseconds; 0 disables recording. */
  public long getHistoryMs() {
    return historyMs;
  }

  /** Sets {@link #getHistoryMs()}. */
  public RaftConsoleOptions setHistoryMs(long historyMs) {
    TABLE.check("historyMs", historyMs);
    this.historyMs = historyMs;
    return this;
  }

  /** Returns the maximum compressed size of each group's recorded frames; 0 or more. */
  public long getHistoryBytesMax() {
    return historyBytesMax;
  }

  /** Sets {@link #getHistoryBytesMax()}. */
  public RaftConsoleOptions setHistoryBytesMax(long historyBytesMax) {
    TABLE.check("historyBytesMax", historyBytesMax);
    this.historyBytesMax = historyBytesMax;
    return this;
  }

  /**
   * Returns whether frames are also recorded without viewers, at a quarter of the sampling rate, so
   * that incidents can be examined later. Otherwise members are polled only while the console is
   * watched.
   */
  public boolean isRecordAlways() {
    return recordAlways;
  }

  /** Sets {@link #isRecordAlways()}. */
  public RaftConsoleOptions setRecordAlways(boolean recordAlways) {
    this.recordAlways = recordAlways;
    return this;
  }

  /** Returns whether health changes are logged: WARNING when it worsens, INFO when it recovers. */
  public boolean isLogHealth() {
    return logHealth;
  }

  /** Sets {@link #isLogHealth()}. */
  public RaftConsoleOptions setLogHealth(boolean logHealth) {
    this.logHealth = logHealth;
    return this;
  }

  /**
   * Returns the number of groups for which a multi-group console retains events and history; 1 or
   * more. Opening another evicts the least recently used group that has no open stream.
   */
  public int getGroupsOpenMax() {
    return groupsOpenMax;
  }

  /** Sets {@link #getGroupsOpenMax()}. */
  public RaftConsoleOptions setGroupsOpenMax(int groupsOpenMax) {
    TABLE.check("groupsOpenMax", groupsOpenMax);
    this.groupsOpenMax = groupsOpenMax;
    return this;
  }

  /**
   * Returns the URLs of the other members' consoles by node id, for links and leader-only actions.
   * Each is absolute or relative to this console's mount path, and ends with a slash.
   */
  public Map<String, String> getMemberConsoles() {
    return memberConsoles;
  }

  /** Sets {@link #getMemberConsoles()}. */
  public RaftConsoleOptions setMemberConsoles(Map<String, String> memberConsoles) {
    this.memberConsoles = new LinkedHashMap<>(memberConsoles);
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
