package io.vertxraft.scenarios.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.CompletableSource;
import io.reactivex.rxjava3.core.SingleSource;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.Bootstrap;
import io.vertxraft.Codec;
import io.vertxraft.CommandStream;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftService;
import io.vertxraft.RaftSession;
import io.vertxraft.RaftVerticle;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedCommandStream;
import io.vertxraft.TypedCommands;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every call on a closed object completes, and reports that it is closed. */
class EndedApiTest {

  /** Status calls, which still succeed after the close. */
  private static final Set<String> SUCCEEDING =
      Set.of("close", "ended", "unregister", "status", "memberStatus", "history", "serve");

  /** Takes itself another stream or an item of any type. */
  private static final Set<String> INHERITED = Set.of("pipeTo", "collect");

  private final Vertx vertx = Vertx.vertx();
  private final Map<Class<?>, Object> api = new LinkedHashMap<>();
  private final List<String> wrong = new ArrayList<>();
  private final List<String> logged = new CopyOnWriteArrayList<>();
  private final Logger root = Logger.getLogger("");
  private final Handler loud =
      new Handler() {
        @Override
        public void publish(LogRecord entry) {
          if (entry.getLevel().intValue() >= Level.WARNING.intValue()) {
            logged.add(entry.getMessage() + " " + entry.getThrown());
          }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };
  private String deployment;
  private RaftNode node;
  private RaftClient client;

  private static <T> T get(Future<T> future) throws Exception {
    return future.await(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  private void start() throws Exception {
    root.addHandler(loud);
    RaftVerticle verticle =
        new RaftVerticle(
            new RaftOptions()
                .setBootstrap(Bootstrap.AUTO)
                .setNodeId("n1")
                .setMembers(List.of(new Member("n1", "local", 1))),
            StateMachine.of(command -> command.payload()),
            new MemoryStorage(),
            new LocalNetwork().transport());
    deployment = get(vertx.deployVerticle(verticle));
    node = verticle.node();
    get(node.whenReady());
    RaftService service = get(RaftService.register(vertx, node));
    client = RaftClient.overEventBus(vertx);
    assertThat(get(client.apply(Buffer.buffer("hello")))).hasToString("hello");
    RaftSession session = get(node.session());
    TypedCommands<String, String> typed = node.typed(Codec.string(), Codec.string());

    api.put(RaftNode.class, node);
    api.put(RaftService.class, service);
    api.put(RaftClient.class, client);
    api.put(RaftSession.class, session);
    api.put(CommandStream.class, node.commandStream());
    api.put(TypedCommands.class, typed);
    api.put(TypedCommandStream.class, typed.commandStream());
    api.put(io.vertxraft.rxjava3.RaftNode.class, io.vertxraft.rxjava3.RaftNode.newInstance(node));
    api.put(
        io.vertxraft.rxjava3.RaftClient.class, io.vertxraft.rxjava3.RaftClient.newInstance(client));
    api.put(
        io.vertxraft.rxjava3.RaftSession.class,
        io.vertxraft.rxjava3.RaftSession.newInstance(get(client.session(new SessionOptions()))));
    api.put(
        io.vertxraft.rxjava3.CommandStream.class,
        io.vertxraft.rxjava3.CommandStream.newInstance(client.commandStream()));
  }

  @AfterEach
  void close() throws Exception {
    root.removeHandler(loud);
    get(vertx.close());
  }

  @Test
  void afterTheNodeIsClosedEveryCallFailsAndReportsWhy() throws Exception {
    start();
    get(vertx.undeploy(deployment));
    get(client.close());

    callEverything();

    assertThat(wrong).isEmpty();
    assertThat(logged).isEmpty();
  }

  @Test
  void afterVertxIsClosedEveryCallFailsAndReportsWhy() throws Exception {
    start();
    get(vertx.close());

    callEverything();

    assertThat(wrong).isEmpty();
    assertThat(logged).isEmpty();
  }

  @Test
  void callsInFlightCompleteWhenVertxIsClosed() throws Exception {
    start();
    RaftSession session = get(client.session(new SessionOptions()));
    List<Future<?>> answers = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      answers.add(node.apply(Buffer.buffer("n" + i)));
      answers.add(client.apply(Buffer.buffer("c" + i)));
      answers.add(session.apply(Buffer.buffer("s" + i)));
      answers.add(client.read(Consistency.LINEARIZABLE, Buffer.buffer()));
    }
    // This call gets no reply, because its member closes first.
    RaftClient lost = RaftClient.overEventBus(vertx, new SessionOptions(), "no such", "group");
    answers.add(lost.apply(Buffer.buffer("lost")));

    get(vertx.close());

    for (Future<?> answer : answers) {
      answer.otherwiseEmpty().await(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }
    assertThat(answers.get(answers.size() - 1).cause()).hasMessageContaining("closed");
    // Vert.x logs this for messages in flight to a closing address; all calls have completed.
    assertThat(logged).allMatch(line -> line.startsWith("Discarding message"));
  }

  private void callEverything() throws Exception {
    int calls = 0;
    for (Map.Entry<Class<?>, Object> each : api.entrySet()) {
      for (Method method : each.getKey().getMethods()) {
        Class<?> result = method.getReturnType();
        boolean answers =
            result == Future.class
                || SingleSource.class.isAssignableFrom(result)
                || CompletableSource.class.isAssignableFrom(result);
        boolean feeds = ReadStream.class.isAssignableFrom(result) && isFeed(method.getName());
        if (!Modifier.isStatic(method.getModifiers())
            && !method.isBridge()
            && !INHERITED.contains(ApiCalls.plain(method))
            && (answers || feeds)) {
          call(each.getValue(), method);
          calls++;
        }
      }
    }
    assertThat(calls).isGreaterThan(100);
  }

  private static boolean isFeed(String name) {
    return Set.of("committed", "follow", "watch", "events").contains(name);
  }

  private void call(Object target, Method method) throws Exception {
    String what =
        target.getClass().getSimpleName()
            + "."
            + method.getName()
            + Arrays.toString(method.getParameterTypes());
    try {
      Object result = ApiCalls.invoke(target, method);
      Throwable cause = ending(result);
      boolean mayEndWell =
          SUCCEEDING.contains(ApiCalls.plain(method))
              || result instanceof ReadStream
              // A stream without commands ends well at any time.
              || "end".equals(ApiCalls.plain(method));
      if (cause == null
          ? !mayEndWell
          : !String.valueOf(cause.getMessage()).matches(".*(closed|STOPPED|ended).*")) {
        wrong.add(what + " ended with " + cause);
      }
    } catch (InvocationTargetException e) {
      wrong.add(what + " has thrown " + e.getCause());
    }
  }

  /** Waits for the end: null if it was a good one. */
  private static Throwable ending(Object result) throws Exception {
    Promise<Object> end = Promise.promise();
    if (result instanceof Future<?> future) {
      future.onComplete(done -> end.complete(done.cause()));
    } else if (result instanceof ReadStream<?> stream) {
      stream.exceptionHandler(end::tryComplete);
      stream.endHandler(done -> end.tryComplete());
      stream.handler(item -> end.tryFail("an item came"));
    } else {
      Completable rx =
          result instanceof SingleSource<?> single
              ? Completable.fromSingle(single)
              : Completable.wrap((CompletableSource) result);
      Future.fromCompletionStage(rx.toCompletionStage(null))
          .onComplete(done -> end.complete(done.cause()));
    }
    return (Throwable) get(end.future());
  }
}
