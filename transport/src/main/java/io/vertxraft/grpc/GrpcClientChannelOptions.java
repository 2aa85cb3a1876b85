package io.vertxraft.grpc;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.peer.impl.ConnectionSettings;
import io.vertxraft.spi.GroupIdentity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Options of a {@link GrpcClientChannel}. At least one member is required, and the cluster and
 * group ids must match those of the members. {@link #validate()} is called when a channel is
 * created.
 */
public class GrpcClientChannelOptions {
  /** Default {@link #getConnectTimeoutMs()}: {@value}. */
  public static final int DEFAULT_CONNECT_TIMEOUT_MS = 2_000;

  /** Default {@link #getReconnectDelayMinMs()}: {@value}. */
  public static final long DEFAULT_RECONNECT_DELAY_MIN_MS = 50;

  /** Default {@link #getReconnectDelayMaxMs()}: {@value}. */
  public static final long DEFAULT_RECONNECT_DELAY_MAX_MS = 1_000;

  /** Default {@link #getPeerIdleTimeoutMs()}: {@value}. */
  public static final long DEFAULT_PEER_IDLE_TIMEOUT_MS = 10_000;

  /** Default {@link #getMessageBytesMax()}: {@value}. */
  public static final int DEFAULT_MESSAGE_BYTES_MAX = 8 * 1024 * 1024;

  /** Default {@link #getCallsInFlightMax()}: {@value}. */
  public static final int DEFAULT_CALLS_IN_FLIGHT_MAX = 4_096;

  /** Default {@link #getBytesInFlightMax()}: {@value}. */
  public static final long DEFAULT_BYTES_IN_FLIGHT_MAX = 64L * 1024 * 1024;

  /** Default {@link #isDiscoverMembers()}: {@value}. */
  public static final boolean DEFAULT_DISCOVER_MEMBERS = true;

  private static final OptionTable TABLE = OptionTable.of(GrpcClientChannelOptions.class);

  private static final OptionReader READER = OptionReader.of(GrpcClientChannelOptions.class);

  private final ConnectionSettings connections =
      new ConnectionSettings(
          DEFAULT_CONNECT_TIMEOUT_MS,
          DEFAULT_RECONNECT_DELAY_MIN_MS,
          DEFAULT_RECONNECT_DELAY_MAX_MS,
          DEFAULT_PEER_IDLE_TIMEOUT_MS,
          DEFAULT_MESSAGE_BYTES_MAX);
  private String clusterId = RaftOptions.DEFAULT_CLUSTER_ID;
  private String groupId = RaftOptions.DEFAULT_GROUP_ID;
  private List<Member> members = new ArrayList<>();
  private boolean discoverMembers = DEFAULT_DISCOVER_MEMBERS;
  private boolean busyPolling = true;

  @NumericOption(min = 1, max = Integer.MAX_VALUE / 2)
  private int callsInFlightMax = DEFAULT_CALLS_IN_FLIGHT_MAX;

  @NumericOption(atLeast = "messageBytesMax")
  private long bytesInFlightMax = DEFAULT_BYTES_IN_FLIGHT_MAX;

  /** Creates options with the defaults. At least one member must be added. */
  public GrpcClientChannelOptions() {}

  /** Copies options. */
  public GrpcClientChannelOptions(GrpcClientChannelOptions other) {
    take(other.toJsonWithoutTls());
    connections.copyTls(other.connections);
  }

  /**
   * Reads options from JSON; absent properties keep their defaults. {@code members} is an array of
   * objects as {@link Member#Member(JsonObject)} reads them; TLS is configured as in {@link
   * GrpcTransportOptions#GrpcTransportOptions(JsonObject)}.
   *
   * @throws IllegalArgumentException if a member or a type of TLS options is not valid
   */
  public GrpcClientChannelOptions(JsonObject typed) {
    take(ConnectionSettings.read(READER, typed));
  }

  private void take(JsonObject json) {
    clusterId = json.getString("clusterId", clusterId);
    groupId = json.getString("groupId", groupId);
    JsonArray listed = json.getJsonArray("members", new JsonArray());
    for (int i = 0; i < listed.size(); i++) {
      members.add(new Member(listed.getJsonObject(i)));
    }
    discoverMembers = json.getBoolean("discoverMembers", discoverMembers);
    busyPolling = json.getBoolean("busyPolling", busyPolling);
    connections.read(json);
    callsInFlightMax = json.getInteger("callsInFlightMax", callsInFlightMax);
    bytesInFlightMax = json.getLong("bytesInFlightMax", bytesInFlightMax);
  }

  /**
   * Returns the JSON form that {@link #GrpcClientChannelOptions(JsonObject)} reads, including key
   * store passwords.
   *
   * @throws IllegalArgumentException if the key or trust options are not PEM, JKS or PFX options
   */
  public JsonObject toJson() {
    return connections.writeTlsTo(toJsonWithoutTls());
  }

  private JsonObject toJsonWithoutTls() {
    JsonArray listed = new JsonArray();
    members.forEach(member -> listed.add(member.toJson()));
    JsonObject json =
        new JsonObject()
            .put("clusterId", clusterId)
            .put("groupId", groupId)
            .put("members", listed)
            .put("discoverMembers", discoverMembers)
            .put("busyPolling", busyPolling);
    return connections
        .writeTo(json)
        .put("callsInFlightMax", callsInFlightMax)
        .put("bytesInFlightMax", bytesInFlightMax);
  }

  /**
   * Checks every option and how they fit together.
   *
   * @return this
   * @throws IllegalArgumentException naming the first option that does not fit, its value and what
   *     is allowed
   */
  public GrpcClientChannelOptions validate() {
    GroupIdentity.requireId("clusterId", clusterId);
    GroupIdentity.requireId("groupId", groupId);
    if (members.isEmpty()) {
      throw new IllegalArgumentException(
          "members is empty: name at least one member to connect to");
    }
    Set<String> ids = new HashSet<>();
    for (Member member : members) {
      if (!ids.add(member.getNodeId())) {
        throw new IllegalArgumentException(
            format("member '%s' is listed twice", member.getNodeId()));
      }
    }
    connections.validate();
    TABLE.validate(this, connections);
    return this;
  }

  /** Returns the connection settings in the form that the HTTP layer reads. */
  GrpcTransportOptions connections() {
    return new GrpcTransportOptions()
        .setConnectTimeoutMs(connections.connectTimeoutMs)
        .setPeerIdleTimeoutMs(connections.peerIdleTimeoutMs)
        .setMessageBytesMax(connections.messageBytesMax)
        .setKeyCertOptions(connections.keyCertOptions)
        .setTrustOptions(connections.trustOptions);
  }

  /**
   * Returns the cluster id. Its meaning and default are those of {@link
   * RaftOptions#getClusterId()}.
   */
  public String getClusterId() {
    return clusterId;
  }

  /** Sets {@link #getClusterId()}. */
  public GrpcClientChannelOptions setClusterId(String clusterId) {
    this.clusterId = clusterId;
    return this;
  }

  /**
   * Returns the group id. Its meaning and default are those of {@link RaftOptions#getGroupId()}.
   */
  public String getGroupId() {
    return groupId;
  }

  /** Sets {@link #getGroupId()}. */
  public GrpcClientChannelOptions setGroupId(String groupId) {
    this.groupId = groupId;
    return this;
  }

  /**
   * Returns the seeds: members with the addresses at which the client reaches them. One reachable
   * seed is enough. Seeds stay in use when other members are discovered.
   */
  public List<Member> getMembers() {
    return members;
  }

  /** Sets {@link #getMembers()}. */
  public GrpcClientChannelOptions setMembers(List<Member> members) {
    this.members = new ArrayList<>(members);
    return this;
  }

  /** Adds to {@link #getMembers()}. */
  public GrpcClientChannelOptions addMember(Member member) {
    members.add(member);
    return this;
  }

  /**
   * Returns whether the client also connects to the members that the group lists, at the addresses
   * that they use among themselves. If false, it connects to the seeds only.
   */
  public boolean isDiscoverMembers() {
    return discoverMembers;
  }

  /** Sets {@link #isDiscoverMembers()}. */
  public GrpcClientChannelOptions setDiscoverMembers(boolean discoverMembers) {
    this.discoverMembers = discoverMembers;
    return this;
  }

  /** Returns the client's side of {@link GrpcTransportOptions#isBusyPolling()}. */
  public boolean isBusyPolling() {
    return busyPolling;
  }

  /** Sets {@link #isBusyPolling()}. */
  public GrpcClientChannelOptions setBusyPolling(boolean busyPolling) {
    this.busyPolling = busyPolling;
    return this;
  }

  /**
   * Returns the timeout for connecting to a member, including the handshake. An unreachable member
   * delays a call by at most this long if another member is reachable.
   */
  public int getConnectTimeoutMs() {
    return connections.connectTimeoutMs;
  }

  /** Sets {@link #getConnectTimeoutMs()}. */
  public GrpcClientChannelOptions setConnectTimeoutMs(int connectTimeoutMs) {
    connections.connectTimeoutMs = connectTimeoutMs;
    return this;
  }

  /**
   * Returns the initial backoff before reconnecting to a member. It doubles with each failure.
   * Meanwhile calls go to other members.
   */
  public long getReconnectDelayMinMs() {
    return connections.reconnectDelayMinMs;
  }

  /** Sets {@link #getReconnectDelayMinMs()}. */
  public GrpcClientChannelOptions setReconnectDelayMinMs(long reconnectDelayMinMs) {
    connections.reconnectDelayMinMs = reconnectDelayMinMs;
    return this;
  }

  /** Returns the maximum reconnect backoff, which also applies after a refusal. */
  public long getReconnectDelayMaxMs() {
    return connections.reconnectDelayMaxMs;
  }

  /** Sets {@link #getReconnectDelayMaxMs()}. */
  public GrpcClientChannelOptions setReconnectDelayMaxMs(long reconnectDelayMaxMs) {
    connections.reconnectDelayMaxMs = reconnectDelayMaxMs;
    return this;
  }

  /**
   * Returns how long a member may send nothing, not even ping responses, before its connection is
   * closed. It must not exceed three times the members' {@link
   * GrpcTransportOptions#getPeerIdleTimeoutMs()}, after which they close idle connections.
   */
  public long getPeerIdleTimeoutMs() {
    return connections.peerIdleTimeoutMs;
  }

  /** Sets {@link #getPeerIdleTimeoutMs()}. */
  public GrpcClientChannelOptions setPeerIdleTimeoutMs(long peerIdleTimeoutMs) {
    connections.peerIdleTimeoutMs = peerIdleTimeoutMs;
    return this;
  }

  /**
   * Returns the maximum size of a call or reply, including its envelope. Members of earlier
   * versions ignore this limit, and their larger replies are dropped.
   */
  public int getMessageBytesMax() {
    return connections.messageBytesMax;
  }

  /** Sets {@link #getMessageBytesMax()}. */
  public GrpcClientChannelOptions setMessageBytesMax(int messageBytesMax) {
    connections.messageBytesMax = messageBytesMax;
    return this;
  }

  /**
   * Returns the maximum number of calls in flight across all members. Further calls are rejected as
   * {@code OVERLOADED}.
   */
  public int getCallsInFlightMax() {
    return callsInFlightMax;
  }

  /** Sets {@link #getCallsInFlightMax()}. */
  public GrpcClientChannelOptions setCallsInFlightMax(int callsInFlightMax) {
    this.callsInFlightMax = callsInFlightMax;
    return this;
  }

  /**
   * Returns the maximum bytes of calls in flight across all members. Further calls are rejected as
   * {@code OVERLOADED}.
   */
  public long getBytesInFlightMax() {
    return bytesInFlightMax;
  }

  /** Sets {@link #getBytesInFlightMax()}. */
  public GrpcClientChannelOptions setBytesInFlightMax(long bytesInFlightMax) {
    this.bytesInFlightMax = bytesInFlightMax;
    return this;
  }

  /**
   * Returns the directory that {@code raftctl certs} has written, or null. It turns TLS on, with
   * {@code ca.crt}, {@code client.crt} and {@code client.key}. {@link #getKeyCertOptions()} and
   * {@link #getTrustOptions()} each take precedence.
   */
  public String getCerts() {
    return connections.certs;
  }

  /** Sets {@link #getCerts()}. */
  public GrpcClientChannelOptions setCerts(String certs) {
    connections.certs = certs;
    return this;
  }

  /** Returns the client's TLS key and certificate; null for {@link #getCerts()} or plain text. */
  public KeyCertOptions getKeyCertOptions() {
    return connections.keyCertOptions;
  }

  /**
   * Sets {@link #getKeyCertOptions()}. The members must trust the certificate. It must not name a
   * member id, because its holder could then impersonate that member.
   */
  public GrpcClientChannelOptions setKeyCertOptions(KeyCertOptions keyCertOptions) {
    connections.keyCertOptions = keyCertOptions;
    return this;
  }

  /** Returns the authorities that are trusted for member certificates, or null. */
  public TrustOptions getTrustOptions() {
    return connections.trustOptions;
  }

  /**
   * Sets {@link #getTrustOptions()}. A member's certificate must also name that member, as
   * described at {@link GrpcTransportOptions#setKeyCertOptions}.
   */
  public GrpcClientChannelOptions setTrustOptions(TrustOptions trustOptions) {
    connections.trustOptions = trustOptions;
    return this;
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
  public GrpcClientChannelOptions setDenyListPath(String denyListPath) {
    connections.denyListPath = denyListPath;
    return this;
  }

  /** Returns whether connections use mutual TLS. */
  public boolean isTls() {
    return connections.isTls();
  }

  /** Returns the options as JSON, without keys, certificates and passwords. */
  @Override
  public String toString() {
    return toJsonWithoutTls().put("tls", isTls()).encode();
  }
}
