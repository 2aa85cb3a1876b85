package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.Member;
import io.vertxraft.impl.options.OwnHost;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Collects the possible addresses of peers: from the resolver, their announcements, the groups'
 * member lists and the source addresses of their connections. Thread-safe.
 */
final class PeerFinder {
  /** Bounds the announcements, which non-members can also make. */
  private static final int ANNOUNCED_MAX = 1_024;

  private final TransportParts parts;
  private final Function<String, PeerAddress> confirmedAt;
  private final Map<String, PeerAddress> answers = new ConcurrentHashMap<>();
  private final Map<String, Announcements> announced =
      Collections.synchronizedMap(
          new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Announcements> eldest) {
              return size() > ANNOUNCED_MAX;
            }
          });

  /**
   * Creates a finder.
   *
   * @param confirmedAt gives the address at which a peer is connected with a matching group
   *     identity, or null
   */
  PeerFinder(TransportParts parts, Function<String, PeerAddress> confirmedAt) {
    this.confirmedAt = confirmedAt;
    this.parts = parts;
  }

  /** Returns the addresses of a peer, most likely first; empty if none may be dialled. */
  List<PeerAddress> known(String nodeId) {
    if (parts.groups().addresses(nodeId).isEmpty()) {
      return List.of();
    }
    Set<PeerAddress> all = trusted(nodeId);
    PeerAddress confirmed = confirmedAt.apply(nodeId);
    // While the real member is connected, no stream may try a candidate at another address.
    announcements(nodeId).candidates().stream()
        .filter(candidate -> confirmed == null || confirmed.equals(candidate))
        .forEach(all::add);
    return List.copyOf(all);
  }

  /** Returns whether an address is known only from a process that has no group identity. */
  boolean isOnlyCandidate(PeerAddress address) {
    return !trusted(address.nodeId()).contains(address);
  }

  private Set<PeerAddress> trusted(String nodeId) {
    Set<PeerAddress> all = new LinkedHashSet<>();
    Announcements announcements = announcements(nodeId);
    all.add(answers.get(nodeId));
    all.add(announcements.trusted());
    parts.groups().addresses(nodeId).stream().filter(parts.groups()::mayDial).forEach(all::add);
    all.add(announcements.trustedCaller());
    all.remove(null);
    return all;
  }

  // --- what peers announce ----------------------------------------------------------------------

  /** Returns what has been announced under a node id. */
  Announcements announcements(String nodeId) {
    return announced.computeIfAbsent(nodeId, id -> new Announcements(parts.groups()));
  }

  /** Returns the process at the other end of a connection, updated from its handshake. */
  PeerProcess process(String nodeId, MultiMap handshake) {
    PeerProcess process = announcements(nodeId).process(Handshake.speaker(handshake));
    Handshake.readProcess(handshake, process);
    return process;
  }

  /** Records the address that an authenticated caller announces. */
  void announce(String nodeId, PeerProcess process, MultiMap hello, SocketAddress caller) {
    PeerAddress address = address(nodeId, hello);
    if (address == null) {
      return;
    }
    boolean isNear = caller.host() == null || OwnHost.isLocal(caller.host());
    PeerAddress itself = OwnHost.isLocal(address.host()) && !isNear ? null : address;
    PeerAddress from = isNear ? null : new PeerAddress(nodeId, caller.host(), address.port());
    announcements(nodeId).announce(process, itself, from);
  }

  /** Returns the address in a caller's handshake, or null. */
  static PeerAddress address(String nodeId, MultiMap hello) {
    String text = hello.get(Handshake.ADDRESS);
    if (text == null) {
      return null;
    }
    try {
      Member told = Member.parse(nodeId + "=" + text);
      return new PeerAddress(nodeId, told.getHost(), told.getPort());
    } catch (IllegalArgumentException e) {
      // The other sources still provide an address.
      return null;
    }
  }

  // --- resolvers --------------------------------------------------------------------------------

  /** Returns whether there is a resolver to {@linkplain #ask ask}. */
  boolean hasResolver() {
    return parts.groups().resolver() != null;
  }

  /**
   * Asks the resolver for a peer's current address. The future always succeeds, even without an
   * answer.
   */
  Future<?> ask(String nodeId) {
    PeerResolver resolver = parts.groups().resolver();
    if (resolver == null) {
      return Future.succeededFuture();
    }
    Future<PeerAddress> answer;
    try {
      answer = resolver.resolve(nodeId);
    } catch (RuntimeException e) {
      answer = Future.failedFuture(e);
    }
    if (answer == null) {
      answer = Future.succeededFuture();
    }
    int timeoutMs = parts.options().getConnectTimeoutMs();
    return (answer.isComplete() ? answer : answer.timeout(timeoutMs, TimeUnit.MILLISECONDS))
        .transform(
            done -> {
              if (done.succeeded() && done.result() != null) {
                PeerAddress found = done.result();
                answers.put(nodeId, new PeerAddress(nodeId, found.host(), found.port()));
              } else {
                answers.remove(nodeId);
              }
              if (done.failed()) {
                parts
                    .log()
                    .warn(
                        "resolver " + nodeId,
                        () ->
                            format(
                                "the peerResolver cannot resolve '%s': %s",
                                nodeId, Reasons.of(done.cause())));
              }
              return Future.succeededFuture();
            });
  }
}
