package io.vertxraft.examples.embed;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaResult;
import io.vertxraft.SnapshotResult;
import io.vertxraft.app.HttpFailures;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The process of {@link LargeStateTest}: an application that measures its own JVM. */
@SuppressWarnings("deprecation") // the JSON state
public final class LargeStateMember {
  record Open(String id, Account account) implements Write<Integer> {}

  record Find(String id) implements Query<Account> {}

  record Size() implements Query<Integer> {}

  record Account(long balance, int branch) {}

  /** Notices when the state is serialized or parsed on an event loop. */
  record Probe(@JsonValue int value) {
    @JsonCreator
    Probe {
      notice();
    }

    @Override
    public int value() {
      notice();
      return value;
    }

    private static void notice() {
      // A member creates its empty initial state on its own event loop.
      if (deployed && Context.isOnEventLoopThread()) {
        ON_EVENT_LOOP.incrementAndGet();
      }
    }
  }

  /** A state with one large map. */
  static final class Bank {
    final Map<String, Account> accounts = new HashMap<>();
    Probe probe = new Probe(1);
  }

  private static final int EVENT_LOOPS = 2;
  private static final AtomicLong ON_EVENT_LOOP = new AtomicLong();
  private static final AtomicLong LONGEST_TASK_NANOS = new AtomicLong();
  private static volatile boolean deployed;

  static final RaftModel<Bank> MODEL =
      RaftModel.json(Bank.class, Bank::new)
          .write(
              "open",
              Open.class,
              (bank, open, ctx) -> {
                bank.accounts.put(open.id(), open.account());
                return bank.accounts.size();
              })
          .query("find", Find.class, (bank, find) -> bank.accounts.get(find.id()))
          .query("size", Size.class, (bank, size) -> bank.accounts.size());

  private LargeStateMember() {}

  /** Arguments: the port of the test's commands. The options come from the environment. */
  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(EVENT_LOOPS));
    RaftApp<Bank> app = new RaftApp<>(MODEL);
    vertx.deployVerticle(app).await();
    deployed = true;
    vertx.deployVerticle(LoopWatch::new, new DeploymentOptions().setInstances(EVENT_LOOPS)).await();
    Router router = Router.router(vertx);
    router.get("/size").respond(call -> app.read(new Size()));
    router.get("/snapshot").respond(call -> app.node().snapshot().map(SnapshotResult::toJson));
    router.get("/status").respond(call -> app.node().status().map(RaftStatus::toJson));
    router.get("/jvm").respond(call -> vertx.executeBlocking(LargeStateMember::jvm));
    router
        .get("/check")
        .respond(
            call ->
                app.node()
                    .checkReplicas()
                    .map(all -> all.stream().map(ReplicaResult::getVerdict).toList()));
    router
        .get("/add/:member")
        .respond(
            call ->
                app.node()
                    .changeMembership(
                        new MembershipChange().add(Member.parse(call.pathParam("member"))))
                    .map("added"));
    router.route().failureHandler(HttpFailures::respond);
    vertx
        .createHttpServer()
        .requestHandler(router)
        .listen(Integer.parseInt(args[0]), "127.0.0.1")
        .await();
    System.out.println("listening for commands");
  }

  private static JsonObject jvm() {
    ManagementFactory.getMemoryMXBean().gc();
    return new JsonObject()
        .put("heapMiB", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20)
        .put("longestTaskMs", TimeUnit.NANOSECONDS.toMillis(LONGEST_TASK_NANOS.get()))
        .put("onEventLoop", ON_EVENT_LOOP.get());
  }

  /** Measures CPU time between two ticks of an event loop, which other processes do not inflate. */
  private static final class LoopWatch extends VerticleBase {
    private long last;

    @Override
    public Future<?> start() {
      last = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      vertx.setPeriodic(
          20,
          tick -> {
            long now = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            LONGEST_TASK_NANOS.accumulateAndGet(now - last, Math::max);
            last = now;
          });
      return Future.succeededFuture();
    }
  }
}
