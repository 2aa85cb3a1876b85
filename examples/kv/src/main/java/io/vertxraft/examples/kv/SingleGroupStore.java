package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.RaftNode;
import io.vertxraft.server.impl.http.Problem;
import io.vertxraft.server.impl.http.StatusCache;
import java.util.function.Supplier;

/** The whole map in one group. */
record SingleGroupStore(RaftNode node, StatusCache status) implements KvStore {
  @Override
  public Future<KvReply> apply(KvKey key, Buffer command) {
    return unlessFailed(() -> node.apply(command));
  }

  @Override
  public Future<KvReply> read(Consistency consistency, KvQuery query) {
    return unlessFailed(() -> node.read(consistency, KvCodec.encode(query)));
  }

  @Override
  public String shardOf(KvKey key) {
    return null;
  }

  private Future<KvReply> unlessFailed(Supplier<Future<Buffer>> call) {
    String failure = status.failure();
    return failure == null
        ? call.get().map(KvCodec::decodeReply)
        : Future.failedFuture(
            Problem.rejected(503, format("member %s has failed: %s", node.nodeId(), failure)));
  }
}
