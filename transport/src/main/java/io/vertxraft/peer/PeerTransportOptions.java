package io.vertxraft.peer;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.peer.impl.CallCodec;
import io.vertxraft.peer.impl.ConnectionSettings;

/**
 * The options that all peer transports share. All have defaults.
 *
 * @param <T> the options class of the concrete transport
 */
public abstract class PeerTransportOptions<T extends PeerTransportOptions<T>> {
  /** Default {@link #getBindHost()}: none, the node's own host in the members list. */
  public static final String DEFAULT_BIND_HOST = null;

  /** Default {@link #getBindPort()}: {@value}, the node's own port in the members list. */
  public static final int DEFAULT_BIND_PORT = 0;

  /** Default {@link #getConnectTimeoutMs()}: {@value}. */
  public static final int DEFAULT_CONNECT_TIMEOUT_MS = 5_000;

  /** Default {@link #getReconnectDelayMinMs()}: {@value}. */
  public static final long DEFAULT_RECONNECT_DELAY_MIN_MS = 50;

  /** Default {@link #getReconnectDelayMaxMs()}: {@value}. */
  public static final long DEFAULT_RECONNECT_DELAY_MAX_MS = 500;

  /** Default {@link #getPeerIdleTimeoutMs()}: {@value}. */
  public static final long DEFAULT_PEER_IDLE_TIMEOUT_MS = 10_000;

  /** Default {@link #getMessageBytesMax()}: {@value}. */
  public static final int DEFAULT_MESSAGE_BYTES_MAX = 8 * 1024 * 1024;

  /** Default {@link #getBulkQueueBytesMax()}: {@value}. */
  public static final long DEFAULT_BULK_QUEUE_BYTES_MAX = 64L * 1024 * 1024;

  /** Default {@link #getControlQueueBytesMax()}: {@value}. */
  public static final long DEFAULT_CONTROL_QUEUE_BYTES_MAX = 1024 * 1024;

  /** Default {@link #getSnapshotQueueBytesMax()}: {@value}. */
  public static final long DEFAULT_SNAPSHOT_QUEUE_BYTES_MAX = 16L * 1024 * 1024;

  /** Default {@link #getSnapshotBytesPerSecondMax()}: {@value}, no limit. */
  public static final long DEFAULT_SNAPSHOT_BYTES_PER_SECOND_MAX = 0;

  /** Default {@link #getSnapshotIdleTimeoutMs()}: {@value}. */
  public static final long DEFAULT_SNAPSHOT_IDLE_TIMEOUT_MS = 60_000;

  /** Default {@link #getQueueMessagesMax()}: {@value}. */
  public static final int DEFAULT_QUEUE_MESSAGES_MAX = 16_384;

  /** Default {@link #getInboundBytesMax()}: {@value}. */
  public static final long DEFAULT_INBOUND_BYTES_MAX = 32L * 1024 * 1024;

  /** Default {@link #isOwnEventLoops()}: {@value}. */
  public static final boolean DEFAULT_OWN_EVENT_LOOPS = false;

  private static final long SNAPSHOT_QUEUE_BYTES_MIN = 2L * CallCodec.PIECE_BYTES_MAX;
  private static final long SNAPSHOT_BYTES_PER_SECOND_MIN = 16 * 1024;
  private static final long SNAPSHOT_BYTES_PER_SECOND_MAX = 1_000_000_000_000L;

  private static final OptionTable TABLE = OptionTable.of(PeerTransportOptions.class);

  private final ConnectionSettings connections =
      new ConnectionSettings(
          DEFAULT_CONNECT_TIMEOUT_MS,
          DEFAULT_RECONNECT_DELAY_MIN_MS,
          DEFAULT_RECONNECT_DELAY_MAX_MS,
          DEFAULT_PEER_IDLE_TIMEOUT_MS,
          DEFAULT_MESSAGE_BYTES_MAX);
  private String bindHost = DEFAULT_BIND_HOST;

  @NumericOption(max = 65_535)
  private int bindPort = DEFAULT_BIND_PORT;

