package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.ext.web.Router;
import io.vertxraft.StateMachine;
import io.vertxraft.server.impl.ServerApplication;
import io.vertxraft.server.impl.http.HostedGroups;
import io.vertxraft.server.impl.http.HttpServices;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The state machine and routes of the key-value server; {@link KvServerOptions} has its limits.
 *
 * @param sharded null without {@code --shards}
 */
record KvApplication(
    int valueBytesMax, long storeBytesMax, long httpBytesInFlightMax, ShardedStore sharded)
    implements ServerApplication {
  /** Heap for caches, requests in flight and their garbage, at the default limits. */
  private static final long HEAP_BESIDES_STORE_BYTES = 256L * 1024 * 1024;

  KvApplication(int valueBytesMax, long storeBytesMax, long httpBytesInFlightMax) {
    this(valueBytesMax, storeBytesMax, httpBytesInFlightMax, null);
  }

  @Override
  public StateMachine createStateMachine() {
    return new KvStateMachine();
  }

  @Override
  public HostedGroups groups() {
    return sharded;
  }

  @Override
  public void prepare(Path dataDirectory) throws IOException {
    if (sharded == null) {
      new LayoutFile(dataDirectory).requireUnsharded();
    } else {
      sharded.open(dataDirectory);
    }
  }

  @Override
  public List<String> paths() {
    return List.of("/kv", "/kv/{key}");
  }

  @Override
  public void addRoutes(Router router, HttpServices services) {
    KvStore store = sharded == null ? new SingleGroupStore(services) : sharded;
    router.route().handler(new KvHandler(services, this, store));
  }

  /** Returns the capacity of one group's map. */
  long groupBytesMax() {
    return sharded == null ? storeBytesMax : sharded.shardBytesMax();
  }

  /** Returns the error for a write beyond {@link #groupBytesMax()}. */
  String storeFull() {
    return format(
        "%s would hold more than %d bytes; delete keys or raise --store-bytes-max",
        sharded == null ? "the map" : "the key's shard", groupBytesMax());
  }

  /** A map that outgrows the heap ends every member, and again at each restart. */
  @Override
  public String heapWarning(long heapBytesMax) {
    return sharded == null
        ? heapWarning(heapBytesMax, storeBytesMax, "--store-bytes-max " + storeBytesMax)
        : null;
  }

  /** Returns a warning if the heap is too small for maps of {@code bytes}, otherwise null. */
  static String heapWarning(long heapBytesMax, long bytes, String content) {
    long needed = bytes + Math.max(HEAP_BESIDES_STORE_BYTES, bytes / 2);
    // Some collectors reserve part of -Xmx for copying and do not report it.
    return heapBytesMax >= needed - needed / 16
        ? null
        : format(
            "a heap of %d MiB may not hold %s; use -Xmx%dm",
            heapBytesMax >> 20, content, needed >> 20);
  }
}
