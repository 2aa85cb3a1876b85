package io.vertxraft.metrics;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.micrometer.MicrometerMetricsOptions;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.spi.GroupIdentity;
import java.util.ArrayList;
import java.util.List;

/** Options of {@link RaftMetrics}. */
public class RaftMetricsOptions {
  /** Default {@link #getRegistryName()}: {@value}, Vert.x's default registry. */
  public static final String DEFAULT_REGISTRY_NAME = MicrometerMetricsOptions.DEFAULT_REGISTRY_NAME;

  /** Default {@link #getSampleIntervalMs()}: {@value}. */
  public static final long DEFAULT_SAMPLE_INTERVAL_MS = 1_000;

  private static final OptionTable TABLE = OptionTable.of(RaftMetricsOptions.class);

  private static final OptionReader READER = OptionReader.of(RaftMetricsOptions.class);

  private String registryName = DEFAULT_REGISTRY_NAME;

  @NumericOption(min = 50, max = 3_600_000, orZero = true)
  private long sampleIntervalMs = DEFAULT_SAMPLE_INTERVAL_MS;

  private List<String> groups = List.of();

  /** Creates options with the default values. */
  public RaftMetricsOptions() {}

  /** Copies options. */
  public RaftMetricsOptions(RaftMetricsOptions other) {
    registryName = other.registryName;
    sampleIntervalMs = other.sampleIntervalMs;
    groups = other.groups;
  }

  /** Reads options from JSON; absent properties keep their defaults. */
  public RaftMetricsOptions(JsonObject typed) {
    JsonObject json = READER.read(typed);
    registryName = json.getString("registryName", registryName);
    sampleIntervalMs = json.getLong("sampleIntervalMs", sampleIntervalMs);
    JsonArray listed = json.getJsonArray("groups");
    groups = listed == null ? groups : listed.stream().map(String::valueOf).toList();
  }

  /** Returns the JSON form that {@link #RaftMetricsOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("registryName", registryName)
        .put("sampleIntervalMs", sampleIntervalMs)
        .put("groups", new JsonArray(new ArrayList<>(groups)));
  }

  /**
   * Validates all options.
   *
   * @return this
   * @throws IllegalArgumentException naming the invalid option, its value and the allowed values
   */
  public RaftMetricsOptions validate() {
    if (registryName == null || registryName.isBlank()) {
      throw new IllegalArgumentException(
          "registryName is missing: use the one in the MicrometerMetricsOptions of your Vertx");
    }
    groups.forEach(id -> GroupIdentity.requireId("a group in groups", id));
    TABLE.validate(this);
    return this;
  }

  /** Returns the registry name, as in {@link MicrometerMetricsOptions#getRegistryName()}. */
  public String getRegistryName() {
    return registryName;
  }

  /** Sets {@link #getRegistryName()}. */
  public RaftMetricsOptions setRegistryName(String registryName) {
    this.registryName = registryName;
    return this;
  }

  /**
   * Returns the interval between samples of {@link io.vertxraft.RaftNode#status()} in milliseconds.
   * With 0, samples are taken only on events and on {@link RaftMetrics#refresh()}.
   */
  public long getSampleIntervalMs() {
    return sampleIntervalMs;
  }

  /** Sets {@link #getSampleIntervalMs()}. */
  public RaftMetricsOptions setSampleIntervalMs(long sampleIntervalMs) {
    this.sampleIntervalMs = sampleIntervalMs;
    return this;
  }

  /**
   * Returns the ids of a host's groups that have their own metrics while the host runs a replica of
   * them. Each adds about 200 series per replica. Empty by default.
   */
  public List<String> getGroups() {
    return groups;
  }

  /** Sets {@link #getGroups()}. */
  public RaftMetricsOptions setGroups(List<String> groups) {
    this.groups = List.copyOf(groups);
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
