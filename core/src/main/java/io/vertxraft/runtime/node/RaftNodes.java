package io.vertxraft.runtime.node;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.Command;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftService;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.StateUpdate;
import io.vertxraft.TypedCommandStream;
import io.vertxraft.TypedCommands;
import io.vertxraft.WatchUpdate;
import io.vertxraft.consensus.Probe;
import io.vertxraft.impl.client.EventBusChannel;
import io.vertxraft.impl.client.EventBusService;
import io.vertxraft.impl.client.NetworkClient;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.impl.context.StopSequence.Phase;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.runtime.command.CommandStreamImpl;
import io.vertxraft.runtime.command.TypedCommandStreamImpl;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.runtime.context.VertxStateMachineContext;
import io.vertxraft.runtime.feed.ChangeFeed;
import io.vertxraft.runtime.feed.RemoteFeeds;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.function.BiConsumer;

/** Creates nodes, clients and streams. This is the API's only dependency on the runtime. */
public final class RaftNodes {
  private RaftNodes() {}

  /**
   * Creates a client on the current event-loop context, or on a new one. The client is closed with
   * the calling verticle or with Vert.x.
   */
  public static RaftClient client(Vertx vertx, SessionOptions options, ClientChannel channel) {
    Context context = eventLoop(vertx);
    NetworkClient client = new NetworkClient(new VertxScheduler(vertx, context), options, channel);
    CloseHook.addClient(owner(vertx, context), client::close, client::abandon, client.ended());
    return client;
  }

  /**
   * Returns the caller's context if it is an event loop, otherwise a new one. Workers and virtual
   * threads may block on a reply, which would deadlock if the reply needed the same thread.
   */
  public static Context eventLoop(Vertx vertx) {
    Context caller = Contexts.longLived(vertx);
    return caller.isEventLoopContext() ? caller : Contexts.newEventLoop(vertx);
  }

  /** Returns the context whose closing closes the new object: the calling verticle's, if any. */
  public static Context owner(Vertx vertx, Context context) {
    Context caller = Vertx.currentContext();
    return caller != null && caller.owner() == vertx ? caller : context;
  }

  /** See {@link CommandStream#over}. */
  public static CommandStream stream(RaftCommands commands, CommandStreamOptions options) {
    return CommandStreamImpl.over(commands, options);
  }

  /** See {@link TypedCommandStream#over}. */
  public static <C, R> TypedCommandStream<C, R> stream(
      TypedCommands<C, R> commands, CommandStreamOptions options) {
    return TypedCommandStreamImpl.over(commands, options);
  }

  /** See {@link RaftClient#committed}. */
  public static ReadStream<Command> committed(RaftClient client, long fromIndex) {
    RemoteFeeds feeds = RemoteFeeds.of(client);
    return ChangeFeed.committed(feeds, feeds.callerContext(), fromIndex);
  }

  /** See {@link RaftClient#follow}. */
  public static ReadStream<StateUpdate> follow(RaftClient client, Buffer query) {
    RemoteFeeds feeds = RemoteFeeds.of(client);
    return ChangeFeed.follow(feeds, feeds.callerContext(), query);
  }

  /** See {@link RaftClient#watch(Buffer)}. */
  public static ReadStream<WatchUpdate> watch(RaftClient client, Buffer query) {
    RemoteFeeds feeds = RemoteFeeds.of(client);
    return ChangeFeed.watch(feeds, feeds.callerContext(), query);
  }

  /** See {@link RaftClient#watch(Buffer, long)}. */
  public static ReadStream<WatchUpdate> watch(RaftClient client, Buffer query, long fromIndex) {
    RemoteFeeds feeds = RemoteFeeds.of(client);
    return ChangeFeed.watch(feeds, feeds.callerContext(), query, fromIndex);
  }

  /** Creates a channel to a group whose members are registered on the event bus. */
  public static ClientChannel eventBus(Vertx vertx, String clusterId, String groupId) {
    return new EventBusChannel(vertx, clusterId, groupId);
  }

  /** Registers a member on an event bus. */
  public static Future<RaftService> register(
      Vertx vertx, RaftNode node, String clusterId, String groupId) {
    return EventBusService.register(vertx, node, clusterId, groupId);
  }

  /**
   * Creates a node on the current event-loop context, or on a new one. The node is closed with the
   * calling verticle or with Vert.x.
   */
  public static RaftNode create(
      Vertx vertx,
      RaftOptions options,
      StateMachine stateMachine,
      RaftStorage storage,
      Transport transport) {
    Context context = eventLoop(vertx);
    NodeRuntime node =
        new NodeRuntime(
            options,
            stateMachine,
            new VertxStateMachineContext(vertx, options.getStateMachineThreading()),
            storage,
            transport,
            new VertxScheduler(vertx, context, String.valueOf(options.getNodeId())),
            Probe.NONE);
    CloseHook.add(owner(vertx, context), node::close, node.closed());
    StopSequence stop = StopSequence.of(vertx);
    stop.keep(owner(vertx, context), node.closed());
    stop.add(Phase.WITHDRAW, limitMs -> announceStop(node::advertise), node.closed());
    // The member stays eligible, because its group may need it until it closes.
    stop.add(Phase.TRANSFER, limitMs -> EarlyTransfer.attempt(node), node.closed());

    return node;
  }

  /** Publishes that a node or host is about to stop, which fails its readiness check. */
  public static Future<Void> announceStop(BiConsumer<String, String> advertise) {
    OwnAttributes.announceStop(advertise);
    return Future.succeededFuture();
  }
}
