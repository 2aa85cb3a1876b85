package io.vertxraft.coordination.impl.client;

import io.vertx.core.Future;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Removes the ephemeral entries of a node that is about to stop, before its session ends. Voters of
 * an earlier release cannot list them, and remove them with the session.
 *
 * <p>A conditional write excludes other nodes, as with a worker id, and the node still serves. Its
 * entries in a map with such a write therefore stay.
 */
final class EphemeralEntries {
  private record Key(String map, Bytes key) {}

  private final CoordinationClient client;
  private final Set<Key> withdrawn = new HashSet<>();
  private final Set<String> mapsWithClaims = new HashSet<>();
  private Future<?> lastWrite;

  EphemeralEntries(CoordinationClient client) {
    this.client = client;
  }

  /** Observes a submitted operation. An entry that has been withdrawn does not come back. */
  void submitted(Op op, Future<Reply> reply) {
    if (op instanceof Op.Bound bound && bound.ephemeral() && bound.change() instanceof Op.Put put) {
      lastWrite = reply;
      if (!put.condition().equals(Condition.ALWAYS)) {
        mapsWithClaims.add(put.map());
      }
      reply.onSuccess(
          written -> {
            if (written.isOk() && withdrawn.contains(new Key(put.map(), put.key()))) {
              remove(put.map(), put.key(), written.value());
            }
          });
    }
  }

  /** Removes the entries that the session owns once the writes so far are applied. */
  Future<Void> withdraw() {
    // An entry that this node writes while it is listed has another version, so it needs a second
    // pass.
    return lastWrite == null
        ? Future.succeededFuture()
        : lastWrite
            .transform(done -> removeAll())
            .compose(all -> all ? Future.succeededFuture() : removeAll().mapEmpty());
  }

  /** Returns whether every entry was still as it was listed. */
  private Future<Boolean> removeAll() {
    return client
        .readAll(Consistency.LINEARIZABLE, new Query.Ephemeral(client.sessionId()))
        .compose(
            page -> {
              List<Future<Reply>> removals = new ArrayList<>();
              for (Views.Ephemeral entry : page.items()) {
                if (!mapsWithClaims.contains(entry.map())) {
                  withdrawn.add(new Key(entry.map(), entry.key()));
                  removals.add(remove(entry.map(), entry.key(), entry.version()));
                }
              }
              return Future.all(removals)
                  .map(done -> removals.stream().allMatch(removal -> removal.result().isOk()));
            });
  }

  /** The condition spares an entry that another node has taken over. */
  private Future<Reply> remove(String map, Bytes key, long version) {
    return client.submit(new Op.Remove(map, key, Condition.version(version), false));
  }
}
