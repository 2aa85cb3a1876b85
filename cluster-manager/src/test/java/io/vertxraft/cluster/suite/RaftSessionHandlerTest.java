package io.vertxraft.cluster.suite;

import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.testkit.FreePorts;
import org.junit.jupiter.api.Tag;

/**
 * Two of the inherited tests need the ports 8081 to 8083 on loopback. The others use a free port,
 * except in the suite of Vert.x 5.0, which sends its requests to 8080 whatever the options say.
 */
@Tag("long")
public class RaftSessionHandlerTest extends io.vertx.ext.web.it.sstore.ClusteredSessionHandlerTest {
  private final CoordinationOptions cluster = SharedVoters.newCluster();
  private final int port = VertxInternal.version().startsWith("5.0.") ? 8080 : FreePorts.next();

  @Override
  protected ClusterManager getClusterManager() {
    return new RaftClusterManager(cluster);
  }

  @Override
  protected HttpServerOptions getHttpServerOptions() {
    return super.getHttpServerOptions().setPort(port);
  }

  @Override
  protected HttpClientOptions getHttpClientOptions() {
    return super.getHttpClientOptions().setDefaultPort(port);
  }

  @Override
  protected WebSocketClientOptions getWebSocketClientOptions() {
    return super.getWebSocketClientOptions().setDefaultPort(port);
  }
}
