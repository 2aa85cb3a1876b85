package io.vertxraft.coordination.impl.api;

import static java.util.Objects.requireNonNull;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.coordination.LeaderTerm;
import io.vertxraft.coordination.Singleton;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.impl.context.CallerFutures;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** A candidate that deploys a verticle for each term. */
public final class SingletonImpl extends Leadership implements Singleton {
  private static final String TERM_KEY = LeaderTerm.class.getName();

  private final CoordinationImpl owner;
  private final String name;
  private final Vertx vertx;
  private final Supplier<? extends Deployable> verticles;
  private final DeploymentOptions options;
  private volatile Deployment current;

  SingletonImpl(
      CoordinationImpl owner,
      String name,
      Supplier<? extends Deployable> verticles,
      DeploymentOptions options) {
    super(owner, LockKind.SINGLETON, name);
    this.owner = owner;
    this.name = name;
    this.vertx = owner.vertx();
    this.verticles = verticles;
    this.options = options;
  }

  /** See {@link LeaderTerm#of}. */
  public static LeaderTerm termOf(Context context) {
    LeaderTerm term = context.get(TERM_KEY);
    if (term == null) {
      throw new IllegalArgumentException(
          "the context has no term: pass that of a verticle that Coordination.singleton deploys");
    }
    return term;
  }

  /** The instances of the verticle in one term. */
  private final class Deployment {
    private final LeaderTerm term;
    private final AtomicInteger running = new AtomicInteger();
    private final Promise<Void> stopped = Promise.promise();
    private volatile String id;
    private volatile boolean undeploying;

    Deployment(LeaderTerm term) {
      this.term = term;
    }

    Deployable newInstance() {
      Deployable verticle = requireNonNull(verticles.get(), "the supplier returned no verticle");
      running.incrementAndGet();
      return new Deployable() {
        @Override
        public Future<?> deploy(Context context) throws Exception {
          context.put(TERM_KEY, term);
          return verticle.deploy(context);
        }

        @Override
        public Future<?> undeploy(Context context) {
          return CallerFutures.guarded(() -> verticle.undeploy(context).mapEmpty())
              .andThen(done -> instanceStopped());
        }
      };
    }

    private void instanceStopped() {
      if (running.decrementAndGet() == 0) {
        stopped.complete();
        if (id != null && !undeploying) {
          // Undeployed by the application or with its parent: another node takes over.
          withdraw();
        }
      }
    }

    Future<?> undeploy() {
      undeploying = true;
      // If somebody else is undeploying it already, the call fails before the verticle has stopped.
      return stopped.future().isComplete()
          ? stopped.future()
          : vertx.undeploy(id).recover(this::undeployAgain).eventually(stopped::future);
    }

    /** Vert.x leaves a verticle running if a child fails to stop, but then forgets that child. */
    private Future<Void> undeployAgain(Throwable cause) {
      return vertx.undeploy(id).transform(done -> Future.failedFuture(cause));
    }
  }

  @Override
  Future<?> begin(LeaderTerm term) {
    Deployment deployment = new Deployment(term);
    current = deployment;
    Supplier<Deployable> instances = deployment::newInstance;
    return vertx.deployVerticle(instances, options).map(id -> deployment.id = id);
  }

  @Override
  Future<?> finishRequests() {
    return owner.drain(current.id, name);
  }

  @Override
  Future<?> end(LeaderTerm term) {
    return current.undeploy();
  }

  @Override
  public boolean isActive() {
    return leads(true);
  }

  @Override
  public Future<Void> close() {
    return withdraw();
  }
}
