package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Provides the addresses of peers, from the resolver and the member lists of the groups or the
 * host. A caller adds none. Thread-safe.
 */
final class PeerFinder {
  /** Bounds the processes, which include those of non-members. */
  private static final int PROCESSES_MAX = 4_096;

  private record ProcessId(String nodeId, long speaker) {}

  private final TransportParts parts;
  private final Map<String, PeerAddress> answers = new ConcurrentHashMap<>();

  /** The listed addresses that were withheld, until a caller has advertised the same. */
  private final Set<PeerAddress> confirmed = ConcurrentHashMap.newKeySet();

  private final Map<ProcessId, PeerProcess> processes =
      Collections.synchronizedMap(
          new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<ProcessId, PeerProcess> eldest) {
              return size() > PROCESSES_MAX;
            }
          });

  PeerFinder(TransportParts parts) {
    this.parts = parts;
  }

  /** Returns the addresses of a peer, most likely first; empty if none may be dialled. */
  List<PeerAddress> known(String nodeId) {
    List<PeerAddress> listed = parts.groups().addresses(nodeId);
    if (listed.isEmpty()) {
      return List.of();
    }
    Stream<PeerAddress> usable =
        listed.stream().filter(each -> parts.groups().mayDial(each) || confirmed.contains(each));
    return Stream.concat(Stream.ofNullable(answers.get(nodeId)), usable).distinct().toList();
  }

  /**
   * Permits a listed address that is withheld because it may belong to another deployment, if a
   * running node of this one advertises it.
   */
  void confirm(String nodeId, PeerProcess caller) {
    PeerAddress advertised = caller.advertised();
    if (advertised != null
        && !caller.isForeign()
        && parts.groups().addresses(nodeId).contains(advertised)
        && !parts.groups().mayDial(advertised)) {
      confirmed.add(advertised);
    }
  }

  /** Returns the process at the other end of a connection, updated from its handshake. */
  PeerProcess process(String nodeId, MultiMap handshake) {
    PeerProcess process =
        processes.computeIfAbsent(
            new ProcessId(nodeId, Handshake.speaker(handshake)),
            id -> new PeerProcess(parts.groups(), id.speaker));
    Handshake.readProcess(handshake, nodeId, process);
    return process;
  }

  // --- resolvers --------------------------------------------------------------------------------

  /** Returns whether there is a resolver to {@linkplain #ask ask}. */
  boolean hasResolver() {
    return parts.groups().resolver() != null;
  }

  /**
   * Asks the resolver for a peer's current address. The future always succeeds. If the resolver
   * fails, its last answer stays valid.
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
              } else if (done.succeeded()) {
                answers.remove(nodeId);
              } else {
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
