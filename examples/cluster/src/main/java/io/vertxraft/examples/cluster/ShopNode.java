package io.vertxraft.examples.cluster;

import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertxraft.GracefulStop;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.monitoring.CoordinationMonitoring;
import io.vertxraft.tools.harness.LocalCluster;

/** A clustered Vert.x application. {@link Shop} itself would run on any cluster manager. */
public final class ShopNode {
  private ShopNode() {}

  /** Takes the node id, the members and the HTTP port. */
  public static void main(String[] arguments) {
    LocalCluster.exitWithParent();
    RaftClusterManager manager = new RaftClusterManager(Voters.options(arguments[0], arguments[1]));
    Vertx vertx = Vertx.builder().withClusterManager(manager).buildClustered().await();
    GracefulStop.install(vertx);

    deployShop(vertx, arguments[0], "127.0.0.1", Integer.parseInt(arguments[2]));
  }

  static void deployShop(Vertx vertx, String name, String host, int port) {
    HealthChecks readiness =
        HealthChecks.create(vertx)
            .register("cluster", CoordinationMonitoring.readiness(Coordination.of(vertx)));
    SocketAddress address = SocketAddress.inetSocketAddress(port, host);
    vertx.deployVerticle(new Shop(name, address, readiness)).await();
    System.out.println("is ready");
  }
}
