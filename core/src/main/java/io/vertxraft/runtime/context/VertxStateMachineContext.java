package io.vertxraft.runtime.context;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertxraft.impl.context.BlockingLanes;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.MovableContext;
import java.util.concurrent.Executor;

/**
 * A context with the configured threading model, obtained by deploying an empty verticle.
 *
 * <p>Vert.x undeploys that verticle before the one that owns the member, and a worker context
 * accepts no tasks afterwards. The verticle therefore asks the member to close, and delays its own
 * undeployment until then. An event loop keeps accepting tasks, so there the member closes with its
 * owning verticle.
 */
public final class VertxStateMachineContext implements StateMachineContext {
  private final Vertx vertx;
  private final ThreadingModel threading;
  private final Promise<Void> released = Promise.promise();
  private final Runnable orderedStop = CloseHook.orderedStop();
  private volatile Runnable leaving = () -> {};
  private String deploymentId;

  public VertxStateMachineContext(Vertx vertx, ThreadingModel threading) {
    this.vertx = vertx;
    this.threading = threading;
  }

  @Override
  public Future<Executor> open() {
    return deploy().map(context -> new MovableContext(context, new BlockingLanes()));
  }

  /** Opens the context, for state machines that share it. */
  public Future<Context> deploy() {
    Carrier carrier = new Carrier();
    return vertx
        .deployVerticle(carrier, new DeploymentOptions().setThreadingModel(threading))
        .map(
            id -> {
              deploymentId = id;
              return carrier.context();
            });
  }

  @Override
  public void whenLeaving(Runnable handler) {
    leaving = handler;
  }

  @Override
  public Future<Void> close() {
    released.tryComplete();
    if (deploymentId == null) {
      return Future.succeededFuture();
    }
    String id = deploymentId;
    deploymentId = null;
    // It is already undeployed if its parent deployment is shutting down.
    return vertx.undeploy(id).otherwiseEmpty();
  }

  private final class Carrier extends VerticleBase {
    Context context() {
      return context;
    }

    @Override
    public Future<?> stop() {
      if (threading == ThreadingModel.EVENT_LOOP || released.future().isComplete()) {
        return Future.succeededFuture();
      }
      (orderedStop == null ? leaving : orderedStop).run();
      return released.future();
    }
  }
}
