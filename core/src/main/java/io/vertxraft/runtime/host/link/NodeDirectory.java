package io.vertxraft.runtime.host.link;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.logging.Logs;
import io.vertxraft.spi.PeerAddress;
import java.lang.System.Logger;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The nodes that a host knows, with their addresses: those in its options, and those that it has
 * learned of and stored. An address in the options takes precedence. Confined to the host's
 * context.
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

  /** The nodes of the options that have left the cluster. */
  private final Set<String> forgotten = new TreeSet<>();

  private volatile NavigableMap<String, Member> known;
  private Runnable listener = () -> {};

  public NodeDirectory(RaftHostOptions options, HostRecord stored) {
    this.self = options.getNodeId();
    this.stored = stored;
    options.getNodes().forEach(node -> configured.put(node.getNodeId(), node));
    JsonObject section = stored.get(SECTION);
    for (Object node : section.getJsonArray("learned", new JsonArray())) {
      Member member = new Member((JsonObject) node);
      learned.put(member.getNodeId(), member);
    }
    section.getJsonArray("forgotten", new JsonArray()).forEach(id -> forgotten.add((String) id));
    merge();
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
    return all().stream()
        .map(node -> new PeerAddress(node.getNodeId(), node.getHost(), node.getPort()))
        .toList();
  }

  /** Adds a running node, or updates the address of one that is not in the options. */
  public void learn(Member node) {
    String id = node.getNodeId();
    if (configured.containsKey(id)) {
      if (forgotten.remove(id)) {
        storeOrLog();
      }
    } else if (!node.equals(learned.get(id))
        && (learned.containsKey(id) || known.size() < NODES_MAX)) {
      learned.put(id, node);
      storeOrLog();
    }
  }

  /** Removes another node from the list, until it makes contact again. */
  public Future<Void> forget(String nodeId) {
    learned.remove(nodeId);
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
    return stored.put(
        SECTION,
        new JsonObject()
            .put("learned", nodes)
            .put("forgotten", new JsonArray(List.copyOf(forgotten))));
  }

  private void merge() {
    NavigableMap<String, Member> merged = new TreeMap<>(learned);
    merged.putAll(configured);
    merged.keySet().removeAll(forgotten);
    known = Collections.unmodifiableNavigableMap(merged);
  }
}
