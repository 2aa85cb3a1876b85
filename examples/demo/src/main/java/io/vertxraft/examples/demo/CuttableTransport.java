package io.vertxraft.examples.demo;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.EntryLimit;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

/**
 * A transport that simulates network partitions, either in both directions or one-way to single
 * peers. It can be switched from any thread, and the change applies to the next message.
 */
final class CuttableTransport implements Transport {
  private final Transport delegate;
  private final LongAdder dropped = new LongAdder();
  private final Set<String> deafPeers = ConcurrentHashMap.newKeySet();
  private volatile boolean cut;

  /** Wraps a transport; not cut at first. */
  CuttableTransport(Transport delegate) {
    this.delegate = delegate;
  }

  /** Drops everything from now on. */
  void cut() {
    cut = true;
  }

  /** Drops messages to one peer. Messages from that peer still arrive. */
  void cutTo(String peer) {
    deafPeers.add(peer);
  }

  /** Ends all partitions. Dropped messages are not redelivered. */
  void heal() {
    cut = false;
    deafPeers.clear();
  }

  /** Returns whether any link is cut. */
  boolean isImpaired() {
    return cut || !deafPeers.isEmpty();
  }

  /** Returns whether the member is fully partitioned. */
  boolean isCut() {
    return cut;
  }

  /** Messages dropped so far, both directions. */
  long dropped() {
    return dropped.sum();
  }

  @Override
  public Future<Endpoint> join(
      GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver receiver) {
    return delegate
        .join(identity, members, context, new SwitchedReceiver(receiver))
        .map(SwitchedEndpoint::new);
  }

  @Override
  public Future<Void> close() {
    return delegate.close();
  }

  private boolean passes(boolean open) {
    if (cut || !open) {
      dropped.increment();
      return false;
    }
    return true;
  }

  /** Filters incoming peer messages. Client requests are unaffected. */
  private final class SwitchedReceiver implements Receiver {
    private final Receiver receiver;

    SwitchedReceiver(Receiver receiver) {
      this.receiver = receiver;
    }

    @Override
    public void receive(String from, Message message) {
      if (passes(true)) {
        receiver.receive(from, message);
      }
    }

    @Override
    public void receive(String from, Origin origin, Message message) {
      if (passes(true)) {
        receiver.receive(from, origin, message);
      }
    }

    @Override
    public boolean mayDial(PeerAddress listed) {
      return receiver.mayDial(listed);
    }

    @Override
    public Future<ClientReply> serve(ClientRequest request) {
      return receiver.serve(request);
    }
  }

  /** Filters outgoing messages. */
  private final class SwitchedEndpoint implements Endpoint {
    private final Endpoint endpoint;

    SwitchedEndpoint(Endpoint endpoint) {
      this.endpoint = endpoint;
    }

    @Override
    public void send(String to, Message message) {
      if (passes(!deafPeers.contains(to))) {
        endpoint.send(to, message);
      }
    }

    @Override
    public long redialNanos() {
      return endpoint.redialNanos();
    }

    @Override
    public boolean announce(Origin origin) {
      return endpoint.announce(origin);
    }

    @Override
    public boolean members(List<PeerAddress> members) {
      return endpoint.members(members);
    }

    @Override
    public EntryLimit entryLimit() {
      return endpoint.entryLimit();
    }

    @Override
    public String trouble(String member) {
      return endpoint.trouble(member);
    }

    @Override
    public Future<Void> close() {
      return endpoint.close();
    }
  }
}
