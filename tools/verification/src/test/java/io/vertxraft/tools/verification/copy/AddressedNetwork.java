package io.vertxraft.tools.verification.copy;

import io.vertx.core.Future;
import io.vertxraft.impl.peer.Takeover;
import io.vertxraft.impl.peer.Takeover.Incumbent;
import io.vertxraft.impl.peer.Takeover.Verdict;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.impl.sim.SimContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * A simulated network on which processes find each other by address, so that several can have one
 * node id. Like the real transport, a process dials the announced and the permitted addresses of
 * each peer in turn, and lets a {@link Takeover} decide on a second caller.
 */
final class AddressedNetwork {
  private static final long DELAY_NANOS = 1_000_000;
  private static final long REDIAL_NANOS = 50_000_000;
  private static final long TIMEOUT_NANOS = 5_000_000_000L;

  /** Observes the hosts between which something happens. */
  interface Observer {
    void dialled(String fromHost, String toHost);

    void delivered(String fromHost, String toHost);
  }

  private final Observer observer;
  private final Map<String, Process> byHost = new HashMap<>();

  AddressedNetwork(Observer observer) {
    this.observer = observer;
  }

  /**
   * Returns the transport of a new process.
   *
   * @param isEarlierRelease whether its member is to record nothing about its addresses
   */
  Transport listen(String host, SimContext context, boolean isEarlierRelease) {
    Process process = new Process(host, context, isEarlierRelease);
    byHost.put(host, process);
    return process;
  }

  /** What a process knows of one node id. */
  private static final class Link {
    final Map<Process, Takeover> takeovers = new HashMap<>();
    Process dialled;
    Process holder;
    PeerAddress announced;
    int attempts;
    boolean hasMissedAll;
  }

  private final class Process implements Transport, Transport.Endpoint {
    private final String host;
    private final SimContext context;
    private final boolean isEarlierRelease;
    private final Map<String, Link> links = new TreeMap<>();
    private PeerAddress self;
    private Receiver receiver;
    private List<PeerAddress> listed;
    private Origin origin = Origin.NONE;

    Process(String host, SimContext context, boolean isEarlierRelease) {
      this.host = host;
      this.context = context;
      this.isEarlierRelease = isEarlierRelease;
    }

    @Override
    public Future<Endpoint> join(
        GroupIdentity identity, List<PeerAddress> members, Executor on, Receiver newReceiver) {
      self = members.stream().filter(m -> m.nodeId().equals(identity.nodeId())).findAny().get();
      receiver = newReceiver;
      listed = members;
      context.after(DELAY_NANOS, this::tick);
      return Future.succeededFuture(this);
    }

    private boolean isRunning() {
      return receiver != null && !context.isKilled();
    }

    private Link link(String peer) {
      return links.computeIfAbsent(peer, id -> new Link());
    }

    private List<PeerAddress> known(String peer) {
      List<PeerAddress> known = new ArrayList<>();
      if (link(peer).announced != null) {
        known.add(link(peer).announced);
      }
      listed.stream()
          .filter(a -> a.nodeId().equals(peer))
          .filter(receiver::mayDial)
          .forEach(known::add);
      return known;
    }

    private void tick() {
      if (!isRunning()) {
        return;
      }
      context.after(REDIAL_NANOS, this::tick);
      for (String peer : listed.stream().map(PeerAddress::nodeId).distinct().toList()) {
        Link link = link(peer);
        if (link.dialled != null && link.dialled.isRunning()) {
          link.dialled = link.dialled.judge(this) == Verdict.REFUSED ? null : link.dialled;
        } else if (!peer.equals(self.nodeId())) {
          dial(peer, link);
        }
      }
    }

    private void dial(String peer, Link link) {
      link.dialled = null;
      List<PeerAddress> known = known(peer);
      if (known.isEmpty()) {
        return;
      }
      String to = known.get(link.attempts++ % known.size()).host();
      observer.dialled(host, to);
      Process listener = byHost.get(to);
      if (listener == null || !listener.isRunning()) {
        link.hasMissedAll = link.attempts >= known.size();
      } else if (listener.judge(this) != Verdict.REFUSED) {
        link.dialled = listener;
        link.attempts = 0;
        link.hasMissedAll = false;
      }
    }

    private Verdict judge(Process caller) {
      Link link = link(caller.self.nodeId());
      Verdict verdict =
          link.holder == caller
              ? Verdict.ALLOWED
              : link.takeovers
                  .computeIfAbsent(caller, first -> new Takeover())
                  .judge(incumbent(link, caller), TIMEOUT_NANOS, context.loop().nowNanos());
      if (verdict == Verdict.ALLOWED && link.holder != caller) {
        link.takeovers.remove(caller);
        link.holder = caller;
        link.announced = caller.self;
        if (link.dialled != caller) {
          link.dialled = null;
          link.attempts = 0;
        }
      }
      return verdict;
    }

    private Incumbent incumbent(Link link, Process caller) {
      if (link.dialled != null && link.dialled.isRunning()) {
        return link.dialled == caller ? Incumbent.GONE : Incumbent.ANSWERS;
      }
      return link.hasMissedAll || known(caller.self.nodeId()).isEmpty()
          ? Incumbent.GONE
          : Incumbent.SILENT;
    }

    @Override
    public void send(String to, Message message) {
      boolean isReply = message.getClass().getSimpleName().endsWith("Reply");
      Process target = isReply ? link(to).holder : link(to).dialled;
      Origin sender = origin;
      if (isRunning() && target != null) {
        target.context.after(DELAY_NANOS, () -> target.receive(this, sender, message, isReply));
      }
    }

    private void receive(Process from, Origin sender, Message message, boolean isReply) {
      String peer = from.self.nodeId();
      if (isRunning() && (isReply ? link(peer).dialled == from : judge(from) == Verdict.ALLOWED)) {
        observer.delivered(from.host, host);
        receiver.receive(peer, sender, message);
      }
    }

    @Override
    public boolean announce(Origin newOrigin) {
      origin = newOrigin;
      return true;
    }

    @Override
    public boolean members(List<PeerAddress> members) {
      listed = members;
      return true;
    }

    @Override
    public PeerAddress foundAt(String member) {
      return candidateAt(member) != null && link(member).holder.origin.groupId() != 0
          ? link(member).announced
          : null;
    }

    @Override
    public PeerAddress candidateAt(String member) {
      Link link = link(member);
      return link.dialled != null && link.dialled == link.holder ? link.announced : null;
    }

    @Override
    public String trouble(String member) {
      return link(member).dialled == null ? "not connected" : null;
    }

    @Override
    public long redialNanos() {
      return isEarlierRelease ? 0 : REDIAL_NANOS;
    }

    @Override
    public Future<Void> close() {
      receiver = null;
      return Future.succeededFuture();
    }
  }
}
