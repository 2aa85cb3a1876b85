package io.vertxraft.testkit.impl.sim;

import io.vertxraft.grpc.proto.Envelope;
import io.vertxraft.peer.MessageCodec;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The network between the nodes: a {@link SimLink} in each direction between any two, on which
 * messages are delayed, lost, repeated, reordered and cut as configured.
 *
 * <p>Messages travel as the bytes that the gRPC transport sends. Sender and receiver share nothing.
 */
public final class SimNetwork {
  /** Observes every message when a node sends it. */
  @FunctionalInterface
  public interface SendListener {
    /** Called before the network decides what becomes of the message. */
    void sent(String from, String to, Message message);
  }

  /** Sees every message at the moment its receiver processes it. */
  @FunctionalInterface
  public interface ReceiveListener {
    /** Called on the receiver's context, before the receiver. */
    void received(String to, Origin sender, Message message);
  }

  private static final long GONE_NANOS_MIN = 5_000_000;
  private static final long GONE_NANOS_SPREAD = 15_000_000;

  private final SimLoop loop;
  private final SimRandom random;
  private final List<Station> stations = new ArrayList<>();
  private final List<MessageRule> rules = new ArrayList<>();
  private final NetworkStatistics statistics = new NetworkStatistics();
  private final Wire wire = new Wire();
  private SendListener sendListener;
  private ReceiveListener receiveListener = (to, sender, message) -> {};
  private long sent;
  private long healings;

  SimNetwork(SimLoop loop) {
    this.loop = loop;
    this.random = loop.random("network");
  }

  /** A node's place in the network. */
  private static final class Station {
    final String nodeId;
    final int owner;
    final List<SimLink> links = new ArrayList<>();
    SimTransport transport;
    long lives;

    Station(String nodeId, int owner) {
      this.nodeId = nodeId;
      this.owner = owner;
    }
  }

  /** Adds a node, linked to all others. */
  void addNode(String nodeId, int owner) {
    Station added = new Station(nodeId, owner);
    stations.add(added);
    for (Station station : stations) {
      while (station.links.size() < stations.size()) {
        station.links.add(new SimLink(this, loop, random));
      }
    }
  }

  int indexOf(String nodeId) {
    int index = find(nodeId);
    if (index < 0) {
      throw new IllegalArgumentException("there is no node '" + nodeId + "' in the network");
    }
    return index;
  }

