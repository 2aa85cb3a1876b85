package io.vertxraft.runtime.host.link;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.host.model.NodeMove;
import io.vertxraft.runtime.peers.ConfirmedAddresses;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.PeerAddress;
import java.lang.System.Logger;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The nodes that a host knows, with their addresses: those in its options, and those that it has
 * learned of and stored. An address in the options takes precedence over a learned one, and a
 * {@link NodeMove} replaces either. Confined to the host's context.
 *
 * <p>A copy of a directory holds the addresses of the original cluster. A host therefore uses an
 * address only if it is in the options or in a membership change that it was asked for, or if a
 * running node has confirmed it since the host's own address last changed. For the same reason, it
 * drops its stored moves when its own address changes.
 */
public final class NodeDirectory {
  /** Bounds the pings and the host record. */
  public static final int NODES_MAX = 1_024;

  private static final Logger LOG = Logs.of(NodeDirectory.class);
  private static final String SECTION = "nodes";

  private final String self;
  private final HostRecord stored;
  private final Map<String, Member> configured = new TreeMap<>();
  private final Map<String, Member> learned = new TreeMap<>();

  /** The newest move of each known node. */
  private final Map<String, NodeMove> moves = new TreeMap<>();

  /** The nodes of the options that have left the cluster. */
  private final Set<String> forgotten = new TreeSet<>();

  /** The learned nodes whose addresses must not be used. */
  private final Set<String> unconfirmed = new TreeSet<>();

  /** Stored, so that placement knows the zones of nodes that are down. */
  private final Map<String, String> zones = new TreeMap<>();

  /** Decides for the members that run no host; restricted if the directory has ever moved. */
  private final ConfirmedAddresses plainMembers = new ConfirmedAddresses();

  private final String ownAddress;
  private final long relocations;

  private volatile NavigableMap<String, Member> known;

  /** The known nodes, each with its address if that may be used. */
  private volatile Map<String, Optional<Member>> usable;

  private Runnable listener = () -> {};
  private Future<Void> durable = Future.succeededFuture();

  public NodeDirectory(RaftHostOptions options, HostRecord stored, GroupCatalog catalog) {
    this.self = options.getNodeId();
    this.stored = stored;
    options.getNodes().forEach(node -> configured.put(node.getNodeId(), node));
    JsonObject section = stored.get(SECTION);
    for (Object node : section.getJsonArray("learned", new JsonArray())) {
      Member member = new Member((JsonObject) node);
      learned.put(member.getNodeId(), member);
    }
    section.getJsonArray("forgotten", new JsonArray()).forEach(id -> forgotten.add((String) id));
    section
        .getJsonArray("unconfirmed", new JsonArray())
        .forEach(id -> unconfirmed.add((String) id));
    section
        .getJsonObject("zones", new JsonObject())
        .forEach(zone -> zones.put(zone.getKey(), (String) zone.getValue()));
    zones.compute(self, (id, before) -> options.getZone());
    ownAddress = configured.get(self).getHost() + ":" + configured.get(self).getPort();
    String before = section.getString("address");
    // Earlier releases stored no address. Only hosts write the records of replicas.
    plainMembers.restrict(
        before == null
            ? catalog.replicas().stream().anyMatch(replica -> replica.record().length > 0)
            : !before.equals(ownAddress) || section.getBoolean("moved"));
    // Earlier releases stored no addresses of other nodes, so only the replicas can tell.
    JsonObject placed = section.getJsonObject("addresses", new JsonObject());
    boolean isRelocated =
        !ownAddress.equals(before)
            && !catalog.replicas().isEmpty()
            && configured.values().stream()
                .noneMatch(
                    node -> NodeMove.address(node).equals(placed.getString(node.getNodeId())));
    relocations = section.getLong("relocations", 0L) + (isRelocated ? 1 : 0);
    if (ownAddress.equals(before)) {
      JsonLists.objects(section.getJsonArray("moves"), NodeMove::fromJson)
          .forEach(move -> moves.put(move.nodeId(), move));
      merge();
      if (!placed.equals(addressesById())) {
        storeOrLog();
      }
    } else {
      // If this write is lost, the next start comes to the same result.
      unconfirmed.addAll(learned.keySet());
      storeOrLog();
    }
  }

  /**
   * Returns how often this directory has been started with new addresses for its host and all other
   * nodes, as a copy of a cluster is. Thread-safe.
   */
  public long relocations() {
    return relocations;
  }

  private JsonObject addressesById() {
    JsonObject addresses = new JsonObject();
    known.forEach((id, node) -> addresses.put(id, NodeMove.address(node)));
    return addresses;
  }

  /** Sets the callback for changes. */
  public void onChange(Runnable newListener) {
    listener = newListener;
  }

  /** Returns all nodes, including this one, ordered by id. Thread-safe. */
  public Collection<Member> all() {
    return known.values();
  }

  /** Returns a node, or null if it is unknown. Thread-safe. */
  public Member get(String nodeId) {
    return known.get(nodeId);
  }

  public List<PeerAddress> addresses() {
    return all().stream().map(ConfirmedAddresses::of).toList();
  }

  /** Returns the nodes whose addresses may be used, ordered by id. Thread-safe. */
  public List<Member> confirmed() {
    return usable.values().stream().flatMap(Optional::stream).toList();
  }

  /** Returns a group's member with the address to use, or null if there is none. Thread-safe. */
  public Member located(Member listed) {
    Optional<Member> node = usable.get(listed.getNodeId());
    return node == null ? plainMembers.located(listed) : node.orElse(null);
  }

  /** Returns whether an address may be used. Thread-safe. */
  public boolean mayDial(PeerAddress listed) {
    Optional<Member> node = usable.get(listed.nodeId());
    return node == null
        ? plainMembers.mayDial(listed)
        : node.map(ConfirmedAddresses::of).filter(listed::equals).isPresent();
  }

