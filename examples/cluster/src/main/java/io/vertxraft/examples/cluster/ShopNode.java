package io.vertxraft.examples.cluster;

import io.vertx.core.Vertx;
import io.vertxraft.GracefulStop;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.examples.harness.LocalCluster;

/** A clustered Vert.x application. Only this class knows which cluster manager it runs on. */
public final class ShopNode {
  private ShopNode() {}

  /** Takes the node id, the members and the HTTP port. */
  public static void main(String[] arguments) {
    LocalCluster.exitWithParent();
    RaftClusterManager manager = new RaftClusterManager(Voters.options(arguments[0], arguments[1]));
    Vertx vertx = Vertx.builder().withClusterManager(manager).buildClustered().await();
    GracefulStop.install(vertx);

    vertx.deployVerticle(new Shop(arguments[0], Integer.parseInt(arguments[2]))).await();
    System.out.println("is ready");
  }
}
