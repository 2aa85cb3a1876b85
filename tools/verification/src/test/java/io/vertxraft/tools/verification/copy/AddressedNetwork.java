package io.vertxraft.tools.verification.copy;

import io.vertx.core.Future;
import io.vertxraft.impl.peer.Admission;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.impl.sim.SimContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * A simulated network on which processes find each other by address, so that several can have one
 * node id. Like the real transport, a process dials the permitted addresses of each peer in turn,
 * and lets an {@link Admission} decide which process counts.
 */
final class AddressedNetwork {
  private static final long DELAY_NANOS = 1_000_000;
  private static final long REDIAL_NANOS = 50_000_000;

  /** Observes the hosts between which something happens. */
  interface Observer {
    void dialled(String fromHost, String toHost);

    void delivered(String fromHost, String toHost);
  }

  private final Observer observer;
  private final Map<String, Process> byHost = new HashMap<>();
  private final Set<String> partitioned = new HashSet<>();

  /** The hosts to which further names lead, such as the public names of a NAT. */
  private final Map<String, String> aliases = new HashMap<>();

  /** For some hosts, the only names that they can reach. */
  private final Map<String, Set<String>> horizons = new HashMap<>();

  private long processes;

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

  /** Cuts a host off from all others, or connects it again. */
  void partition(String host, boolean isCut) {
    if (isCut) {
      partitioned.add(host);
    } else {
      partitioned.remove(host);
    }
  }

  /** Lets a host reach others only by further names, which map to their own. */
  void splitHorizon(String host, Map<String, String> names) {
    aliases.putAll(names);
    horizons.put(host, names.keySet());
  }

  private Process listenerAt(String name, String fromHost) {
    Set<String> horizon = horizons.get(fromHost);
    return horizon == null || horizon.contains(name)
        ? byHost.get(aliases.getOrDefault(name, name))
        : null;
  }

  /** What a process knows of one node id. */
  private static final class Link {
    final Admission admission;
    Process dialled;

    /** The process whose request was the last to be accepted. */
    Process caller;

    int attempts;

    Link(Admission admission) {
      this.admission = admission;
    }
  }

  private final class Process implements Transport, Transport.Endpoint {
    private final long number = ++processes;
    private final String host;
    private final SimContext context;
    private final boolean isEarlierRelease;
    private final Map<String, Link> links = new TreeMap<>();

    /** The addresses that callers have advertised, which confirms a listed one. */
    private final Set<PeerAddress> advertised = new HashSet<>();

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

    private boolean reaches(Process other) {
      return other != null
          && other.isRunning()
          && !partitioned.contains(host)
          && !partitioned.contains(other.host);
    }

    private Link link(String peer) {
      return links.computeIfAbsent(peer, id -> new Link(new Admission(() -> known(id))));
    }

    private List<PeerAddress> known(String peer) {
      return listed.stream()
          .filter(a -> a.nodeId().equals(peer))
          .filter(a -> receiver.mayDial(a) || advertised.contains(a))
          .toList();
    }

    private boolean admits(Process other) {
      String peer = other.self.nodeId();
      return listed.stream().noneMatch(address -> address.nodeId().equals(peer))
          || link(peer).admission.admits(other.number);
    }

    private void tick() {
      if (!isRunning()) {
        return;
      }
      context.after(REDIAL_NANOS, this::tick);
      for (String peer : listed.stream().map(PeerAddress::nodeId).distinct().toList()) {
        Link link = link(peer);
        boolean isConnected = reaches(link.dialled) && admits(link.dialled);
        if (!isConnected && !peer.equals(self.nodeId())) {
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
      PeerAddress address = known.get(link.attempts++ % known.size());
      observer.dialled(host, address.host());
      Process listener = listenerAt(address.host(), host);
      if (reaches(listener)) {
        listener.advertised.add(self);
        link.admission.answered(address, listener.number);
        link.dialled = listener;
        link.attempts = 0;
      }
    }

    @Override
    public void send(String to, Message message) {
      boolean isReply = message.getClass().getSimpleName().endsWith("Reply");
      Process target = isReply ? link(to).caller : link(to).dialled;
      Origin sender = origin;
      if (isRunning() && reaches(target) && admits(target)) {
        target.context.after(DELAY_NANOS, () -> target.receive(this, sender, message, isReply));
      }
    }

    private void receive(Process from, Origin sender, Message message, boolean isReply) {
      Link link = link(from.self.nodeId());
      if (isRunning() && admits(from) && (!isReply || link.dialled == from)) {
        link.caller = isReply ? link.caller : from;
        observer.delivered(from.host, host);
        receiver.receive(from.self.nodeId(), sender, message);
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
      links.values().forEach(link -> link.admission.review());
      return true;
    }

    @Override
    public PeerAddress foundAt(String member) {
      PeerAddress found = candidateAt(member);
      return found != null && link(member).dialled.origin.groupId() != 0 ? found : null;
    }

    @Override
    public PeerAddress candidateAt(String member) {
      Link link = link(member);
      boolean isThere = link.dialled != null && link.dialled.self.equals(link.admission.address());
      return isThere ? link.dialled.self : null;
    }

    @Override
    public PeerAddress advertisedAt(PeerAddress address) {
      Link link = link(address.nodeId());
      boolean isThere = link.dialled != null && address.equals(link.admission.address());
      return isThere && link.dialled.origin.groupId() != 0 ? link.dialled.self : null;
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
