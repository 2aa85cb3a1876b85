package io.vertxraft.peer.impl;

import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.resolver.NameResolver;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.impl.options.OwnHost;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Resolves host names for each connection attempt. Vert.x caches an answer for its full TTL, often
 * 30 s in a cluster, and never rereads the hosts file, so it would keep dialing the old address of
 * a peer that has moved. All other resolver settings are those of the Vert.x instance.
 */
public final class NameLookup implements Closeable {
  /** Streams to one peer that are opened together share an answer. */
  private static final int KEPT_SECONDS = 1;

  static final Map<Vertx, NameLookup> LOOKUPS = new ConcurrentHashMap<>();

  private final VertxInternal vertx;
  private final NameResolver resolver;

  private NameLookup(VertxInternal vertx) {
    this.vertx = vertx;
    JsonObject options =
        vertx
            .nameResolver()
            .options()
            .toJson()
            .put("cacheMinTimeToLive", 0)
            .put("cacheMaxTimeToLive", KEPT_SECONDS)
            // Vert.x 5.0 takes nanoseconds, whatever the unit.
            .put("hostsRefreshPeriod", KEPT_SECONDS * 1_000_000_000)
            .put("hostsRefreshPeriodUnit", "NANOSECONDS");
    this.resolver = new NameResolver(vertx, new AddressResolverOptions(options));
  }

  /** Returns null once Vert.x is closing, as nothing would close the lookup. */
  private static NameLookup open(VertxInternal vertx) {
    NameLookup lookup = new NameLookup(vertx);
    return vertx.closeFuture().add(lookup) ? lookup : null;
  }

  /**
   * Resolves the address to connect to. The result has both the IP address and the name, by which
   * proxies route.
   *
   * @return completes immediately for an IP address, and otherwise on the caller's context; fails
   *     if the name cannot be resolved
   */
  public static Future<SocketAddress> find(Vertx vertx, String host, int port) {
    if (!OwnHost.isName(host)) {
      return Future.succeededFuture(SocketAddress.inetSocketAddress(port, host));
    }
    VertxInternal internal = (VertxInternal) vertx;
    NameLookup lookup = LOOKUPS.computeIfAbsent(vertx, key -> open(internal));
    NameResolver current = lookup == null ? internal.nameResolver() : lookup.resolver;
    return current.resolve(host).compose(found -> named(host, found, port));
  }

  /** The resolver's own name for the address may include a search domain. */
  private static Future<SocketAddress> named(String host, InetAddress found, int port) {
    try {
      InetAddress address = InetAddress.getByAddress(host, found.getAddress());
      return Future.succeededFuture(
          SocketAddress.inetSocketAddress(new InetSocketAddress(address, port)));
    } catch (UnknownHostException e) {
      return Future.failedFuture(e);
    }
  }

  /** Closes the resolver when its Vert.x instance closes. */
  @Override
  public void close(Completable<Void> completion) {
    LOOKUPS.remove(vertx);
    resolver.close().onComplete(completion);
  }
}
