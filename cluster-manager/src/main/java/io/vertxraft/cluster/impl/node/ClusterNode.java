package io.vertxraft.cluster.impl.node;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertxraft.cluster.impl.bus.AddressCache;
import io.vertxraft.cluster.impl.bus.BusDrain;
import io.vertxraft.cluster.impl.bus.OwnRegistrations;
import io.vertxraft.cluster.impl.config.EventBusHost;
import io.vertxraft.cluster.impl.config.EventBusPort;
import io.vertxraft.cluster.impl.data.GroupCalls;
import io.vertxraft.cluster.impl.data.RaftAsyncMap;
import io.vertxraft.cluster.impl.data.RaftCounter;
import io.vertxraft.cluster.impl.data.RaftSyncMap;
import io.vertxraft.cluster.impl.data.ValueCodec;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.api.CoordinationImpl;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.host.Callers;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.coordination.impl.host.LockCall;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One node of a Vert.x cluster, from joining to leaving. Thread-safe: it passes each call to the
 * host's event loop, and the outcome back to a context of the application's Vert.x.
 */
public final class ClusterNode {
  private static final System.Logger LOG = Logs.of(ClusterNode.class);

  /** Lets the client's own timeout come first, because its message names the voters. */
  private static final long JOIN_GRACE_MS = 1_000;

  private final Vertx vertx;
  private final CoordinationHost host;
  private final Context eventLoop;
  private final GroupCalls calls;
  private final ValueCodec codec;
  private final ListenerThread listenerThread = new ListenerThread();
  private final Membership membership;
  private final OwnRegistrations own;
  private final AddressCache addresses;
  private final AtomicBoolean leaving = new AtomicBoolean();
  private final Promise<Void> left = Promise.promise();
  private volatile boolean joined;
  private volatile NodeInfo info;
  private volatile String eventBusHost;

  /** Creates a node that owns the host, which must not have been started. */
  public ClusterNode(Vertx vertx, CoordinationHost host, Supplier<RegistrationListener> listener) {
    try {
      this.codec = new ValueCodec(host.options().getSerializableClasses());
    } catch (IllegalArgumentException e) {
      host.close();
      throw e;
    }
    this.vertx = vertx;
    this.host = host;
    this.eventLoop = Contexts.newEventLoop(vertx);
    this.calls = new GroupCalls(vertx, host);
    this.membership = new Membership(host.client(), host.scheduler(), listenerThread);
    this.own = new OwnRegistrations(host.client(), host.scheduler(), this::ownChanged);
    this.addresses = new AddressCache(host.client(), host.scheduler(), own::at, listener);
  }

  private void ownChanged(String address) {
    addresses.changed(address);
  }

  /** Starts the voter and the session. After a failure, the caller must {@link #leave}. */
  public void join(Completable<Void> promise) {
    Context context = eventLoopOfCaller();
    // Starts a thread of the application's Vert.x. The host's daemon threads would let the JVM
    // exit.
    context.runOnContext(ignored -> {});
    BusDrain drain =
        new BusDrain(vertx, host, own, addresses, () -> membership.newest().ids().size() > 1);
    drain.start();
    CoordinationImpl.attach(vertx, host, drain::drainVerticle);
    host.run(this::connect)
        .onComplete(
            (result, cause) -> {
              joined = cause == null;
              complete(context, promise, null, cause);
            });
  }

  private Future<Void> connect(CoordinationClient client) {
    client.addListener(calls);
    client.addListener(own);
    client.addListener(membership);
    client.addListener(addresses);
    return withinJoinTimeout(
        checkEventBus()
            .compose(allowed -> host.start())
            .compose(ready -> membership.loaded())
            .compose(loaded -> HaInfo.removeLeftovers(host, membership.all()))
            .compose(
                done -> host.adopt(host.vertx().executeBlocking(this::findEventBusHost, false))));
  }

  private Void findEventBusHost() {
    eventBusHost = defaultEventBusHost();
    return null;
  }

  private String defaultEventBusHost() {
    return host.isDevelopment() ? EventBusHost.loopback() : EventBusHost.of(host.options());
  }

  /** Runs before the voter opens its storage. */
  private Future<Void> checkEventBus() {
    if (host.options().getTransport().isUnprotected()) {
      return Future.succeededFuture();
    }
    return host.adopt(
        host.vertx()
            .executeBlocking(
                () -> {
                  EventBusPort.check(vertx, this::defaultEventBusHost);
                  return null;
                },
                false));
  }

  private Future<Void> withinJoinTimeout(Future<Void> step) {
    Promise<Void> done = Promise.promise();
    long timeoutMs = host.options().getJoinTimeoutMs();
    String why =
        format("no answer within %d ms: check that a quorum of the voters is running", timeoutMs);
    RaftScheduler.Timer timer =
        host.client()
            .after(
                timeoutMs + JOIN_GRACE_MS,
                () -> done.tryFail(new CoordinationException(Reason.UNAVAILABLE, why)));
    step.onComplete(done::tryComplete, done::tryFail);
    left.future().onComplete(closed -> done.tryFail(calls.refusal()));
    return done.future().andThen(any -> timer.cancel());
  }

