package io.vertxraft.runtime.admin;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.impl.options.OptionReader;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/** The options that can change while a member runs. */
public final class RuntimeOptions {
  private static final String TIMEOUT = "electionTimeoutMs";
  private static final String SNAPSHOTS = "snapshots";
  private static final SortedMap<String, ObjLongConsumer<SnapshotOptions>> SNAPSHOT_SETTERS =
      new TreeMap<>(
          Map.of(
              "intervalMs", SnapshotOptions::setIntervalMs,
              "entries", SnapshotOptions::setEntries,
              "logBytes", SnapshotOptions::setLogBytes,
              "entriesMin", SnapshotOptions::setEntriesMin,
              "retainEntries", SnapshotOptions::setRetainEntries,
              "retainBytes", SnapshotOptions::setRetainBytes,
              "retainForFollowersBytesMax", SnapshotOptions::setRetainForFollowersBytesMax,
              "saveTimeoutMs", SnapshotOptions::setSaveTimeoutMs));

  private RuntimeOptions() {}

  /**
   * Applies all changes to a member's options, or none.
   *
   * @param isHosted whether the group shares its election timeout with the pings of a host
   * @throws IllegalArgumentException if an option is unknown, fixed or invalid
   */
  public static void change(RaftOptions options, JsonObject typed, boolean isHosted) {
    JsonObject changes = OptionReader.strict(RaftOptions.class).read(typed);
    RaftOptions changed = set(new RaftOptions(options), changes);
    changed.validate();
    if (isHosted && changed.getElectionTimeoutMs() != options.getElectionTimeoutMs()) {
      throw new IllegalArgumentException(
          format(
              "electionTimeoutMs of the hosted group '%s' cannot change from %d to %d: change the host's"
                  + " groupDefaults and restart it",
              options.getGroupId(),
              options.getElectionTimeoutMs(),
              changed.getElectionTimeoutMs()));
    }
    set(options, changes);
  }

  /** Returns the current values, in the form that {@link #change} accepts. */
  static JsonObject of(RaftOptions options) {
    JsonObject all = options.getSnapshots().toJson();
    JsonObject snapshots = new JsonObject();
    SNAPSHOT_SETTERS.keySet().forEach(name -> snapshots.put(name, all.getValue(name)));
    return new JsonObject().put(TIMEOUT, options.getElectionTimeoutMs()).put(SNAPSHOTS, snapshots);
  }

  private static RaftOptions set(RaftOptions options, JsonObject changes) {
    for (String name : changes.fieldNames()) {
      if (!List.of(TIMEOUT, SNAPSHOTS).contains(name)) {
        throw fixed(name);
      }
    }
    JsonObject snapshots = changes.getJsonObject(SNAPSHOTS, new JsonObject());
    for (String name : snapshots.fieldNames()) {
      if (!SNAPSHOT_SETTERS.containsKey(name)) {
        throw fixed(SNAPSHOTS + '.' + name);
      }
      SNAPSHOT_SETTERS.get(name).accept(options.getSnapshots(), snapshots.getLong(name));
    }
    return options.setElectionTimeoutMs(changes.getLong(TIMEOUT, options.getElectionTimeoutMs()));
  }

  private static IllegalArgumentException fixed(String name) {
    return new IllegalArgumentException(
        format(
            "%s cannot change at runtime: restart the member with the new value; only %s and"
                + " snapshots.{%s} can",
            name, TIMEOUT, String.join(",", SNAPSHOT_SETTERS.keySet())));
  }
}
