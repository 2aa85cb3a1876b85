package io.vertxraft.examples.cluster;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertxraft.GracefulStop;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.JobRun;
import io.vertxraft.coordination.LeaderTerm;
import io.vertxraft.tools.harness.LocalCluster;

/** An ordinary, non-clustered Vert.x application with a singleton and a scheduled job. */
public final class JobsNode {
  private JobsNode() {}

  /** Takes the node id and the members. */
  public static void main(String[] arguments) {
    LocalCluster.exitWithParent();
    Vertx vertx = Vertx.vertx();
    GracefulStop.install(vertx);

    Coordination coordination =
        Coordination.create(vertx, Voters.options(arguments[0], arguments[1]));
    coordination.whenReady().await();
    coordination.singleton("mailer", Mailer::new).await();
    coordination
        .job("report")
        .cron("*/2 * * * * *", "UTC")
        .run(run -> report(coordination, run))
        .await();
    System.out.println("is ready");
  }

  private static Future<Long> report(Coordination coordination, JobRun run) {
    return coordination
        .counter("reports")
        .incrementAndGet()
        .onSuccess(
            count ->
                System.out.println("ran the job due at " + run.time() + " (run " + count + ")"));
  }

  /** Deployed on one node at a time. */
  private static final class Mailer extends VerticleBase {
    @Override
    public Future<?> start() {
      System.out.println(
          "runs the singleton, with fencing token " + LeaderTerm.of(context).fencingToken());
      return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
      System.out.println("has stopped the singleton");
      return Future.succeededFuture();
    }
  }
}
