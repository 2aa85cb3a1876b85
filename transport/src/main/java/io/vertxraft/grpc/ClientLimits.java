package io.vertxraft.grpc;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;

/**
 * Limits on the load that remote clients can put on a member. In addition, all streams together may
 * hold a quarter of the heap in incomplete calls and unsent replies; beyond that, the slowest
 * client is disconnected.
 */
public class ClientLimits {
  /** Default {@link #getStreamsMax()}: {@value}. */
  public static final int DEFAULT_STREAMS_MAX = 1_000;

  /** Default {@link #getCallsInFlightMax()}: {@value}. */
  public static final int DEFAULT_CALLS_IN_FLIGHT_MAX = 1_024;

  /** Default {@link #getWatchesMax()}: {@value}. */
  public static final int DEFAULT_WATCHES_MAX = 16;

  /** Default {@link #getBytesInFlightMax()}: {@value}. */
  public static final long DEFAULT_BYTES_IN_FLIGHT_MAX = 16L * 1024 * 1024;

  private static final OptionTable TABLE = OptionTable.of(ClientLimits.class, "clientLimits");

  private static final OptionReader READER = OptionReader.of(ClientLimits.class);

  @NumericOption(min = 1, max = 1_000_000)
  private int streamsMax = DEFAULT_STREAMS_MAX;

  @NumericOption(min = 1, max = 1_000_000)
  private int callsInFlightMax = DEFAULT_CALLS_IN_FLIGHT_MAX;

  @NumericOption(min = 1, max = Long.MAX_VALUE / 2)
  private long bytesInFlightMax = DEFAULT_BYTES_IN_FLIGHT_MAX;

  @NumericOption(min = 1, max = 1_000_000)
  private int watchesMax = DEFAULT_WATCHES_MAX;

  /** Creates limits with the defaults. */
  public ClientLimits() {}

  /** Copies limits. */
  public ClientLimits(ClientLimits other) {
    streamsMax = other.streamsMax;
    callsInFlightMax = other.callsInFlightMax;
    bytesInFlightMax = other.bytesInFlightMax;
    watchesMax = other.watchesMax;
  }

  /** Reads limits from JSON; absent properties keep their defaults. */
  public ClientLimits(JsonObject typed) {
    JsonObject json = READER.read(typed);
    streamsMax = json.getInteger("streamsMax", streamsMax);
    callsInFlightMax = json.getInteger("callsInFlightMax", callsInFlightMax);
    bytesInFlightMax = json.getLong("bytesInFlightMax", bytesInFlightMax);
    watchesMax = json.getInteger("watchesMax", watchesMax);
  }

  /** Returns the JSON form that {@link #ClientLimits(JsonObject)} reads. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("streamsMax", streamsMax)
        .put("callsInFlightMax", callsInFlightMax)
        .put("bytesInFlightMax", bytesInFlightMax)
        .put("watchesMax", watchesMax);
  }

  void validate() {
    TABLE.validate(this);
  }

  /** Returns the maximum number of open client streams. Further streams are refused. */
  public int getStreamsMax() {
    return streamsMax;
  }

  /** Sets {@link #getStreamsMax()}. */
  public ClientLimits setStreamsMax(int streamsMax) {
    this.streamsMax = streamsMax;
    return this;
  }

  /**
   * Returns the maximum number of calls in flight per stream. A call is in flight until its reply
   * has been sent. At the limit, the member stops reading the stream, which applies backpressure to
   * the client.
   */
  public int getCallsInFlightMax() {
    return callsInFlightMax;
  }

  /** Sets {@link #getCallsInFlightMax()}. */
  public ClientLimits setCallsInFlightMax(int callsInFlightMax) {
    this.callsInFlightMax = callsInFlightMax;
    return this;
  }

  /**
   * Returns the maximum bytes of in-flight calls and unsent replies per stream. At the limit, the
   * member stops reading the stream. The last call and the replies to accepted calls can exceed it.
   */
  public long getBytesInFlightMax() {
    return bytesInFlightMax;
  }

  /** Sets {@link #getBytesInFlightMax()}. */
  public ClientLimits setBytesInFlightMax(long bytesInFlightMax) {
    this.bytesInFlightMax = bytesInFlightMax;
    return this;
  }

  /**
   * Returns the maximum number of waiting watches per stream; more are rejected as overloaded. They
   * do not count against {@link #getCallsInFlightMax()}, so they never delay a keep-alive.
   */
  public int getWatchesMax() {
    return watchesMax;
  }

  /** Sets {@link #getWatchesMax()}. */
  public ClientLimits setWatchesMax(int watchesMax) {
    this.watchesMax = watchesMax;
    return this;
  }

  /** Returns the limits as JSON. */
  @Override
  public String toString() {
    return toJson().encode();
  }
}
