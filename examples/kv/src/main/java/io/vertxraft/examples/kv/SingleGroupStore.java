package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.Consistency;
import io.vertxraft.RaftNode;
import io.vertxraft.server.impl.http.HttpServices;
import io.vertxraft.server.impl.http.Problem;
import io.vertxraft.server.impl.http.StatusCache;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The whole map in one group. */
record SingleGroupStore(RaftNode node, StatusCache status, LeaderWait leader) implements KvStore {
  SingleGroupStore(HttpServices services) {
    this(
        services.node(),
        services.status(),
        new LeaderWait(
            services.status()::newest,
            () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
            services.vertx()::timer));
  }

  @Override
  public Future<KvReply> apply(KvKey key, Buffer command) {
    return unlessFailed(
        () ->
            leader.call(
                () -> node.apply(command),
                () -> node.options().getApplyTimeoutMs(),
                leftMs -> node.apply(command, new ApplyOptions().setTimeoutMs(leftMs))));
  }

  @Override
  public Future<KvReply> read(Consistency consistency, KvQuery query) {
    Supplier<Future<Buffer>> read = () -> node.read(consistency, KvCodec.encode(query));
    return unlessFailed(
        () -> leader.call(read, () -> node.options().getReadTimeoutMs(), leftMs -> read.get()));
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
