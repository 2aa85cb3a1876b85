package io.vertxraft.app.impl.member;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.app.impl.worker.TaskRunner;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.impl.context.StopSequence.Phase;
import java.util.concurrent.ThreadLocalRandom;

/** The verticle on whose event loop the workers of a member or host run. */
final class Workers implements Deployable, TaskRunner.Loop {
  private final TaskRunner runner = new TaskRunner(this);
  private final Promise<Void> undeployed = Promise.promise();
  private volatile Context context;

  /** Returns the runner, which may be used once this is deployed. */
  TaskRunner runner() {
    return runner;
  }

  @Override
  public Future<?> deploy(Context own) {
    context = own;
    // The next leader would repeat the running attempts, and later hooks may close what they use.
    StopSequence.of(own.owner()).add(Phase.WITHDRAW, limitMs -> drain(), undeployed.future());
    return Future.succeededFuture();
  }

  @Override
  public Future<?> undeploy(Context own) {
    return drain().andThen(done -> undeployed.complete());
  }

  Future<Void> drain() {
    return runner.drain();
  }

  /** As long as a stop waits for a hook. The next leader repeats a longer attempt. */
  @Override
  public long finishMsMax() {
    return StopSequence.of(context.owner()).limitMs(Phase.WITHDRAW);
  }

  @Override
  public void execute(Runnable task) {
    context.runOnContext(now -> task.run());
  }

  @Override
  public Runnable schedule(long delayMs, Runnable task) {
    long id = context.owner().setTimer(delayMs, fired -> task.run());
    return () -> context.owner().cancelTimer(id);
  }

  @Override
  public long random(long bound) {
    return ThreadLocalRandom.current().nextLong(bound);
  }
}
