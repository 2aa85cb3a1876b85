package io.vertxraft.runtime.node;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertxraft.RaftHostClient;
import io.vertxraft.SessionOptions;
import io.vertxraft.impl.client.HostClient;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.spi.HostChannel;

/** Creates host clients on Vert.x. */
public final class HostClients {
  private HostClients() {}

  /** See {@link RaftHostClient#create}. */
  public static RaftHostClient create(Vertx vertx, SessionOptions options, HostChannel channel) {
    Context context = RaftNodes.eventLoop(vertx);
    HostClient client = new HostClient(new VertxScheduler(vertx, context), options, channel);
    CloseHook.addClient(
        RaftNodes.owner(vertx, context), client::close, client::abandon, client.ended());
    return client;
  }
}
