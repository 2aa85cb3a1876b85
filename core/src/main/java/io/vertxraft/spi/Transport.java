package io.vertxraft.spi;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Carries messages between group members. A node has one transport, which its groups share.
 *
 * <p>A transport may lose, delay, duplicate and reorder messages; the protocol tolerates this. It
 * must never deliver a message to the wrong cluster, group or node, or from a sender that fails the
 * transport's own authentication. It should exchange a member's messages only with the process that
 * answers at one of that member's addresses.
 *
 * <p>It must carry every component of a message. Without {@link
 * io.vertxraft.protocol.HeartbeatReply#promiseNanos()}, for example, leases are safe only if all
 * members have the same election timeout.
 */
public interface Transport {
  /**
   * Registers a group member with the transport.
   *
   * @param identity the local member
   * @param members the addresses of all members, including this one
   * @param context the group's serial context, on which {@code receiver} is called
   * @param receiver receives inbound messages
   * @return the group's endpoint. Fails if the transport cannot listen (the message gives address
   *     and cause) or if {@code identity} conflicts with an earlier one
   */
  Future<Endpoint> join(
      GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver receiver);

  /**
   * Registers a group member whose peers' addresses are resolved dynamically.
   *
   * @param resolver called before each connection attempt; null for none
   * @return the group's endpoint; also fails if this transport does not support resolvers
   */
  default Future<Endpoint> join(
      GroupIdentity identity,
      List<PeerAddress> members,
      PeerResolver resolver,
      Executor context,
      Receiver receiver) {
    return resolver == null
        ? join(identity, members, context, receiver)
        : Future.failedFuture(
            new IllegalArgumentException(
                format(
                    "the transport of '%s' does not support peerResolver or addressPattern: remove"
                        + " them, or use another transport",
                    identity.nodeId())));
  }

  /**
   * Registers the host of this node, which manages many groups. The transport listens from now on,
   * even without groups. Groups {@linkplain #join join} as usual, and share the host's connections
   * and addresses. A transport has at most one host.
   *
   * @param nodes the addresses of the known nodes, including this one
   * @param context the host's serial context, on which {@code receiver} is called
   * @return the host's endpoint. Fails if the transport cannot listen, has a host already, serves
   *     another node, or does not support hosts
   */
  default Future<HostEndpoint> joinHost(
      String clusterId,
      String nodeId,
      List<PeerAddress> nodes,
      Executor context,
      HostReceiver receiver) {
    return Future.failedFuture(
        new UnsupportedOperationException(
            format(
                "the transport of '%s', %s, does not support RaftHost: implement"
                    + " Transport.joinHost, or use another transport",
                nodeId, getClass().getName())));
  }

  /** Closes all endpoints and connections and stops listening. Idempotent. */
  Future<Void> close();

  /** Receives a group's inbound peer messages and client requests. */
  @FunctionalInterface
  interface Receiver {
    /** Handles a message from the member {@code from}, on the group's context. Must not throw. */
    void receive(String from, Message message);

    /**
     * Handles a message together with the sender's group identity and storage incarnation.
     * Transports that carry the origin call this method instead.
     */
    default void receive(String from, Origin origin, Message message) {
      receive(from, message);
    }

    /**
     * Reports that a member's process has evidently exited: it was connected, and nothing listens
     * at its address any more. A broken connection alone is not enough. A later message from the
     * member revokes the report, so repeat it after the last one. Called on the group's context;
     * must not throw. Optional: without it, followers detect a failed leader by election timeout.
     */
    default void gone(String member) {}

    /**
     * Returns whether the transport may connect to a listed address. If not, it uses the address
     * only once a caller with that id advertises the same. Called on any thread, before each
     * attempt. A wrapping transport must forward this call.
     */
    default boolean mayDial(PeerAddress listed) {
      return true;
    }

    /**
     * Handles a request from an external client, if the transport accepts clients. Called on any
     * thread. Never throws and never fails the future; errors are part of the reply.
     *
     * @return completes on any thread
     */
    default Future<ClientReply> serve(ClientRequest request) {
      return Future.succeededFuture(ClientReply.refused("clients are not served here"));
    }
  }

  /** A group's handle for sending to its peers. Called on the group's context. */
  interface Endpoint {
    /**
     * Sends a message, best effort. Never blocks, and drops the message on a network error instead
     * of throwing. Votes and heartbeats must not queue behind bulk data.
     */
    void send(String to, Message message);

    /**
     * Sets the group identity and storage incarnation that all later messages carry. Without them,
     * members cannot detect wiped, restored or swapped disks. A wrapping transport must forward
     * this call and {@link Receiver#receive(String, Origin, Message)}.
     *
     * @return whether messages carry the origin
     */
    default boolean announce(Origin origin) {
      return false;
    }

    /**
     * Updates the members and their addresses after a member joins, leaves or moves. A node may be
     * listed with several addresses, the most likely first. Responses must still reach any node
     * that has sent a request.
     *
     * @return whether the transport supports updates; if not, membership changes are impossible
     */
    default boolean members(List<PeerAddress> members) {
      return false;
    }

    /**
     * Returns the address that a member advertises, if the member was reached there. The leader
     * records it in the log. Thread-safe.
     *
     * @return null if unknown, which does not invalidate other addresses
     */
    default PeerAddress foundAt(String member) {
      return null;
    }

    /**
     * Returns the address like {@link #foundAt}, even if the node there has no group identity. That
     * node may not be the member, so the leader records the address only when it accepts the node's
     * directory as the member's. Thread-safe.
     *
     * @return null if unknown
     */
    default PeerAddress candidateAt(String member) {
      return null;
    }

    /**
     * Returns the address that a member advertises, if it is connected at the given one. The two
     * differ behind a NAT, for example. Thread-safe.
     *
     * @return null if unknown
     */
    default PeerAddress advertisedAt(PeerAddress address) {
      return null;
    }

    /**
     * Returns the size limit for new entries, based on the known limits of the members. The
     * transport must still send larger entries that are already in a log.
     */
    default EntryLimit entryLimit() {
      return EntryLimit.NONE;
    }

    /**
     * Returns why a member is unreachable, such as a refused connection, an unknown host or an
     * expired certificate. Thread-safe.
     *
     * @return null if the member is reachable or the cause is unknown
     */
    default String trouble(String member) {
      return null;
    }

    /**
     * Returns whether the messages of two processes arrive under this member's id, in a transport
     * that does not verify addresses. That prevents membership changes. Thread-safe.
     *
     * @return false if there is only one, or if unknown
     */
    default boolean runsTwice(String member) {
      return false;
    }

    /**
     * Describes a process that calls under a member's id, and is ignored because it does not answer
     * at that member's address, with the remedy. Thread-safe.
     *
     * @return null if there is none
     */
    default String ignoredCaller(String member) {
      return null;
    }

    /**
     * Describes that a peer ignores this process, because it does not answer at this member's
     * address, with the remedy. Thread-safe.
     *
     * @return null if no peer is known to do so
     */
    default String duplicateTrouble() {
      return null;
    }

    /**
     * Describes a certificate of this member that expires within weeks, has expired or is unusable,
     * with the remedy. Thread-safe.
     *
     * @return null if there is no known problem
     */
    default String certificateTrouble() {
      return null;
    }

    /**
     * Describes why this member's own certificate is not trusted, or why its list of denied
     * certificates is unusable, with the remedy. Thread-safe.
     *
     * @return null if there is no known problem
     */
    default String trustTrouble() {
      return null;
    }

    /**
     * Describes that plain text is accepted although TLS is configured. Thread-safe.
     *
     * @return null if TLS is required, or is not configured
     */
    default String plainTextWarning() {
      return null;
    }

    /**
     * Returns the longest pause between two attempts to connect to a member that is down.
     *
     * @return nanoseconds; half a second by default, and 0 for a transport without connections,
     *     which has no use for addresses
     */
    default long redialNanos() {
      return 500_000_000;
    }

    /** Unregisters the group. No message is delivered after the future completes. Idempotent. */
    Future<Void> close();
  }
}
