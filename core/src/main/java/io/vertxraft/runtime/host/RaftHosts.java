package io.vertxraft.runtime.host;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.impl.context.StopSequence.Phase;
import io.vertxraft.runtime.host.link.VertxHostContexts;
import io.vertxraft.runtime.node.RaftNodes;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.function.Function;

/** Creates hosts. This is the host API's only dependency on the runtime. */
public final class RaftHosts {
  private RaftHosts() {}

  /** See {@link RaftHost#create}. */
  public static RaftHost create(
      Vertx vertx,
      RaftHostOptions options,
      RaftStorage storage,
      Transport transport,
      Function<String, ? extends StateMachine> stateMachines) {
    Context context = RaftNodes.eventLoop(vertx);
    RaftHostOptions valid = new RaftHostOptions(options).validate();
    VertxHostContexts contexts = new VertxHostContexts(vertx, context, valid.getEventLoops());
    HostRuntime host = new HostRuntime(valid, stateMachines, storage, transport, contexts);
    contexts.whenLeaving(host::close);
    CloseHook.add(RaftNodes.owner(vertx, context), host::close, host.closed());
    StopSequence stop = StopSequence.of(vertx);
    stop.keep(RaftNodes.owner(vertx, context), host.closed());
    stop.add(Phase.WITHDRAW, limitMs -> RaftNodes.announceStop(host::advertise), host.closed());
    stop.add(Phase.TRANSFER, limitMs -> host.transferLeaderships(), host.closed());

    return host;
  }
}
