package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.core.json.JsonObject;

/** The log that a {@linkplain Member#isWitness() witness} retains for the data members. */
@DataObject
public class WitnessStatus {
  private long safeIndex;
  private long retainedBytes;
  private long retainedBytesMax;

  /** Creates the status of a witness that retains nothing. */
  public WitnessStatus() {}

  /** Reads the JSON form. */
  public WitnessStatus(JsonObject json) {
    safeIndex = json.getLong("safeIndex", 0L);
    retainedBytes = json.getLong("retainedBytes", 0L);
    retainedBytesMax = json.getLong("retainedBytesMax", 0L);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return JsonObject.of(
        "safeIndex",
        safeIndex,
        "retainedBytes",
        retainedBytes,
        "retainedBytesMax",
        retainedBytesMax);
  }

  /** Returns the index up to which enough data members have stored the log. */
  public long getSafeIndex() {
    return safeIndex;
  }

  /** Sets {@link #getSafeIndex()}. */
  public WitnessStatus setSafeIndex(long safeIndex) {
    this.safeIndex = safeIndex;
    return this;
  }

  /** Returns the size of the committed entries after the safe index. */
  public long getRetainedBytes() {
    return retainedBytes;
  }

  /** Sets {@link #getRetainedBytes()}. */
  public WitnessStatus setRetainedBytes(long retainedBytes) {
    this.retainedBytes = retainedBytes;
    return this;
  }

  /** Returns the size at which the witness accepts no more commands. */
  public long getRetainedBytesMax() {
    return retainedBytesMax;
  }

  /** Sets {@link #getRetainedBytesMax()}. */
  public WitnessStatus setRetainedBytesMax(long retainedBytesMax) {
    this.retainedBytesMax = retainedBytesMax;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