  @NumericOption(min = 1, max = Long.MAX_VALUE / 2, atLeast = "messageBytesMax")
  private long bulkQueueBytesMax = DEFAULT_BULK_QUEUE_BYTES_MAX;

  @NumericOption(min = ConnectionSettings.MESSAGE_BYTES_MIN, max = Long.MAX_VALUE / 2)
  private long controlQueueBytesMax = DEFAULT_CONTROL_QUEUE_BYTES_MAX;

  @NumericOption(min = SNAPSHOT_QUEUE_BYTES_MIN, max = Long.MAX_VALUE / 2)
  private long snapshotQueueBytesMax = DEFAULT_SNAPSHOT_QUEUE_BYTES_MAX;

  @NumericOption(
      min = SNAPSHOT_BYTES_PER_SECOND_MIN,
      max = SNAPSHOT_BYTES_PER_SECOND_MAX,
      orZero = true,
      help = "Rate limit for snapshots sent to all peers and groups; 0: none.")
  private long snapshotBytesPerSecondMax = DEFAULT_SNAPSHOT_BYTES_PER_SECOND_MAX;

  @NumericOption(min = 1, max = Integer.MAX_VALUE)
  private long snapshotIdleTimeoutMs = DEFAULT_SNAPSHOT_IDLE_TIMEOUT_MS;

  @NumericOption(min = 1, max = Integer.MAX_VALUE / 2)
  private int queueMessagesMax = DEFAULT_QUEUE_MESSAGES_MAX;

  @NumericOption(min = 1, max = Long.MAX_VALUE / 2, atLeast = "messageBytesMax")
  private long inboundBytesMax = DEFAULT_INBOUND_BYTES_MAX;

  private boolean ownEventLoops = DEFAULT_OWN_EVENT_LOOPS;
  private boolean tlsOptional;
  private boolean unprotected;

  /** Creates options with the defaults. */
  protected PeerTransportOptions() {}

  /** Reads options from JSON; absent properties keep their defaults. */
  protected PeerTransportOptions(JsonObject json) {
    bindHost = json.getString("bindHost", bindHost);
    bindPort = json.getInteger("bindPort", bindPort);
    connections.read(json);
    bulkQueueBytesMax = json.getLong("bulkQueueBytesMax", bulkQueueBytesMax);
    controlQueueBytesMax = json.getLong("controlQueueBytesMax", controlQueueBytesMax);
    snapshotQueueBytesMax = json.getLong("snapshotQueueBytesMax", snapshotQueueBytesMax);
    snapshotBytesPerSecondMax =
        json.getLong("snapshotBytesPerSecondMax", snapshotBytesPerSecondMax);
    snapshotIdleTimeoutMs = json.getLong("snapshotIdleTimeoutMs", snapshotIdleTimeoutMs);
    queueMessagesMax = json.getInteger("queueMessagesMax", queueMessagesMax);
    inboundBytesMax = json.getLong("inboundBytesMax", inboundBytesMax);
    ownEventLoops = json.getBoolean("ownEventLoops", ownEventLoops);
    tlsOptional = json.getBoolean("tlsOptional", tlsOptional);
    unprotected = json.getBoolean("unprotected", unprotected);
  }

  /** Copies keys and certificates, which JSON cannot always express. */
  protected void copyTls(T other) {
    connections.copyTls(((PeerTransportOptions<?>) other).connections);
  }

  /** Returns this object as the concrete options type. */
  protected abstract T self();

  /**
   * Returns the JSON form, including key store passwords.
   *
   * @throws IllegalArgumentException if the key or trust options are not PEM, JKS or PFX options
   */
  public JsonObject toJson() {
    return connections.writeTlsTo(toJsonWithoutTls());
  }

