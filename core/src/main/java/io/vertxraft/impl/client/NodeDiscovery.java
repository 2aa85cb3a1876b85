package io.vertxraft.impl.client;

import io.vertx.core.AsyncResult;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.HostChannel;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RaftScheduler;
import java.lang.System.Logger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a host channel's node list current. It asks a host and no group, so it wakes nothing.
 * Confined to the client's context.
 */
final class NodeDiscovery {
  private static final Logger LOGGER = Logs.of(NodeDiscovery.class);

  private static final int NODES_MAX = 4_096;
  private static final long TIMEOUT_MS = 2_000;
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The lists of hosts have no common order, so a node is dropped only when none has listed it. */
  private static final long UNLISTED_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  private record Listing(PeerAddress address, long atNanos) {}

  private final RaftScheduler scheduler;
  private final HostChannel channel;
  private final Map<String, Listing> nodes = new TreeMap<>();
  private RaftScheduler.Timer timer;
  private long askedAtNanos;
  private boolean running;

  NodeDiscovery(RaftScheduler scheduler, HostChannel channel) {
    this.scheduler = scheduler;
    this.channel = channel;
  }

  void start() {
    running = channel.discoversNodes();
    poll();
  }

  private void poll() {
    if (running) {
      timer = scheduler.schedule(INTERVAL_NANOS, this::poll);
      ask();
    }
  }

  /** Asks for the list early if a node did not answer, or if a reply names an unknown leader. */
  void observe(AsyncResult<ClientReply> answer) {
    if (!running) {
      return;
    }
    String leaderId = answer.failed() ? null : answer.result().leaderId();
    boolean isStale = answer.failed() || (leaderId != null && !nodes.containsKey(leaderId));
    if (isStale && scheduler.nanoTime() - askedAtNanos >= GAP_NANOS) {
      ask();
    }
  }

  private void ask() {
    askedAtNanos = scheduler.nanoTime();
    channel
        .send(null, HostChannel.NO_GROUP, ClientRequest.members(0, TIMEOUT_MS), TIMEOUT_MS)
        .onSuccess(this::accept);
  }

  private void accept(ClientReply reply) {
    if (!running || reply.outcome() != ClientReply.Outcome.OK) {
      return;
    }
    List<PeerAddress> listed;
    try {
      listed = MemberList.decode(reply.body(), NODES_MAX).addresses();
    } catch (IllegalArgumentException e) {
      LOGGER.log(Logger.Level.DEBUG, "ignoring a malformed node list", e);
      return;
    }
    List<PeerAddress> before = addresses();
    long now = scheduler.nanoTime();
    nodes.values().removeIf(node -> now - node.atNanos() > UNLISTED_NANOS_MAX);
    for (PeerAddress address : listed) {
      if (nodes.size() < NODES_MAX || nodes.containsKey(address.nodeId())) {
        nodes.put(address.nodeId(), new Listing(address, now));
      }
    }
    if (!before.equals(addresses())) {
      channel.updateNodes(addresses());
    }
  }

  private List<PeerAddress> addresses() {
    return nodes.values().stream().map(Listing::address).toList();
  }

  void stop() {
    running = false;
    if (timer != null) {
      timer.cancel();
    }
  }
}
