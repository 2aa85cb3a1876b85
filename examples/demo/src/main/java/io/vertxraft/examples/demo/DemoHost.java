package io.vertxraft.examples.demo;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One run of a node with many groups, from its start to its end. Confined to the demo's context.
 */
final class DemoHost {
  private final Context context;
  private final RaftStorage storage;
  private final Transport transport;
  private final Map<String, DemoStateMachine> states = new ConcurrentHashMap<>();
  private final RaftHost host;

  /** Creates a host that is not started, and whose state machines record the writes of a run. */
  DemoHost(
      Vertx vertx, RaftHostOptions options, RaftStorage storage, Transport transport, long runId) {
    this.context = vertx.getOrCreateContext();
    this.storage = storage;
    this.transport = transport;
    this.host =
        RaftHost.create(
            vertx,
            options,
            storage,
            transport,
            group -> states.compute(group, (id, earlier) -> new DemoStateMachine(runId)));
  }

  RaftHost api() {
    return host;
  }

  /** Returns the state machine of a running replica, or null. */
  DemoStateMachine stateOf(String group) {
    return host.replica(group) == null ? null : states.get(group);
  }

  /** Ends the node. It disconnects first, so that it transfers no leadership, as in a crash. */
  Future<Void> kill() {
    return Hops.to(context, transport.close())
        .transform(done -> host.close())
        .transform(done -> Hops.to(context, storage.close()))
        .onComplete(done -> states.values().forEach(DemoStateMachine::close));
  }
}