  private int find(String nodeId) {
    for (int i = 0; i < stations.size(); i++) {
      if (stations.get(i).nodeId.equals(nodeId)) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Returns the transport for a new life of a node. Messages reach only the latest life.
   *
   * @param incarnation the life's context; killing it also kills the transport
   */
  public Transport transportOf(String nodeId, SimContext incarnation) {
    int index = indexOf(nodeId);
    Station station = stations.get(index);
    station.lives++;
    station.transport = new SimTransport(this, loop, nodeId, index, incarnation);
    return station.transport;
  }

  /** Returns the direction from one node to another. */
  public SimLink link(String from, String to) {
    return stations.get(indexOf(from)).links.get(indexOf(to));
  }

  /** Configures every link. */
  public void eachLink(Consumer<SimLink> configuration) {
    for (Station station : stations) {
      station.links.forEach(configuration);
    }
  }

  /** Cuts the link from {@code from} to {@code to}. */
  public void cutOneWay(String from, String to) {
    link(from, to).cut(true);
    fault("cut " + from + " -> " + to);
  }

  /** Cuts both directions between two nodes. */
  public void cut(String a, String b) {
    cutOneWay(a, b);
    cutOneWay(b, a);
  }

  /** Partitions a node from all others. */
  public void isolate(String nodeId) {
    partition(Set.of(nodeId));
  }

  /** Cuts all links between the nodes of {@code side} and the others, in both directions. */
  public void partition(Set<String> side) {
    for (Station a : stations) {
      for (Station b : stations) {
        if (side.contains(a.nodeId) && !side.contains(b.nodeId)) {
          cut(a.nodeId, b.nodeId);
        }
      }
    }
  }

  /** Drops the pending late duplicates. */
  public void forgetLate() {
    eachLink(SimLink::forgetLate);
    fault("forget late messages");
  }

  /** Heals both directions between two nodes. */
  public void heal(String a, String b) {
    link(a, b).heal();
    link(b, a).heal();
    fault("heal " + a + " <-> " + b);
  }

  /** Heals all cuts and clogs, swizzling included. Probabilities, delays and rules stay. */
  public void healAll() {
    healings++;
    eachLink(SimLink::heal);
    fault("heal all");
  }

  /**
   * Only {@code nodeId} reaches all others: these are split into two halves, by the order of their
   * addition, that do not reach each other.
   */
  public void bridge(String nodeId) {
    Set<String> half = new TreeSet<>();
    int others = stations.size() - 1;
    int bridge = indexOf(nodeId);
    for (int i = 0; i < stations.size(); i++) {
      if (i != bridge && half.size() < (others + 1) / 2) {
        half.add(stations.get(i).nodeId);
      }
    }
    Set<String> bridged = new TreeSet<>(half);
    bridged.add(nodeId);
    for (String a : half) {
      for (Station b : stations) {
        if (!bridged.contains(b.nodeId)) {
          cut(a, b.nodeId);
        }
      }
    }
  }

  /** Drops all outgoing messages of a node. */
  public void mute(String nodeId) {
    for (Station other : stations) {
      if (!other.nodeId.equals(nodeId)) {
        cutOneWay(nodeId, other.nodeId);
      }
    }
  }

  /** Drops all incoming messages of a node. */
  public void deafen(String nodeId) {
    for (Station other : stations) {
      if (!other.nodeId.equals(nodeId)) {
        cutOneWay(other.nodeId, nodeId);
      }
    }
  }

  /** Resets the connections between two nodes, dropping all messages in flight. */
  public void reset(String a, String b) {
    fault("reset " + a + " <-> " + b);
    link(a, b).reset();
    link(b, a).reset();
  }

  /** Holds back what is sent from one node to another for {@code nanos} from now. */
  public void clog(String from, String to, long nanos) {
    fault("clog " + from + " -> " + to);
    link(from, to).clogUntil(loop.nowNanos() + nanos);
  }

  /** Holds back what is sent from and to a node for {@code nanos} from now. */
  public void clogNode(String nodeId, long nanos) {
    fault("clog " + nodeId);
    long until = loop.nowNanos() + nanos;
    for (Station other : stations) {
      if (!other.nodeId.equals(nodeId)) {
        link(nodeId, other.nodeId).clogUntil(until);
        link(other.nodeId, nodeId).clogUntil(until);
      }
    }
  }

  /**
   * Clogs a random subset of the nodes one by one, in the first half of {@code nanos} from now, and
   * lets them go one by one, in another random order, in the second half. {@link #healAll} ends it.
   *
   * @param draw picks nodes and instants
   */
  public void swizzleClog(SimRandom draw, long nanos) {
    List<Station> victims = new ArrayList<>();
    for (Station station : stations) {
      if (draw.chance(0.5)) {
        victims.add(station);
      }
    }
    if (victims.isEmpty()) {
      victims.add(stations.get((int) draw.below(stations.size())));
    }
    long half = Math.max(1, nanos / 2);
    long healingsBefore = healings;
    for (Station victim : victims) {
      long start = draw.below(half);
      long end = half + draw.below(half);
      loop.after(
          start,
          () -> {
            if (healings == healingsBefore) {
              clogNode(victim.nodeId, end - start);
            }
          });
    }
  }

  /** Drops messages of a type until the rule is stopped. */
  public MessageRule drop(Class<? extends Message> type) {
    return add(new MessageRule(this, type, false));
  }

  /** Holds back messages of a type until the rule is released or stopped. */
  public MessageRule hold(Class<? extends Message> type) {
    return add(new MessageRule(this, type, true));
  }

  private MessageRule add(MessageRule rule) {
    rules.add(rule);
    return rule;
  }

  void remove(MessageRule rule) {
    rules.remove(rule);
  }

  /** Ends all rules; messages held back are lost. */
  public void stopRules() {
    List.copyOf(rules).forEach(MessageRule::stop);
  }

  /**
   * Reports that a node's process has ended on a running machine. Its peers detect that within a
   * few reconnection attempts.
   */
  public void seemsGone(String nodeId) {
    int ended = indexOf(nodeId);
    for (int i = 0; i < stations.size(); i++) {
      Station other = stations.get(i);
      boolean connected =
          !other.links.get(ended).isCut() && !stations.get(ended).links.get(i).isCut();
      if (i != ended && other.transport != null && connected) {
        SimTransport told = other.transport;
        // The reset follows the messages already sent, and the refusal takes another round trip.
        long soonest = Math.max(GONE_NANOS_MIN, 3 * stations.get(ended).links.get(i).delayNanos());
        loop.after(soonest + random.below(GONE_NANOS_SPREAD), () -> told.gone(nodeId));
      }
    }
  }

  /** Sets the listener for sent messages, replacing any earlier one. */
  public void onSend(SendListener listener) {
    this.sendListener = listener;
  }

  /** Sets the listener for received messages; replaces an earlier one. */
  public void onReceive(ReceiveListener listener) {
    this.receiveListener = listener;
  }

  void received(String to, Origin sender, Message message) {
    receiveListener.received(to, sender, message);
  }

  /** Returns the origin that a node puts on its messages, or {@link Origin#NONE} if it is down. */
  public Origin originOf(GroupIdentity node) {
    SimTransport.SimEndpoint endpoint = endpointOf(node.nodeId(), node);
    return endpoint == null ? Origin.NONE : endpoint.origin();
  }

  /**
   * Delivers a message whose sender is outside this network. The message bypasses the links, and is
   * lost if the receiver is down.
   */
  public void inject(GroupIdentity from, Origin origin, String to, Message message) {
    SimTransport.SimEndpoint endpoint = endpointOf(to, from);
    if (endpoint != null) {
      byte[] bytes = MessageCodec.encode(from.groupId(), origin, message).toByteArray();
      fault("external " + from.nodeId() + " -> " + to + ": " + MessageKind.of(message));
      endpoint.deliver(
          from.nodeId(), origin, MessageCodec.decode(Wire.parse(bytes), endpoint.codec()));
    }
  }

  private SimTransport.SimEndpoint endpointOf(String nodeId, GroupIdentity sender) {
    SimTransport transport = stations.get(indexOf(nodeId)).transport;
    return transport == null ? null : transport.endpointFor(sender);
  }

  /** Counts of messages. */
  public NetworkStatistics statistics() {
    return statistics;
  }

  void send(SimTransport.SimEndpoint endpoint, String to, Message message) {
    Station sender = stations.get(endpoint.station());
    if (sendListener != null) {
      sendListener.sent(sender.nodeId, to, message);
    }
    int toIndex = find(to);
    if (toIndex < 0) {
      // Nothing listens at the address.
      return;
    }
    MessageKind kind = MessageKind.of(message);
    byte[] bytes =
        wire.encode(
            endpoint.identity().groupId(), endpoint.origin(), message, loop.executedEvents());
    Packet packet =
        new Packet(
            endpoint.station(),
            toIndex,
            endpoint.identity(),
            kind,
            message,
            bytes,
            stations.get(toIndex).lives,
            sent++,
            Packet.Passage.FIRST);
    statistics.countSent(kind, bytes.length);
    record(TraceKind.SEND, packet, Wire.hash(bytes));
    for (int i = 0; i < rules.size(); i++) {
      MessageRule rule = rules.get(i);
      if (rule.catches(packet)) {
        if (rule.holds()) {
          record(TraceKind.HOLD, packet, 0);
          rule.keep(packet);
        } else {
          lose(packet);
        }
        return;
      }
    }
    dispatch(packet);
  }

  /** Sends a message between hosts. */
  void send(GroupIdentity sender, int from, String to, byte[] payload) {
    int toIndex = find(to);
    if (toIndex >= 0) {
      long life = stations.get(toIndex).lives;
      Packet packet =
          new Packet(
              from, toIndex, sender, null, null, payload, life, sent++, Packet.Passage.FIRST);
      record(TraceKind.SEND, packet, Wire.hash(payload));
      dispatch(packet);
    }
  }

  /** Returns whether a node reaches another one that runs only plain members. */
  boolean isPlain(int from, String to) {
    int toIndex = find(to);
    SimTransport other = toIndex < 0 ? null : stations.get(toIndex).transport;
    return other != null && other.isPlain() && !stations.get(from).links.get(toIndex).isCut();
  }

  /** Returns whether a node would learn from a refused connection that another one is down. */
  boolean refuses(int from, String to) {
    int toIndex = find(to);
    if (toIndex < 0) {
      return true;
    }
    Station other = stations.get(toIndex);
    return (other.transport == null || !other.transport.isAlive())
        && !other.links.get(from).isCut()
        && !stations.get(from).links.get(toIndex).isCut();
  }

  /** Puts a message on its link. */
  void dispatch(Packet packet) {
    stations.get(packet.from()).links.get(packet.to()).send(packet);
  }

  void lose(Packet packet) {
    if (packet.kind() != null) {
      statistics.countDropped(packet.kind());
    }
    record(TraceKind.DROP, packet, 0);
  }

  /** Returns how many lives the node with a number has had. */
  long livesOf(int station) {
    return stations.get(station).lives;
  }

  /**
   * Hands a message that has arrived to its receiver.
   *
   * @param sameLifeOnly whether only the life it was sent to may get it
   * @return false if there is no receiver: the message is lost
   */
  boolean deliver(Packet packet, boolean sameLifeOnly) {
    Station receiver = stations.get(packet.to());
    if (receiver.transport == null || (sameLifeOnly && receiver.lives != packet.receiverLife())) {
      lose(packet);
      return false;
    }
    SimTransport.SimEndpoint endpoint =
        packet.kind() == null ? null : receiver.transport.endpointFor(packet.identity());
    if (endpoint == null) {
      return deliver(packet, receiver.transport.hostFor(packet.identity()));
    }
    statistics.countDelivered(packet.kind());
    record(TraceKind.DELIVER, packet, 0);
    try {
      Envelope envelope = Wire.parse(packet.bytes());
      endpoint.deliver(
          packet.identity().nodeId(),
          MessageCodec.origin(envelope),
          MessageCodec.decode(envelope, endpoint.codec()));
    } catch (ProtocolException e) {
      loop.fail(
          "CODEC",
          packet.message() + " does not survive encoding and decoding: " + e.getMessage(),
          e);
    }
    return true;
  }

  /** Delivers a message between hosts, or one for a group that has not joined. */
  private boolean deliver(Packet packet, SimHostEndpoint host) {
    if (host == null) {
      lose(packet);
      return false;
    }
    record(TraceKind.DELIVER, packet, 0);
    GroupIdentity sender = packet.identity();
    if (packet.kind() == null) {
      host.deliver(sender.nodeId(), packet.bytes().clone());
    } else {
      Envelope envelope = Wire.parse(packet.bytes());
      Message message = MessageCodec.decode(envelope, new EntryCodec(sender.groupId()));
      host.unknownGroup(sender, MessageCodec.origin(envelope), message);
    }
    return true;
  }

  private void record(TraceKind kind, Packet packet, long hash) {
    int to = stations.get(packet.to()).owner;
    loop.record(kind, stations.get(packet.from()).owner, to, hash, packet.message());
  }

  private void fault(String text) {
    loop.record(TraceKind.FAULT, -1, 0, 0, text);
  }
}
