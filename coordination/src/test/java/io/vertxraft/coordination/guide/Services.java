package io.vertxraft.coordination.guide;

import io.vertx.core.Vertx;
import io.vertxraft.Codec;
import io.vertxraft.GracefulStop;
import io.vertxraft.coordination.ConnectionState;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationMap;
import io.vertxraft.coordination.PutOptions;

class Services {
  static void announce(Vertx vertx, Coordination coordination, String id, String address) {
    CoordinationMap<String, String> services =
        coordination.map("services", Codec.string(), Codec.string());
    GracefulStop stop = GracefulStop.install(vertx).onWithdraw(() -> services.remove(id));
    coordination.addStateListener(
        state -> {
          if (state == ConnectionState.CONNECTED && !stop.isStopping()) {
            services.put(id, address, new PutOptions().setEphemeral(true));
          }
        });
  }
}
