package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.MultiMap;
import io.vertxraft.Member;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The metadata that both ends of a stream exchange first, and the checks that reject clusters and
 * nodes that were connected by mistake.
 */
public final class Handshake {
  /** The protocol version of this implementation. */
  public static final String VERSION = "1";

  /** The key of the cluster's id. */
  public static final String CLUSTER = "raft-cluster";

  /** The key of the opener's node id. */
  public static final String FROM = "raft-from";

  /** The key of the node id that the opener expects. */
  public static final String TO = "raft-to";

  /** The key of the listener's node id. */
  public static final String NODE = "raft-node";

  /** The key of the protocol version. */
  public static final String VERSION_KEY = "raft-version";

  /** The key of the largest message that the sender accepts. */
  public static final String MESSAGE_BYTES_MAX = "raft-message-bytes-max";

  /** The key of the sender's advertised address, as {@code host:port}. */
  public static final String ADDRESS = "raft-address";

  /** The key of the random number that distinguishes processes with the same node id. */
  public static final String SPEAKER = "raft-speaker";

  /** The key whose value is 1 if the sender runs a host, and 0 otherwise. */
  public static final String HOST = "raft-host";

  /**
   * The key by which a listener says that it ignores the opener. The value has the addresses at
   * which it expects that node, as {@code host:port,host:port}, or {@link #NO_ADDRESS}.
   */
  private static final String EXPECTED_AT = "raft-expected-at";

  private static final String NO_ADDRESS = "-";

  /** The key of the identity of a host's cluster, in hexadecimal; absent while it has none. */
  private static final String CLUSTER_IDENTITY = "raft-cluster-identity";

  /** The key of the sender's group identities, as {@code group:hex,group:hex}. */
  private static final String IDENTITIES = "raft-identities";

  /** Bounds the size of the handshake. The messages of further groups carry their identities. */
  private static final int IDENTITIES_MAX = 16;

  /**
   * The largest message that a member accepts from another, regardless of its {@code
   * messageBytesMax}, because an entry in one log must be able to reach all members. The largest
   * possible command fits.
   */
  public static final int PEER_MESSAGE_BYTES_MAX = 513 * 1024 * 1024;

  private Handshake() {}

  /** The category of a refusal. */
  public enum Status {
    /** The caller did not identify itself, or could not prove its identity. */
    UNAUTHENTICATED,
    /** The caller is not a permitted peer, for example because it belongs to another cluster. */
    PERMISSION_DENIED,
    /** The caller expects another node, or uses an unsupported protocol. */
    FAILED_PRECONDITION,
    /** The node is temporarily unable to accept streams. */
    UNAVAILABLE,
    /** The limit of open streams is reached. */
    RESOURCE_EXHAUSTED,
    /** The kind of stream is not supported. */
    UNIMPLEMENTED
  }

  /**
   * Why a stream is refused.
   *
   * @param status the category
   * @param message a description for operators
   */
  public record Refusal(Status status, String message) {}

  /**
   * Returns the largest message that this process accepts from a member and announces: {@link
   * #PEER_MESSAGE_BYTES_MAX}, or less if the heap could not hold such a message beside its decoded
   * form.
   */
  public static int peerMessageBytesMax() {
    long fitting =
        Math.max(
            PeerTransportOptions.DEFAULT_MESSAGE_BYTES_MAX, Runtime.getRuntime().maxMemory() / 3);
    return (int) Math.min(PEER_MESSAGE_BYTES_MAX, fitting);
  }

  /** Adds the opener's handshake headers. */
  public static void putRequest(MultiMap headers, GroupIdentity self, String peerId) {
    headers
        .set(CLUSTER, self.clusterId())
        .set(FROM, self.nodeId())
        .set(TO, peerId)
        .set(VERSION_KEY, VERSION)
        .set(MESSAGE_BYTES_MAX, Integer.toString(peerMessageBytesMax()));
  }

  /** Adds the opener's handshake headers, including its process identity and advertised address. */
  public static void putRequest(
      MultiMap headers, GroupIdentity self, GroupRegistry groups, String peerId) {
    putRequest(headers, self, peerId);
    putProcess(headers, groups, peerId);
    PeerAddress own = groups.own();
    if (own != null) {
      headers.set(ADDRESS, text(own));
    }
  }