  /**
   * Waits for the node listener, then closes the session, the voter and the threads. Never fails.
   */
  public void leave(Completable<Void> promise) {
    if (left.future().isComplete()) {
      // The application's Vert.x may be closed, and would not run a handler.
      promise.succeed();
      return;
    }
    Context context = eventLoopOfCaller();
    if (leaving.compareAndSet(false, true)) {
      Future<Void> idle = listenerThread.stop();
      host.run(client -> awaitListener(idle)).onComplete(done -> close());
      // The host closes itself if its voter cannot start.
      host.closed()
          .onComplete(
              done -> {
                calls.close();
                left.complete();
              });
    }
    left.future().onComplete(done -> complete(context, promise, null, null));
  }

  /** An interrupted failover leaves its HA info behind, and another node would repeat it. */
  private Future<Void> awaitListener(Future<Void> idle) {
    Promise<Void> done = Promise.promise();
    long timeoutMs = host.options().getLeaveTimeoutMs();
    Runnable timeOut =
        () -> {
          LOG.log(
              System.Logger.Level.WARNING,
              format(
                  "the node listener has not returned within leaveTimeoutMs = %d; leaving anyway",
                  timeoutMs));
          done.tryComplete();
        };
    RaftScheduler.Timer timer = host.client().after(timeoutMs, timeOut);
    host.adopt(idle).onComplete(any -> done.tryComplete());
    return done.future().andThen(any -> timer.cancel());
  }

  private void close() {
    calls.close();
    membership.close();
    own.close(calls.refusal());
    addresses.close(calls.refusal());
    host.close();
  }

  /** Returns why calls are refused, or null until the node has left. */
  public RuntimeException refusal() {
    return calls.refusal();
  }

  public boolean isActive() {
    return joined && !leaving.get() && !host.closed().isComplete();
  }

  public String id() {
    return host.nodeId();
  }

  public String eventBusHost() {
    return eventBusHost;
  }

  public List<String> nodes() {
    NodeList asOfEvent = listenerThread.listOfCurrentEvent();
    return new ArrayList<>((asOfEvent == null ? membership.newest() : asOfEvent).ids());
  }

  public void nodeListener(NodeListener listener) {
    if (!leaving.get()) {
      host.scheduler().execute(() -> membership.listener(listener));
    }
  }

  public NodeInfo info() {
    return info;
  }

  public void setInfo(NodeInfo newInfo, Completable<Void> promise) {
    info = newInfo;
    Buffer encoded = Buffer.buffer();
    newInfo.writeToBuffer(encoded);
    run(promise, client -> withinJoinTimeout(own.setInfo(Bytes.of(encoded))));
  }

  public void infoOf(String nodeId, Completable<NodeInfo> promise) {
    run(promise, client -> membership.infoOf(nodeId));
  }

  public void register(String address, RegistrationInfo registration, Completable<Void> promise) {
    Context caller = Vertx.currentContext();
    String deployment = caller == null ? null : caller.deploymentID();
    calls
        .call(address.length(), client -> own.add(address, registration, deployment))
        .onComplete(promise);
  }

  public void unregister(String address, RegistrationInfo registration, Completable<Void> promise) {
    if (calls.refusal() == null) {
      boolean isUndeploying = Callers.isClosing();
      run(promise, client -> own.remove(address, registration, isUndeploying));
    } else {
      promise.succeed();
    }
  }

  public void lookUp(String address, Completable<List<RegistrationInfo>> promise) {
    Context context = eventLoopOfCaller();
    AddressCache.Lookup lookup =
        (list, cause, delivered) ->
            complete(
                context,
                (result, failure) -> {
                  try {
                    promise.complete(result, failure);
                  } finally {
                    host.scheduler().execute(delivered);
                  }
                },
                list,
                cause);
    host.scheduler().execute(() -> addresses.lookUp(address, lookup));
  }

  public <K, V> AsyncMap<K, V> asyncMap(String name) {
    return new RaftAsyncMap<>(calls, codec, name);
  }

  public <K, V> Map<K, V> syncMap(String name) {
    BiPredicate<Object, Long> visible =
        name.equals(HaInfo.MAP)
            ? (key, version) -> HaInfo.isVisible(listenerThread.listOfCurrentEvent(), key, version)
            : (key, version) -> true;
    return new RaftSyncMap<>(calls, codec, name, visible);
  }

  public Counter counter(String name) {
    return new RaftCounter(calls, name);
  }

  public void lock(String name, long timeoutMs, Completable<Lock> promise) {
    LockCall.acquire(host, vertx.getOrCreateContext(), name, timeoutMs, 0, null)
        .<Lock>map(grant -> () -> release(grant))
        .onComplete(promise);
  }

  private void release(Grant grant) {
    if (calls.refusal() == null) {
      host.runWithNextCall(client -> grant.release());
    }
  }

  private <T> void run(Completable<T> promise, Function<CoordinationClient, Future<T>> action) {
    Context context = eventLoopOfCaller();
    host.run(action).onComplete((result, cause) -> complete(context, promise, result, cause));
  }

  /**
   * Vert.x opens connections and releases queued messages on the thread that completes a call, so
   * that must not be a worker's context, which its caller may be blocking.
   */
  private Context eventLoopOfCaller() {
    Context context = vertx.getOrCreateContext();
    return context.isEventLoopContext() ? context : eventLoop;
  }

  private static <T> void complete(
      Context context, Completable<T> promise, T result, Throwable cause) {
    try {
      context.runOnContext(ignored -> promise.complete(result, cause));
    } catch (RejectedExecutionException closed) {
      promise.complete(result, cause);
    }
  }
}
