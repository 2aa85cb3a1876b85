package io.vertxraft.runtime.host.link;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.context.BlockingLanes;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.MovableContext;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.runtime.context.VertxStateMachineContext;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * A host's Vert.x contexts. Each event loop of replicas has one context for their state machines
 * per threading model, so the number of threads does not depend on the number of groups.
 */
public final class VertxHostContexts implements HostContexts {
  private record Key(int loop, ThreadingModel threading) {}

  private record Shared(VertxStateMachineContext context, Future<Context> deployed) {}

  private final Vertx vertx;
  private final RaftScheduler host;
  private final List<RaftScheduler> loops = new ArrayList<>();
  private final Map<Key, Shared> stateMachines = new LinkedHashMap<>();
  private final BlockingLanes lanes = new BlockingLanes();
  private Runnable leaving = () -> {};

  /**
   * Creates the event loops.
   *
   * @param eventLoops their number; 0 for one per processor
   */
  public VertxHostContexts(Vertx vertx, Context context, int eventLoops) {
    this.vertx = vertx;
    this.host = new VertxScheduler(vertx, context);
    int count = eventLoops == 0 ? Runtime.getRuntime().availableProcessors() : eventLoops;
    for (int i = 0; i < count; i++) {
      loops.add(new VertxScheduler(vertx, Contexts.newEventLoop(vertx)));
    }
  }

  /** Sets the callback that closes the host before Vert.x shuts a worker context down. */
  public void whenLeaving(Runnable close) {
    leaving = close;
  }

  @Override
  public RaftScheduler host() {
    return host;
  }

  @Override
  public List<RaftScheduler> loops() {
    return loops;
  }

  @Override
  public StateMachineContext stateMachine(int loop, RaftOptions options) {
    Shared shared =
        stateMachines.computeIfAbsent(
            new Key(loop, options.getStateMachineThreading()), this::open);
    return new StateMachineContext() {
      @Override
      public Future<Executor> open() {
        return CallerFutures.completeOn(loops.get(loop), shared.deployed())
            .map(context -> new MovableContext(context, lanes));
      }

      @Override
      public Future<Void> close() {
        return Future.succeededFuture();
      }
    };
  }

  private Shared open(Key key) {
    VertxStateMachineContext context = new VertxStateMachineContext(vertx, key.threading());
    context.whenLeaving(leaving);
    return new Shared(context, context.deploy());
  }

  @Override
  public Future<Void> close() {
    return Future.join(
            stateMachines.values().stream()
                .map(shared -> shared.deployed().transform(done -> shared.context().close()))
                .toList())
        .mapEmpty();
  }
}