  /** Allows the address of a member that may run no host, and so sends no pings. Thread-safe. */
  public void allow(Member member) {
    if (plainMembers.isRestricted()) {
      plainMembers.confirm(ConfirmedAddresses.of(member));
    }
  }

  /** Returns the zone that a node has last announced, or null. */
  public String zone(String nodeId) {
    return zones.get(nodeId);
  }

  /** Records the zone of a known node, which may be null. */
  public void learnZone(String nodeId, String zone) {
    if (!Objects.equals(zone, zones.get(nodeId))) {
      zones.compute(nodeId, (id, before) -> zone);
      storeOrLog();
    }
  }

  /** Adds an unknown node that stored data names, here or elsewhere, without using its address. */
  public void note(Member node) {
    String id = node.getNodeId();
    if (configured.containsKey(id)) {
      learn(node);
    } else if (get(id) == null && known.size() < NODES_MAX) {
      learned.put(id, node);
      unconfirmed.add(id);
      storeOrLog();
    }
  }

  /**
   * Records a node that has sent a ping. It adds an unknown node, updates the priority of a learned
   * one and confirms its stored address, but never changes an address.
   */
  public void learn(Member node) {
    String id = node.getNodeId();
    if (configured.containsKey(id)) {
      if (forgotten.remove(id)) {
        storeOrLog();
      }
    } else if (learned.containsKey(id)) {
      Member next = learned.get(id).withPriority(node.getPriority());
      update(next, next.equals(node));
    } else if (known.size() < NODES_MAX) {
      update(node, true);
    }
  }

  /**
   * Records a node that a running peer reaches. That gives the address of an unknown or withheld
   * node, unless a move has retired it.
   */
  public void listed(Member node) {
    String id = node.getNodeId();
    if (get(id) == null) {
      learn(node);
    } else if (usable.get(id).isEmpty()
        && !(moves.containsKey(id) && moves.get(id).retires(node))) {
      update(node.withPriority(get(id).getPriority()), true);
    }
  }

  private void update(Member node, boolean isConfirmed) {
    boolean hasChanged = !node.equals(learned.put(node.getNodeId(), node));
    if ((isConfirmed && unconfirmed.remove(node.getNodeId())) || hasChanged) {
      storeOrLog();
    }
  }

  /** Returns the stored moves, ordered by node id. */
  public List<NodeMove> moves() {
    return List.copyOf(moves.values());
  }

  /**
   * Returns what a new move of a node must supersede: the stored move, and the address from the
   * options or a peer as a move of version 0.
   */
  public List<NodeMove> history(String nodeId) {
    Stream<NodeMove> unmoved =
        Stream.ofNullable(configured.getOrDefault(nodeId, learned.get(nodeId)))
            .map(node -> new NodeMove(node, List.of(), 0));
    return Stream.concat(Stream.ofNullable(moves.get(nodeId)), unmoved).toList();
  }

  /**
   * Keeps the moves that supersede the stored ones, and completes when they are durable. It ignores
   * those of unknown nodes, so that a move leaves the cluster with its node.
   */
  public Future<Void> adopt(List<NodeMove> offered) {
    boolean hasChanged = false;
    for (NodeMove move : offered) {
      NodeMove own = moves.get(move.nodeId());
      if (get(move.nodeId()) != null && (own == null || move.supersedes(own))) {
        moves.put(move.nodeId(), move);
        hasChanged = true;
      }
    }
    return hasChanged || durable.failed() ? store() : durable;
  }

  /** Removes another node from the list, until it makes contact again. */
  public Future<Void> forget(String nodeId) {
    learned.remove(nodeId);
    unconfirmed.remove(nodeId);
    zones.remove(nodeId);
    moves.remove(nodeId);
    if (configured.containsKey(nodeId) && !nodeId.equals(self)) {
      forgotten.add(nodeId);
    }
    return store();
  }

  private void storeOrLog() {
    store()
        .onFailure(
            e -> LOG.log(Logger.Level.WARNING, () -> self + " cannot store its node list", e));
  }

  private Future<Void> store() {
    merge();
    listener.run();
    JsonArray nodes = new JsonArray();
    learned.values().forEach(node -> nodes.add(node.toJson()));
    durable =
        stored.put(
            SECTION,
            new JsonObject()
                .put("address", ownAddress)
                .put("addresses", addressesById())
                .put("relocations", relocations)
                .put("moved", plainMembers.isRestricted())
                .put("learned", nodes)
                .put("unconfirmed", new JsonArray(List.copyOf(unconfirmed)))
                .put("zones", new JsonObject(new TreeMap<String, Object>(zones)))
                .put("moves", JsonLists.array(moves.values(), NodeMove::toJson))
                .put("forgotten", new JsonArray(List.copyOf(forgotten))));
    return durable;
  }

  private void merge() {
    NavigableMap<String, Member> merged = new TreeMap<>(learned);
    merged.putAll(configured);
    merged.keySet().removeAll(forgotten);
    Map<String, Optional<Member>> next = new TreeMap<>();
    for (Member node : List.copyOf(merged.values())) {
      String id = node.getNodeId();
      NodeMove move = moves.get(id);
      boolean isMoved = move != null && !id.equals(self) && move.appliesTo(node);
      if (isMoved) {
        merged.put(id, move.target().withPriority(node.getPriority()));
      }
      boolean isUsable = isMoved || configured.containsKey(id) || !unconfirmed.contains(id);
      next.put(id, isUsable ? Optional.of(merged.get(id)) : Optional.empty());
    }
    usable = next;
    known = Collections.unmodifiableNavigableMap(merged);
  }
}