  /** Returns the JSON form without keys, certificates and passwords. */
  protected JsonObject toJsonWithoutTls() {
    JsonObject json = new JsonObject();
    if (bindHost != null) {
      json.put("bindHost", bindHost);
    }
    return connections
        .writeTo(json.put("bindPort", bindPort))
        .put("bulkQueueBytesMax", bulkQueueBytesMax)
        .put("controlQueueBytesMax", controlQueueBytesMax)
        .put("snapshotQueueBytesMax", snapshotQueueBytesMax)
        .put("snapshotBytesPerSecondMax", snapshotBytesPerSecondMax)
        .put("snapshotIdleTimeoutMs", snapshotIdleTimeoutMs)
        .put("queueMessagesMax", queueMessagesMax)
        .put("inboundBytesMax", inboundBytesMax)
        .put("ownEventLoops", ownEventLoops)
        .put("tlsOptional", tlsOptional)
        .put("unprotected", unprotected);
  }

  /**
   * Checks every option and how they fit together; called when a transport is created.
   *
   * @return this
   * @throws IllegalArgumentException naming the first option that does not fit, its value and what
   *     is allowed
   */
  public T validate() {
    if (bindHost != null && bindHost.isBlank()) {
      throw new IllegalArgumentException("bindHost is blank: leave it out or name an address");
    }
    if (bindHost != null && (bindHost.equals("*") || !OptionText.isHost(bindHost))) {
      throw new IllegalArgumentException(
          format(
              "bindHost '%s' has to be an address alone, such as 0.0.0.0; the port is bindPort",
              bindHost));
    }
    connections.validate();
    if (tlsOptional && !isTls()) {
      throw new IllegalArgumentException(
          "tlsOptional is set without TLS: also set certs, or keyCertOptions and trustOptions");
    }
    TABLE.validate(this, connections);
    return self();
  }

  /**
   * Returns the address to listen on, or null for the node's own host in the members list. Set it
   * if the node cannot bind the address that its peers use, for example behind a container's port
   * mapping. Peers always connect to the address in the members list.
   */
  public String getBindHost() {
    return bindHost;
  }

  /** Sets {@link #getBindHost()}. */
  public T setBindHost(String bindHost) {
    this.bindHost = bindHost;
    return self();
  }

  /** Returns the port to listen on, or 0 for the node's own port in the members list. */
  public int getBindPort() {
    return bindPort;
  }

  /** Sets {@link #getBindPort()}. */
  public T setBindPort(int bindPort) {
    this.bindPort = bindPort;
    return self();
  }

  /**
   * Returns the timeout for opening a stream, including the handshake. A silent process keeps its
   * node id against a second one for as long.
   */
  public int getConnectTimeoutMs() {
    return connections.connectTimeoutMs;
  }

  /** Sets {@link #getConnectTimeoutMs()}. */
  public T setConnectTimeoutMs(int connectTimeoutMs) {
    connections.connectTimeoutMs = connectTimeoutMs;
    return self();
  }

  /** Returns the initial reconnect backoff. It doubles with each failed attempt. */
  public long getReconnectDelayMinMs() {
    return connections.reconnectDelayMinMs;
  }

  /** Sets {@link #getReconnectDelayMinMs()}. */
  public T setReconnectDelayMinMs(long reconnectDelayMinMs) {
    connections.reconnectDelayMinMs = reconnectDelayMinMs;
    return self();
  }

  /** Returns the maximum reconnect backoff, which also applies after a refusal. */
  public long getReconnectDelayMaxMs() {
    return connections.reconnectDelayMaxMs;
  }

  /** Sets {@link #getReconnectDelayMaxMs()}. */
  public T setReconnectDelayMaxMs(long reconnectDelayMaxMs) {
    connections.reconnectDelayMaxMs = reconnectDelayMaxMs;
    return self();
  }

  /**
   * Returns how long a peer may send nothing, not even ping responses, before its connection is
   * closed and reopened. The listening side closes a connection after three times this period
   * without data. Use the same value on all members.
   */
  public long getPeerIdleTimeoutMs() {
    return connections.peerIdleTimeoutMs;
  }

  /** Sets {@link #getPeerIdleTimeoutMs()}. */
  public T setPeerIdleTimeoutMs(long peerIdleTimeoutMs) {
    connections.peerIdleTimeoutMs = peerIdleTimeoutMs;
    return self();
  }

