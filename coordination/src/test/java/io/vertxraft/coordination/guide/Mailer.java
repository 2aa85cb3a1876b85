package io.vertxraft.coordination.guide;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.LeaderTerm;
import io.vertxraft.coordination.Singleton;

/** Runs on one of the nodes that call {@code offer}. */
public class Mailer extends VerticleBase {
  public static Future<Singleton> offer(Coordination coordination) {
    return coordination.singleton("mailer", Mailer::new, new DeploymentOptions());
  }

  @Override
  public Future<?> start() {
    LeaderTerm term = LeaderTerm.of(context);
    vertx.setPeriodic(
        0,
        1_000,
        timer -> {
          if (term.isValid()) {
            vertx.eventBus().send("outbox.flush", term.fencingToken());
          }
        });
    return Future.succeededFuture();
  }
}
