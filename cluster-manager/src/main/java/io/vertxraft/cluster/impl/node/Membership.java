package io.vertxraft.cluster.impl.node;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.impl.client.ClientListener;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The nodes of the cluster, kept current by the feed, and what the node listener has been told of
 * them. Confined to the client's context, except for {@link #newest()}.
 */
final class Membership implements ClientListener {
  private static final long RETRY_MS = 200;

  /** Beyond this many queued events, changes are merged until the listener has caught up. */
  private static final int BACKLOG_MAX = 10_000;

  private final CoordinationClient client;
  private final RaftScheduler scheduler;
  private final ListenerThread thread;
  private final String self;
  private final Map<String, Views.Node> nodes = new LinkedHashMap<>();
  private final Promise<Void> loaded = Promise.promise();
  private volatile NodeList newest = NodeList.UNKNOWN;
  private long revision;

  /** The events that have arrived while the nodes are being read; otherwise null. */
  private List<Event> buffered;

  /** Whether the nodes have been read in the current session. */
  private boolean isCurrent;

  private boolean closed;
  private NodeListener listener;
  private int backlog;

  /** The last known list that the listener has seen; at first, the list at the time of joining. */
  private List<String> reported;

  /** Whether the listener has been told that all others left, because this node was suspended. */
  private boolean reportedAlone;

  Membership(CoordinationClient client, RaftScheduler scheduler, ListenerThread thread) {
    this.client = client;
    this.scheduler = scheduler;
    this.thread = thread;
    this.self = client.settings().nodeId();
  }

  /** Completes when the nodes are known for the first time. */
  Future<Void> loaded() {
    return loaded.future();
  }

  NodeList newest() {
    return newest;
  }

  List<Views.Node> all() {
    return List.copyOf(nodes.values());
  }

  void listener(NodeListener newListener) {
    listener = newListener;
    report();
  }

  /** Returns a node's info from memory, or from the group if its arrival has not been seen yet. */
  Future<NodeInfo> infoOf(String nodeId) {
    Views.Node known = nodes.get(nodeId);
    if (known != null && known.info() != null) {
      return Future.succeededFuture(decode(known.info()));
    }
    return client
        .read(Consistency.LINEARIZABLE, new Query.Nodes(client.settings().cluster(), nodeId), null)
        .map(Page::first)
        .map(
            node -> {
              if (node == null || node.info() == null) {
                throw VertxException.noStackTrace("Not a member of the cluster");
              }
              return decode(node.info());
            });
  }

  static NodeInfo decode(Bytes bytes) {
    NodeInfo info = new NodeInfo();
    info.readFromBuffer(0, bytes.toBuffer());
    return info;
  }

  @Override
  public void resync(long feedRevision) {
    buffered = new ArrayList<>();
    load(buffered);
  }

  /** Reads the nodes, unless a newer resync has replaced this one's buffer. */
  private void load(List<Event> events) {
    if (buffered != events || closed) {
      return;
    }
    client
        .readAll(Consistency.LINEARIZABLE, new Query.Nodes(client.settings().cluster(), null))
        .onComplete(
            page -> {
              if (buffered == events) {
                buffered = null;
                replace(page);
                events.forEach(this::event);
              }
            },
            cause -> client.after(RETRY_MS, () -> load(events)));
  }

  private void replace(Page<Views.Node> page) {
    nodes.clear();
    page.items().stream()
        .filter(Views.Node::clustered)
        .sorted(Comparator.comparingLong(Views.Node::revision))
        .forEach(node -> nodes.put(node.nodeId(), node));
    revision = page.revision();
    isCurrent = true;
    publish();
  }

  @Override
  public void event(Event event) {
    if (!(event instanceof Event.NodeChanged || event instanceof Event.NodeLeft)) {
      return;
    }
    if (buffered != null) {
      buffered.add(event);
    } else if (event.revision() > revision) {
      revision = event.revision();
      if (event instanceof Event.NodeChanged changed) {
        nodes.put(changed.node().nodeId(), changed.node());
      } else {
        nodes.remove(((Event.NodeLeft) event).nodeId());
      }
      publish();
    }
  }

  @Override
  public void suspended() {
    publish();
  }

  @Override
  public void resumed() {
    publish();
  }

  @Override
  public void sessionLost() {
    isCurrent = false;
    buffered = null;
    publish();
  }

  void close() {
    closed = true;
    publish();
  }

  private void publish() {
    boolean isMember = isCurrent && !closed && !client.isSuspended() && nodes.containsKey(self);
    newest = isMember ? new NodeList(List.copyOf(nodes.keySet()), revision) : NodeList.UNKNOWN;
    if (reported == null && isMember) {
      reported = newest.ids();
      loaded.complete();
    }
    report();
  }

  /** Tells the listener the difference between the last list it has seen and the newest one. */
  private void report() {
    if (listener == null || reported == null || backlog >= BACKLOG_MAX) {
      return;
    }
    NodeListener target = listener;
    if (!newest.isKnown()) {
      if (!reportedAlone) {
        reportedAlone = true;
        tell(reported, List.of(), target::nodeLeft);
      }
      return;
    }
    if (reportedAlone) {
      // Includes nodes that have left meanwhile: HA fails them over only when it sees them leave.
      reportedAlone = false;
      tell(reported, List.of(), target::nodeAdded);
    }
    tell(newest.ids(), reported, target::nodeAdded);
    tell(reported, newest.ids(), target::nodeLeft);
    reported = newest.ids();
  }

  private void tell(List<String> ids, List<String> except, Consumer<String> call) {
    Set<String> skipped = new HashSet<>(except);
    skipped.add(self);
    for (String id : ids) {
      if (!skipped.contains(id)) {
        backlog++;
        thread.submit(newest, () -> call.accept(id), () -> scheduler.execute(this::told));
      }
    }
  }

  private void told() {
    if (backlog-- == BACKLOG_MAX) {
      report();
    }
  }
}