  /**
   * Returns the size limit, including the envelope, for the message that carries a new command and
   * for client calls. It must exceed the largest command by at least 1 KiB and should be the same
   * on all members. Larger commands are rejected before they enter the log. Entries that are
   * already in a log are replicated whatever their size, and larger batches are split.
   */
  public int getMessageBytesMax() {
    return connections.messageBytesMax;
  }

  /** Sets {@link #getMessageBytesMax()}. */
  public T setMessageBytesMax(int messageBytesMax) {
    connections.messageBytesMax = messageBytesMax;
    return self();
  }

  /**
   * Returns the capacity in bytes of the send queue of a peer's bulk stream. Excess messages are
   * dropped.
   */
  public long getBulkQueueBytesMax() {
    return bulkQueueBytesMax;
  }

  /** Sets {@link #getBulkQueueBytesMax()}. */
  public T setBulkQueueBytesMax(long bulkQueueBytesMax) {
    this.bulkQueueBytesMax = bulkQueueBytesMax;
    return self();
  }

  /**
   * Returns the capacity in bytes of the send queue of a peer's control stream. Excess messages are
   * dropped.
   */
  public long getControlQueueBytesMax() {
    return controlQueueBytesMax;
  }

  /** Sets {@link #getControlQueueBytesMax()}. */
  public T setControlQueueBytesMax(long controlQueueBytesMax) {
    this.controlQueueBytesMax = controlQueueBytesMax;
    return self();
  }

  /**
   * Returns the capacity in bytes of each direction's send queue of a peer's snapshot stream.
   * Excess messages are dropped, so it should exceed the bytes that a peer requests at once across
   * all groups.
   */
  public long getSnapshotQueueBytesMax() {
    return snapshotQueueBytesMax;
  }

  /** Sets {@link #getSnapshotQueueBytesMax()}. */
  public T setSnapshotQueueBytesMax(long snapshotQueueBytesMax) {
    this.snapshotQueueBytesMax = snapshotQueueBytesMax;
    return self();
  }

  /**
   * Returns the rate limit for snapshot content that this node sends, in bytes per second across
   * all peers and groups; 0 for no limit. After an idle period, a burst of 250 ms worth of data
   * plus one message is allowed. Choose a rate at which all requested chunks arrive well within the
   * members' chunk timeout; otherwise they request them again.
   */
  public long getSnapshotBytesPerSecondMax() {
    return snapshotBytesPerSecondMax;
  }

  /** Sets {@link #getSnapshotBytesPerSecondMax()}. */
  public T setSnapshotBytesPerSecondMax(long snapshotBytesPerSecondMax) {
    this.snapshotBytesPerSecondMax = snapshotBytesPerSecondMax;
    return self();
  }

  /**
   * Returns the idle time after which the opener closes a snapshot stream; the close can take up to
   * twice as long. The stream reopens on the next request. It should exceed the members' timeout
   * for a snapshot chunk.
   */
  public long getSnapshotIdleTimeoutMs() {
    return snapshotIdleTimeoutMs;
  }

  /** Sets {@link #getSnapshotIdleTimeoutMs()}. */
  public T setSnapshotIdleTimeoutMs(long snapshotIdleTimeoutMs) {
    this.snapshotIdleTimeoutMs = snapshotIdleTimeoutMs;
    return self();
  }

  /** Returns the capacity of each send queue in messages. Each further group adds four. */
  public int getQueueMessagesMax() {
    return queueMessagesMax;
  }

  /** Sets {@link #getQueueMessagesMax()}. */
  public T setQueueMessagesMax(int queueMessagesMax) {
    this.queueMessagesMax = queueMessagesMax;
    return self();
  }

  /**
   * Returns the capacity in bytes of each group's inbox. Excess messages are dropped, so that a
   * busy group does not block the others. All inboxes together hold about twice as much.
   */
  public long getInboundBytesMax() {
    return inboundBytesMax;
  }

