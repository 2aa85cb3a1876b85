package io.vertxraft.cluster.suite;

import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.context.storage.ContextLocal;
import io.vertx.tests.eventbus.WrappedClusterManager;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Adapts to two assumptions that the tracing tests of vertx-core make about their fake manager. */
final class TracingCluster {
  /** More than the libraries on the class path have registered. */
  private static final int CONTEXT_LOCALS = 16;

  private final CoordinationOptions options = SharedVoters.newCluster();
  private final List<Future<Void>> registrations = new CopyOnWriteArrayList<>();

  /** The tests send before a consumer's registration has completed, so lookups must wait for it. */
  ClusterManager newManager() {
    return new WrappedClusterManager(new RaftClusterManager(options)) {
      @Override
      public void addRegistration(
          String address, RegistrationInfo info, Completable<Void> promise) {
        registrations.add(
            Future.<Void>future(done -> super.addRegistration(address, info, done))
                .onComplete(promise));
      }

      @Override
      public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
        Context caller = Vertx.currentContext();
        Future.join(List.copyOf(registrations))
            .onComplete(
                done -> {
                  if (caller == null) {
                    super.getRegistrations(address, promise);
                  } else {
                    caller.runOnContext(ignored -> super.getRegistrations(address, promise));
                  }
                });
      }
    };
  }

  /** The tests clear the JVM's registry of context locals, in which vertx-grpc has a slot. */
  static void restoreContextLocals() {
    for (int i = 0; i < CONTEXT_LOCALS; i++) {
      ContextLocal.registerLocal(Object.class);
    }
  }
}
