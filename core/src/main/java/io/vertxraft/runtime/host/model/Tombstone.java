package io.vertxraft.runtime.host.model;

import io.vertx.core.ThreadingModel;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.protocol.LogHistory;

/**
 * The permanent record of a former replica. The format is JSON with a version.
 *
 * @param identity the identity of the replica's group
 * @param removalIndex the index of the committed configuration that omits the replica, {@link
 *     #SUPERSEDED}, or {@link #DESTROYED} if the whole group has ended
 * @param threading where {@link StateMachine#destroy} runs if it is resumed after a crash
 * @param isRestored whether the replica came from a backup
 * @param ending the history in which the group was destroyed, if that is known
 */
public record Tombstone(
    long identity,
    long removalIndex,
    ThreadingModel threading,
    boolean isRestored,
    LogHistory ending) {
  /** The removal index of a destroyed group, which no admission can follow. */
  public static final long DESTROYED = Long.MAX_VALUE;

  /**
   * The removal index of a replica that has made way for a recovered group. It refuses no
   * admission, so to the former group the node has only lost its disk.
   */
  public static final long SUPERSEDED = 0;

  private static final int VERSION = 1;

  public static Tombstone decode(byte[] record) {
    JsonObject json = new JsonObject(Buffer.buffer(record));
    ReplicaRecord.requireVersion("tombstone", json, VERSION);
    return new Tombstone(
        json.getLong("identity"),
        json.getLong("removalIndex", DESTROYED),
        ThreadingModel.valueOf(json.getString("threading")),
        json.getBoolean("restored", false),
        HistoryJson.get(json));
  }

  public byte[] encode() {
    JsonObject json = new JsonObject().put("version", VERSION).put("identity", identity);
    if (!isDestroyed()) {
      json.put("removalIndex", removalIndex);
    }
    if (isRestored) {
      json.put("restored", true);
    }
    return HistoryJson.put(json, ending).put("threading", threading.name()).toBuffer().getBytes();
  }

  public boolean isDestroyed() {
    return removalIndex == DESTROYED;
  }

  /** Returns whether the configuration at {@code admission} is too old to create a replica. */
  public boolean outdates(long groupIdentity, long admission) {
    return identity == groupIdentity && admission <= removalIndex;
  }
}