  /** Sets {@link #getInboundBytesMax()}. */
  public T setInboundBytesMax(long inboundBytesMax) {
    this.inboundBytesMax = inboundBytesMax;
    return self();
  }

  /**
   * Returns whether peer traffic runs on its own event loops. Otherwise it shares the event loop of
   * the first group that joins, which avoids thread switches and is cheapest for a node with one
   * group. Separate loops let a node with many busy groups use more cores. Snapshot downloads
   * always run on a separate loop.
   */
  public boolean isOwnEventLoops() {
    return ownEventLoops;
  }

  /** Sets {@link #isOwnEventLoops()}. */
  public T setOwnEventLoops(boolean ownEventLoops) {
    this.ownEventLoops = ownEventLoops;
    return self();
  }

  /**
   * Returns the directory that {@code raftctl certs} has written, or null. It turns TLS on, with
   * {@code ca.crt}, {@code NODE_ID.crt} and {@code NODE_ID.key}. {@link #getKeyCertOptions()} and
   * {@link #getTrustOptions()} each take precedence.
   */
  public String getCerts() {
    return connections.certs;
  }

  /** Sets {@link #getCerts()}. */
  public T setCerts(String certs) {
    connections.certs = certs;
    return self();
  }

  /** Returns this node's TLS key and certificate; null for {@link #getCerts()} or plain text. */
  public KeyCertOptions getKeyCertOptions() {
    return connections.keyCertOptions;
  }

  /**
   * Sets {@link #getKeyCertOptions()}. With TLS both sides present a certificate, which must name
   * its node with the URI subject alternative name {@code raft://cluster/node}. A certificate
   * without any {@code raft://} URI may instead have the node id as a DNS subject alternative name
   * or as its common name.
   */
  public T setKeyCertOptions(KeyCertOptions keyCertOptions) {
    connections.keyCertOptions = keyCertOptions;
    return self();
  }

  /** Returns the trusted certificates; null for {@link #getCerts()} or plain text. */
  public TrustOptions getTrustOptions() {
    return connections.trustOptions;
  }

  /** Sets {@link #getTrustOptions()}. */
  public T setTrustOptions(TrustOptions trustOptions) {
    connections.trustOptions = trustOptions;
    return self();
  }

  /**
   * Returns the file that lists certificates to refuse although they are trusted, or null. Each
   * line is {@code key SHA256} or {@code name NAME}; {@code raftctl certs --deny} writes them. The
   * file must exist. It is reloaded every two seconds, and connections that are then denied are
   * closed.
   */
  public String getDenyListPath() {
    return connections.denyListPath;
  }

  /** Sets {@link #getDenyListPath()}. */
  public T setDenyListPath(String denyListPath) {
    connections.denyListPath = denyListPath;
    return self();
  }

  /**
   * Returns whether plain text is allowed beside TLS, for enabling or disabling TLS by rolling
   * restarts. The port then accepts both, and this node falls back to plain text if TLS to a peer
   * fails. That protects nothing, so the members raise an alarm while it is on. Off by default: a
   * node with keys neither accepts nor opens plain-text connections.
   */
  public boolean isTlsOptional() {
    return tlsOptional;
  }

  /** Sets {@link #isTlsOptional()}. */
  public T setTlsOptional(boolean tlsOptional) {
    this.tlsOptional = tlsOptional;
    return self();
  }

  /**
   * Returns whether the network is trusted. Off by default: a port without TLS then listens only on
   * loopback, and a start with any other address fails. It also applies to the operations port of a
   * {@code RaftApp} or a voter, and to the event bus of the cluster manager.
   */
  public boolean isUnprotected() {
    return unprotected;
  }

  /** Sets {@link #isUnprotected()}. */
  public T setUnprotected(boolean unprotected) {
    this.unprotected = unprotected;
    return self();
  }

  /** Returns whether peer connections use mutual TLS. */
  public boolean isTls() {
    return connections.isTls();
  }

  /** Returns the options as JSON, without keys, certificates and passwords. */
  @Override
  public String toString() {
    return toJsonWithoutTls().put("tls", isTls()).encode();
  }
}
