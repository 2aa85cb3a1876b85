package io.vertxraft.coordination;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.OptionReader;

/** The time to live and the condition of a write to a {@link CoordinationMap}. */
@DataObject
public class PutOptions {
  /** The {@link #getIfVersion()} of a write without a condition, which is the default. */
  public static final long ANY_VERSION = -1;

  private static final OptionReader READER = OptionReader.strict(PutOptions.class);

  private long ttlMs;
  private boolean ephemeral;
  private long ifVersion = ANY_VERSION;

  /** Creates options with the defaults. */
  public PutOptions() {}

  /** Copies options. */
  public PutOptions(PutOptions other) {
    ttlMs = other.ttlMs;
    ephemeral = other.ephemeral;
    ifVersion = other.ifVersion;
  }

  /** Reads options from JSON; absent properties keep their defaults. */
  public PutOptions(JsonObject typed) {
    JsonObject json = READER.read(typed);
    ttlMs = json.getLong("ttlMs", ttlMs);
    ephemeral = json.getBoolean("ephemeral", ephemeral);
    ifVersion = json.getLong("ifVersion", ifVersion);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("ttlMs", ttlMs)
        .put("ephemeral", ephemeral)
        .put("ifVersion", ifVersion);
  }

  /**
   * Returns the time to live in milliseconds; 0, the default, means forever. An entry never expires
   * early. Time does not pass while the group has no leader.
   */
  public long getTtlMs() {
    return ttlMs;
  }

  /** Sets {@link #getTtlMs()}. */
  public PutOptions setTtlMs(long ttlMs) {
    this.ttlMs = ttlMs;
    return this;
  }

  /** Returns the version that the entry must have; 0 means that there must be no entry. */
  public long getIfVersion() {
    return ifVersion;
  }

  /** Sets {@link #getIfVersion()}. */
  public PutOptions setIfVersion(long ifVersion) {
    this.ifVersion = ifVersion;
    return this;
  }

  /**
   * Returns whether the entry ends with the writer's session; by default it does not. To keep it
   * across sessions, write it whenever the node {@linkplain Coordination#addStateListener
   * connects}.
   */
  public boolean isEphemeral() {
    return ephemeral;
  }

  /** Sets {@link #isEphemeral()}. */
  public PutOptions setEphemeral(boolean ephemeral) {
    this.ephemeral = ephemeral;
    return this;
  }
}
