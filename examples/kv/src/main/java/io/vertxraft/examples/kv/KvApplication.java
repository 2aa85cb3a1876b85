package io.vertxraft.examples.kv;

import io.vertx.ext.web.Router;
import io.vertxraft.StateMachine;
import io.vertxraft.server.impl.ServerApplication;
import io.vertxraft.server.impl.http.HttpServices;
import java.util.List;
import java.util.Locale;

/** The state machine and routes of the key-value server; {@link KvServerOptions} has its limits. */
record KvApplication(int valueBytesMax, long storeBytesMax, long httpBytesInFlightMax)
    implements ServerApplication {
  /** Heap for caches, requests in flight and their garbage, at the default limits. */
  private static final long HEAP_BESIDES_STORE_BYTES = 256L * 1024 * 1024;

  @Override
  public StateMachine createStateMachine() {
    return new KvStateMachine();
  }

  @Override
  public List<String> paths() {
    return List.of("/kv", "/kv/{key}");
  }

  @Override
  public void addRoutes(Router router, HttpServices services) {
    router.route().handler(new KvHandler(services, this));
  }

  /** A map that outgrows the heap ends every member, and again at each restart. */
  @Override
  public String heapWarning(long heapBytesMax) {
    long needed = storeBytesMax + Math.max(HEAP_BESIDES_STORE_BYTES, storeBytesMax / 2);
    // Some collectors reserve part of -Xmx for copying and do not report it.
    return heapBytesMax >= needed - needed / 16
        ? null
        : String.format(
            Locale.ROOT,
            "a heap of %d MiB may not hold --store-bytes-max %d; use -Xmx%dm",
            heapBytesMax >> 20,
            storeBytesMax,
            needed >> 20);
  }
}