  /** Returns an address as {@code host:port}, in the form that options and commands take. */
  static String text(PeerAddress address) {
    return MembershipEntry.Member.address(address.host(), address.port());
  }

  /** Returns the address in such a text, or null if the text is missing or malformed. */
  private static PeerAddress address(String nodeId, String text) {
    try {
      Member parsed = text == null ? null : Member.parse(nodeId + "=" + text);
      return parsed == null ? null : new PeerAddress(nodeId, parsed.getHost(), parsed.getPort());
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** Tells an opener that it is ignored, because it does not answer at these addresses. */
  static void putExpected(MultiMap headers, List<PeerAddress> expected) {
    String all = expected.stream().map(Handshake::text).collect(Collectors.joining(","));
    headers.set(EXPECTED_AT, all.isEmpty() ? NO_ADDRESS : all);
  }

  /** Returns why the sender of a handshake response ignores this process, or null. */
  static AddressMismatch mismatch(MultiMap response, GroupIdentity self, GroupRegistry groups) {
    String all = response.get(EXPECTED_AT);
    if (all == null) {
      return null;
    }
    List<PeerAddress> expected =
        Stream.of(all.split(",", -1))
            .map(one -> address(self.nodeId(), one))
            .filter(Objects::nonNull)
            .toList();
    return new AddressMismatch(self.nodeId(), groups.own(), expected, groups.host() != null);
  }

  /**
   * Adds what distinguishes this process from others that use the same node id.
   *
   * @param peerId the other end, whose groups are stated in preference to others; null if unknown
   */
  static void putProcess(MultiMap headers, GroupRegistry groups, String peerId) {
    headers.set(SPEAKER, Long.toHexString(groups.speaker()));
    headers.set(HOST, groups.host() == null ? "0" : "1");
    if (groups.clusterIdentity() != 0) {
      headers.set(CLUSTER_IDENTITY, Long.toHexString(groups.clusterIdentity()));
    }
    Stream<JoinedGroup> shared =
        peerId == null ? Stream.empty() : groups.all().stream().filter(g -> g.hasPeer(peerId));
    String identities =
        Stream.concat(shared, groups.all().stream())
            .filter(group -> group.origin().groupId() != 0)
            .distinct()
            .limit(IDENTITIES_MAX)
            .map(group -> format("%s:%x", group.identity().groupId(), group.origin().groupId()))
            .sorted()
            .collect(Collectors.joining(","));
    if (!identities.isEmpty()) {
      headers.set(IDENTITIES, identities);
    }
  }

  /** Records what the other end states about itself, ignoring malformed parts. */
  static void readProcess(MultiMap headers, String nodeId, PeerProcess process) {
    if ("1".equals(headers.get(HOST))) {
      process.showedHost();
    }
    PeerAddress advertised = address(nodeId, headers.get(ADDRESS));
    if (advertised != null) {
      process.advertises(advertised);
    }
    forEachIdentity(headers, process::stated);
  }

  /** Visits each group id and identity that the other end states, ignoring malformed ones. */
  static void forEachIdentity(MultiMap headers, ObjLongConsumer<String> action) {
    String identities = headers.get(IDENTITIES);
    for (String one : identities == null ? new String[0] : identities.split(",", -1)) {
      int colon = one.indexOf(':');
      long identity = colon < 0 ? 0 : hex(one.substring(colon + 1));
      if (identity != 0) {
        action.accept(one.substring(0, colon), identity);
      }
    }
  }

  /** Returns the number that identifies the other end's process, or 0 if it sends none. */
  static long speaker(MultiMap headers) {
    return hex(headers.get(SPEAKER));
  }

  private static long hex(String number) {
    try {
      return number == null ? 0 : Long.parseUnsignedLong(number, 16);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** Adds the listener's handshake headers. */
  public static void putResponse(MultiMap headers, GroupIdentity self) {
    headers
        .set(CLUSTER, self.clusterId())
        .set(NODE, self.nodeId())
        .set(VERSION_KEY, VERSION)
        .set(MESSAGE_BYTES_MAX, Integer.toString(peerMessageBytesMax()));
  }

  /**
   * Returns the largest message that a peer accepts; the default if it states no valid limit.
   *
   * @param said its handshake headers
   */
  public static int messageBytesMax(MultiMap said) {
    try {
      return Math.max(
          ConnectionSettings.MESSAGE_BYTES_MIN, Integer.parseInt(said.get(MESSAGE_BYTES_MAX)));
    } catch (NumberFormatException e) {
      return PeerTransportOptions.DEFAULT_MESSAGE_BYTES_MAX;
    }
  }

  /**
   * Checks an opener's handshake.
   *
   * @return the refusal, or null if it is accepted
   */
  static Refusal checkRequest(MultiMap headers, GroupIdentity self, GroupRegistry groups) {
    String version = headers.get(VERSION_KEY);
    if (version == null) {
      return new Refusal(
          Status.UNAUTHENTICATED, "the caller does not identify itself (no " + VERSION_KEY + ")");
    }
    if (!version.equals(VERSION)) {
      return new Refusal(
          Status.FAILED_PRECONDITION,
          format("protocol version %s is not supported, only %s", shown(version), VERSION));
    }
    String cluster = headers.get(CLUSTER);
    if (!self.clusterId().equals(cluster)) {
      return new Refusal(
          Status.PERMISSION_DENIED,
          format(
              "the caller's cluster is %s, this is cluster '%s'",
              shown(cluster), self.clusterId()));
    }
    String to = headers.get(TO);
    if (!self.nodeId().equals(to)) {
      return new Refusal(
          Status.FAILED_PRECONDITION,
          format(
              "the caller expects node %s, but this is node '%s': check its members list",
              shown(to), self.nodeId()));
    }
    String from = headers.get(FROM);
    if (!isId(from) || from.equals(self.nodeId())) {
      return new Refusal(
          Status.PERMISSION_DENIED,
          format(
              "the caller claims to be node %s, and this is node '%s'",
              shown(from), self.nodeId()));
    }
    String tooOld = groups.olderPeers().refusal(from, headers);
    if (tooOld != null) {
      return new Refusal(Status.FAILED_PRECONDITION, tooOld);
    }
    if (groups.isEmpty()) {
      return new Refusal(
          Status.UNAVAILABLE, format("'%s' has joined no group at present", self.nodeId()));
    }
    String otherCluster = checkClusterIdentity(headers, groups);
    return otherCluster == null ? null : new Refusal(Status.PERMISSION_DENIED, otherCluster);
  }

  private static String checkClusterIdentity(MultiMap headers, GroupRegistry groups) {
    long own = groups.clusterIdentity();
    long other = hex(headers.get(CLUSTER_IDENTITY));
    return own == 0 || other == 0 || own == other
        ? null
        : format(
            "the hosts belong to different clusters of the same name, with the identities %x and %x:"
                + " correct the address, or empty the directory of the node that is to join",
            own, other);
  }

  /**
   * Like {@link #checkResponse(MultiMap, String, String)}, and checks the peer's protocol level and
   * the hosts' clusters.
   */
  public static String checkResponse(
      MultiMap headers, GroupIdentity self, GroupRegistry groups, String peerId) {
    String mismatch = checkResponse(headers, self.clusterId(), peerId);
    if (mismatch == null) {
      mismatch = groups.olderPeers().refusal(peerId, headers);
    }
    return mismatch == null ? checkClusterIdentity(headers, groups) : mismatch;
  }

  /**
   * Checks a listener's handshake.
   *
   * @return the problem, or null if it is the expected node
   */
  public static String checkResponse(MultiMap headers, String clusterId, String peerId) {
    String cluster = headers.get(CLUSTER);
    if (!clusterId.equals(cluster)) {
      return format("it belongs to cluster %s, not to '%s'", shown(cluster), clusterId);
    }
    String node = headers.get(NODE);
    if (!peerId.equals(node)) {
      return format("it is node %s, not '%s': check the members list", shown(node), peerId);
    }
    String version = headers.get(VERSION_KEY);
    if (!VERSION.equals(version)) {
      return format("it speaks protocol version %s, not %s", shown(version), VERSION);
    }
    return null;
  }

  /** Returns an untrusted id in a form that is safe to log. */
  public static String shown(String claimed) {
    if (claimed == null) {
      return "(none)";
    }
    return isId(claimed) ? "'" + claimed + "'" : "(not an id)";
  }

  static boolean isId(String claimed) {
    try {
      return claimed != null && claimed.equals(GroupIdentity.requireId("id", claimed));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
