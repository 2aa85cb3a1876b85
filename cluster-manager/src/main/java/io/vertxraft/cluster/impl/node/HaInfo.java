package io.vertxraft.cluster.impl.node;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import java.net.ConnectException;
import java.util.List;

/** Protects Vert.x HA from entries of its map that would make it deploy a verticle twice. */
final class HaInfo {
  /** The map in which each node lists its HA verticles, under its id. */
  static final String MAP = Protocol.HA_INFO;

  private static final long PROBE_TIMEOUT_MS = 1_000;

  private HaInfo() {}

  /**
   * Returns whether a listing of the map includes an entry. HA fails over every entry whose node is
   * not in the list, so a listener must not see the entry of a node that has joined after its
   * event.
   *
   * @param asOfEvent null outside the node listener
   */
  static boolean isVisible(NodeList asOfEvent, Object nodeId, long version) {
    return asOfEvent == null || version <= asOfEvent.revision() || asOfEvent.ids().contains(nodeId);
  }

  /**
   * Removes the entries of a cluster whose nodes have all stopped. The map is durable, so HA would
   * otherwise start their verticles next to those that the restarted nodes deploy.
   */
  static Future<Void> removeLeftovers(CoordinationHost host, List<Views.Node> nodes) {
    CoordinationClient client = host.client();
    long joinedAt =
        nodes.stream()
            .filter(node -> node.nodeId().equals(host.nodeId()))
            .mapToLong(Views.Node::revision)
            .max()
            .orElse(0);
    return client
        .readAll(
            Consistency.LINEARIZABLE,
            new Query.Entries(client.settings().cluster(), MAP, Bytes.EMPTY, true))
        .map(page -> page.items().stream().filter(entry -> entry.version() < joinedAt).toList())
        .compose(
            older ->
                older.isEmpty()
                    ? Future.succeededFuture()
                    : host.adopt(allRefuse(host.vertx(), nodes))
                        .compose(stopped -> remove(client, stopped ? older : List.of())));
  }

  private static Future<Void> remove(CoordinationClient client, List<Views.Entry> entries) {
    return Future.all(
            entries.stream()
                .map(
                    entry ->
                        new Op.Remove(MAP, entry.key(), Condition.version(entry.version()), false))
                .map(client::submit)
                .toList())
        .mapEmpty();
  }

  /** Probes the event bus of each node. A node without one is still joining, like this one. */
  private static Future<Boolean> allRefuse(Vertx vertx, List<Views.Node> nodes) {
    NetClient client = vertx.createNetClient();
    List<Future<Boolean>> probes =
        nodes.stream()
            .filter(node -> node.info() != null)
            .map(node -> Membership.decode(node.info()))
            .map(
                info ->
                    client
                        .connect(info.port(), info.host())
                        .timeout(PROBE_TIMEOUT_MS, MILLISECONDS)
                        .transform(
                            done ->
                                Future.succeededFuture(done.cause() instanceof ConnectException)))
            .toList();
    return Future.all(probes)
        .map(done -> probes.stream().allMatch(Future::result))
        .andThen(done -> client.close());
  }
}
