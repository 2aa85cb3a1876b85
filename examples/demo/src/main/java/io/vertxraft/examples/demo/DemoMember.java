package io.vertxraft.examples.demo;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * A member that can be killed, partitioned and restarted from its data. Each incarnation has its
 * own storage, transport, state machine and verticle. Confined to the demo's context.
 */
final class DemoMember {
  /** The lifecycle state. */
  enum State {
    DOWN,
    STARTING,
    UP,
    STOPPING
  }

  /**
   * Factories for the components of an incarnation.
   *
   * @param storage opens the member's data
   * @param transport creates its transport
   * @param stateMachine creates its empty state machine
   */
  record Parts(
      Supplier<RaftStorage> storage,
      Supplier<Transport> transport,
      Supplier<DemoStateMachine> stateMachine) {}

  private final Vertx vertx;
  private final Context context;
  private final RaftOptions options;
  private final Parts parts;
  private State state = State.DOWN;
  private SlowDisk storage;
  private CuttableTransport transport;
  private DemoStateMachine stateMachine;
  private String deploymentId;
  private RaftNode node;

  DemoMember(Vertx vertx, Context context, RaftOptions options, Parts parts) {
    this.vertx = vertx;
    this.context = context;
    this.options = options;
    this.parts = parts;
  }

  /** The member's id. */
  String id() {
    return options.getNodeId();
  }

  /** Returns whether the member is a witness, whose {@link #stateMachine()} stays empty. */
  boolean isWitness() {
    return id().equals(DemoCluster.WITNESS);
  }

  State state() {
    return state;
  }

  /** Returns whether the member is running and not partitioned. */
  boolean isConnected() {
    return state == State.UP && !transport.isCut();
  }

  /** Returns whether the member is running and partitioned. */
  boolean isCut() {
    return state == State.UP && transport.isCut();
  }

  /** The running node; null unless the member is up. */
  RaftNode node() {
    return node;
  }

  /** Returns the current state machine; null unless the member is starting or up. */
  DemoStateMachine stateMachine() {
    return stateMachine;
  }

  /** Starts a new incarnation from the existing data. The member must be down. */
  Future<RaftNode> start() {
    if (state != State.DOWN) {
      return Future.failedFuture(
          String.format(Locale.ROOT, "%s is %s and cannot be started", id(), state));
    }
    state = State.STARTING;
    storage = new SlowDisk(vertx, parts.storage().get());
    transport = new CuttableTransport(parts.transport().get());
    stateMachine = parts.stateMachine().get();
    RaftVerticle verticle =
        new RaftVerticle(
            options, isWitness() ? StateMachine.witness() : stateMachine, storage, transport);
    Future<RaftNode> deployed =
        vertx
            .deployVerticle(verticle)
            .map(
                id -> {
                  deploymentId = id;
                  node = verticle.node();
                  state = State.UP;
                  return node;
                });
    return deployed.recover(cause -> release().transform(done -> Future.failedFuture(cause)));
  }

  /**
   * Simulates a crash: the member immediately stops sending and receiving, and pending disk writes
   * are not awaited.
   */
  Future<Void> kill() {
    if (state != State.UP) {
      return Future.failedFuture(
          String.format(Locale.ROOT, "%s is %s and cannot be killed", id(), state));
    }
    storage.kill();
    transport.cut();
    return close(transport.close());
  }

  /** Stops the member gracefully, if it is up. */
  Future<Void> stop() {
    return state == State.UP ? close(Future.succeededFuture()) : Future.succeededFuture();
  }

  private Future<Void> close(Future<Void> before) {
    state = State.STOPPING;
    String deployed = deploymentId;
    node = null;
    return before.transform(done -> vertx.undeploy(deployed)).transform(done -> release());
  }

  private Future<Void> release() {
    stateMachine.close();
    Future<Void> released =
        Hops.to(context, transport.close()).transform(done -> Hops.to(context, storage.close()));
    return released.transform(
        done -> {
          state = State.DOWN;
          return Future.succeededFuture();
        });
  }

  /** Partitions the member from the others. It must be up. */
  void cut() {
    transport.cut();
  }

  /** Drops the member's messages to one peer. It must be up. */
  void cutTo(String peer) {
    transport.cutTo(peer);
  }

  /** Delays each disk write. The member must be up. */
  void slowDisk(long delayMs) {
    storage.delay(delayMs);
  }

  /** Returns whether a link is cut or the disk is slow. */
  boolean isImpaired() {
    return state == State.UP && (transport.isImpaired() || storage.isSlow());
  }

  /**
   * Heals the member's links and disk.
   *
   * @return the number of messages that this incarnation dropped
   */
  long heal() {
    transport.heal();
    storage.delay(0);
    return transport.dropped();
  }
}
