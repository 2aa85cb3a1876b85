package io.vertxraft.scenarios.vertx;

import static io.vertxraft.scenarios.vertx.GroupOfThree.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.core.Single;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.Bootstrap;
import io.vertxraft.Codec;
import io.vertxraft.Command;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.Consistency;
import io.vertxraft.LeaderTask;
import io.vertxraft.Member;
import io.vertxraft.MemberAdmin;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftService;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedCommands;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.rx.RxTypedCommands;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Futures, their timeouts and stream handlers run on the context of their caller. */
class CallerContextTest {
  private static final Buffer JOB = Buffer.buffer("job");

  /** Close their object, or complete only when it is closed. */
  private static final Set<String> CLOSING = Set.of("close", "end", "ended", "unregister");

  /** Implemented by Vert.x itself. */
  private static final Set<String> INHERITED = Set.of("pipeTo", "collect");

  enum Caller {
    EVENT_LOOP,
    REQUEST,
    REQUEST_ON_THE_NODES_CONTEXT,
    EXECUTE_BLOCKING,
    WORKER,
    REQUEST_ON_A_WORKER,
    VIRTUAL_THREAD,
    REQUEST_ON_A_VIRTUAL_THREAD
  }

  private static final class Echo implements StateMachine {
    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(batch.stream().map(Command::payload).toList());
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return Future.succeededFuture(query);
    }
  }

  private final VertxInternal vertx = (VertxInternal) PausingClock.install(Vertx.vertx());
  private final ContextInternal nodeContext = vertx.createEventLoopContext();
  private final Map<Object, Class<?>> api = new LinkedHashMap<>();
  private final List<String> misplaced = new CopyOnWriteArrayList<>();
  private final List<Future<?>> results = new ArrayList<>();
  private final List<Future<?>> streams = new ArrayList<>();
  private Caller kind;
  private Context caller;
  private RaftNode node;

  @AfterEach
  void close() throws Exception {
    get(vertx.close());
  }

  private void start(Caller newKind, RaftOptions options) throws Exception {
    kind = newKind;
    assumeTrue(!kind.name().endsWith("VIRTUAL_THREAD") || Runtime.version().feature() >= 21);
    options.setBootstrap(Bootstrap.AUTO).setNodeId("n1").addMember(new Member("n1", "local", 1));
    caller = nodeContext;
    node =
        onCaller(
            () ->
                RaftNode.create(
                    vertx,
                    options,
                    new Echo(),
                    new MemoryStorage(),
                    new LocalNetwork().transport()));
    get(node.start());
    get(node.whenReady());
    caller =
        switch (kind) {
          case EVENT_LOOP, EXECUTE_BLOCKING -> vertx.createEventLoopContext();
          case REQUEST -> vertx.createEventLoopContext().duplicate();
          case REQUEST_ON_THE_NODES_CONTEXT -> nodeContext.duplicate();
          case WORKER -> vertx.createWorkerContext();
          case REQUEST_ON_A_WORKER -> vertx.createWorkerContext().duplicate();
          case VIRTUAL_THREAD -> vertx.createVirtualThreadContext();
          case REQUEST_ON_A_VIRTUAL_THREAD -> vertx.createVirtualThreadContext().duplicate();
        };
  }

  private <T> T onCaller(Callable<T> action) throws Exception {
    Promise<T> result = Promise.promise();
    Callable<Boolean> task = () -> result.tryComplete(action.call());
    if (kind == Caller.EXECUTE_BLOCKING) {
      caller.executeBlocking(task).onFailure(result::fail);
    } else {
      caller.runOnContext(
          v -> {
            try {
              task.call();
            } catch (Exception e) {
              result.fail(e);
            }
          });
    }
    return get(result.future());
  }

  /** Creates every kind of object, on other contexts than the caller's. */
  private void createApi() throws Exception {
    api.put(get(RaftService.register(vertx, node)), RaftService.class);
    RaftClient client = RaftClient.overEventBus(vertx);
    RaftSession session = get(node.session());
    api.put(node, RaftNode.class);
    api.put(node.whileLeader(term -> context -> Future.succeededFuture()), LeaderTask.class);
    api.put(node.admin("n1"), MemberAdmin.class);
    api.put(client, RaftClient.class);
    api.put(session, RaftSession.class);
    api.put(get(client.session(new SessionOptions())), RaftSession.class);
    api.put(io.vertxraft.rxjava3.RaftNode.newInstance(node), io.vertxraft.rxjava3.RaftNode.class);
    api.put(
        io.vertxraft.rxjava3.RaftClient.newInstance(client), io.vertxraft.rxjava3.RaftClient.class);
    api.put(
        io.vertxraft.rxjava3.RaftSession.newInstance(session),
        io.vertxraft.rxjava3.RaftSession.class);
    for (RaftCommands commands : List.of(node, client, session)) {
      TypedCommands<String, String> typed = commands.typed(Codec.string(), Codec.string());
      api.put(typed, TypedCommands.class);
      api.put(commands.commandStream().handler(reply -> {}), CommandStream.class);
      api.put(typed.commandStream().handler(reply -> {}), io.vertxraft.TypedCommandStream.class);
      api.put(RxTypedCommands.of(typed), RxTypedCommands.class);
    }
    get(node.apply(JOB));
  }

  @ParameterizedTest
  @EnumSource
  void everyMethodAnswersOnTheCallersContextBeforeAndAfterClosing(Caller from) throws Exception {
    start(from, new RaftOptions());
    createApi();

    assertThat(call(name -> !CLOSING.contains(name))).isGreaterThan(100);
    call(CLOSING::contains);
    call(name -> true);
    get(Future.all(streams));

    assertThat(misplaced).isEmpty();
  }

  @Test
  void everyAsynchronousTypeOfTheApiIsCovered() throws Exception {
    start(Caller.EVENT_LOOP, new RaftOptions());
    createApi();
    Set<Class<?>> reachable = new HashSet<>();
    List.of(RaftNode.class, RaftClient.class, RaftService.class)
        .forEach(type -> reach(type, reachable));

    assertThat(reachable)
        .filteredOn(
            type ->
                Arrays.stream(type.getMethods())
                    .filter(m -> !INHERITED.contains(m.getName()))
                    .anyMatch(m -> m.getReturnType() == Future.class))
        .contains(RaftSession.class)
        .allMatch(type -> api.values().stream().anyMatch(type::isAssignableFrom));
  }

  private static void reach(Type type, Set<Class<?>> found) {
    if (type instanceof ParameterizedType generic) {
      reach(generic.getRawType(), found);
      Arrays.stream(generic.getActualTypeArguments()).forEach(argument -> reach(argument, found));
    } else if (type instanceof Class<?> own
        && own.getPackageName().equals("io.vertxraft")
        && found.add(own)) {
      Arrays.stream(own.getMethods())
          .forEach(method -> reach(method.getGenericReturnType(), found));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"REQUEST", "WORKER"})
  void immediateRejectionsAreBoundToTheCallersContext(Caller from) throws Exception {
    start(from, new RaftOptions().setProposalsInFlightMax(1).setReadsInFlightMax(1));
    SessionOptions one = new SessionOptions().setInFlightMax(1);
    RaftSession session = get(node.session(one));
    get(RaftService.register(vertx, node));
    RaftClient client =
        RaftClient.overEventBus(
            vertx, one, RaftOptions.DEFAULT_CLUSTER_ID, RaftOptions.DEFAULT_GROUP_ID);
    CommandStream stream =
        node.commandStream(new CommandStreamOptions().setCommandsMax(1)).handler(reply -> {});
    TypedCommands<String, String> typed = node.typed(Codec.string(), Codec.string());
    Buffer oversized = Buffer.buffer(new byte[64 << 20]);

    onCaller(
        () -> {
          for (int i = 0; i < 20; i++) {
            watch("apply", node.apply(JOB));
            watch("read", node.read(Consistency.LINEARIZABLE, JOB));
            watch("session", session.apply(JOB));
            watch("client", client.apply(JOB));
            watch("write", stream.write(JOB));
          }
          watch("oversized", node.apply(oversized));
          watch("unencodable", typed.apply(null));
          watch("malformed", node.serve(ClientRequest.read("nonsense", 0, JOB)));
          watch("other group", node.serve(ClientRequest.resolve(1, 1, 0).ofGroup(1)));
          watch("feed", node.serve(ClientRequest.feed(1, 10, JOB)));
          watch("register", RaftService.register(vertx, node));
          return null;
        });
    get(Future.all(results));

    assertThat(misplaced).isEmpty();
  }

  @Test
  void aHandlerOnAVirtualThreadMayAwaitALaterResult() throws Exception {
    start(Caller.VIRTUAL_THREAD, new RaftOptions());
    Promise<Void> busy = Promise.promise();
    // Holds the node back, so that both commands complete in one batch.
    nodeContext.runOnContext(v -> busy.future().toCompletionStage().toCompletableFuture().join());

    Future<Buffer> both =
        onCaller(
            () -> {
              Future<Buffer> first = node.apply(JOB);
              Future<Buffer> second = node.apply(JOB);
              Future<Buffer> awaited = first.map(reply -> second.await());
              busy.complete();
              return awaited;
            });

    assertThat(get(both)).isEqualTo(JOB);
  }

  /** Calls the chosen asynchronous methods of all objects, and waits for their futures. */
  private int call(Predicate<String> chosen) throws Exception {
    results.clear();
    for (Map.Entry<Object, Class<?>> each : api.entrySet()) {
      for (Method method : each.getValue().getMethods()) {
        String name = ApiCalls.plain(method);
        if (isAsynchronous(method) && chosen.test(name) && !INHERITED.contains(name)) {
          onCaller(() -> watch(method.toString(), ApiCalls.invoke(each.getKey(), method)));
        }
      }
    }
    get(Future.all(results));
    return results.size();
  }

  private static boolean isAsynchronous(Method method) {
    Class<?> result = method.getReturnType();
    // A stream's own methods return the stream.
    boolean opensStream =
        ReadStream.class.isAssignableFrom(result)
            && !ReadStream.class.isAssignableFrom(method.getDeclaringClass());
    return !Modifier.isStatic(method.getModifiers())
        && !method.isBridge()
        && (opensStream
            || Set.of(Future.class, Single.class, Maybe.class, Completable.class).contains(result));
  }

  private Object watch(String what, Object result) {
    if (result instanceof Future<?> future) {
      Runnable completed = expect(what, results);
      future.onComplete(done -> completed.run());
      Runnable timedOut = expect("timeout of " + what, results);
      future
          .transform(done -> Promise.promise().future())
          .timeout(1, TimeUnit.MILLISECONDS)
          .onComplete(done -> timedOut.run());
    } else if (result instanceof ReadStream<?> stream) {
      Runnable called = expect(what, streams);
      stream.exceptionHandler(cause -> called.run());
      stream.endHandler(ended -> called.run());
      stream.handler(item -> called.run());
      if (stream instanceof CommandStream commands) {
        commands.drainHandler(room -> called.run()).write(JOB);
      } else if (stream instanceof io.vertxraft.TypedCommandStream<?, ?> commands) {
        commands.end();
      }
    } else {
      Runnable completed = expect(what, results);
      Completable rx =
          result instanceof Single<?> single
              ? single.ignoreElement()
              : result instanceof Maybe<?> maybe ? maybe.ignoreElement() : (Completable) result;
      rx.onErrorComplete().doOnComplete(completed::run).subscribe();
    }
    return result;
  }

  /** Returns a handler that must run on the caller's context. */
  private Runnable expect(String what, List<Future<?>> awaited) {
    Promise<Void> ran = Promise.promise();
    awaited.add(ran.future());
    return () -> {
      if (Vertx.currentContext() != caller) {
        misplaced.add(what + " ran on " + Thread.currentThread().getName());
      }
      ran.tryComplete();
    };
  }
}
