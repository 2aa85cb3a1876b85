package io.vertxraft.coordination;

import static io.vertxraft.coordination.Outcomes.failure;
import static io.vertxraft.coordination.Outcomes.result;
import static io.vertxraft.tools.harness.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.GracefulStop;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.api.CoordinationImpl;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.tools.harness.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The public API on a real Vert.x, in development mode. */
@Tag("integration")
class CoordinationTest {
  private final Vertx vertx = Vertx.vertx();
  private final String cluster = UUID.randomUUID().toString();
  private final Coordination a = node(vertx, "a");
  private final Coordination b = node(vertx, "b");
  private final List<String> events = new CopyOnWriteArrayList<>();

  private Coordination node(Vertx owner, String name) {
    CoordinationOptions options =
        new CoordinationOptions()
            .setClusterName(cluster)
            .setNodeName(name)
            .setSessionTimeoutMs(600_000)
            .setStopTimeoutMs(3_000);
    Coordination node =
        CoordinationImpl.owning(owner, CoordinationHost.development(options, false));
    result(node.whenReady());
    return node;
  }

  @AfterEach
  void close() {
    result(vertx.close());
  }

  private static CoordinationMap<String, String> map(Coordination node) {
    return node.map("prices", Codec.string(), Codec.string());
  }

  private final class Mailer extends VerticleBase {
    private final String node;

    Mailer(String node) {
      this.node = node;
    }

    @Override
    public Future<?> start() {
      events.add("start " + node + " " + LeaderTerm.of(context).isValid());
      return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
      return vertx.timer(20).map(done -> events.add("stop " + node));
    }
  }

  @Test
  void withoutOptionsItRefusesToStartAndNamesBothRemedies() {
    assertThatThrownBy(() -> Coordination.create(vertx))
        .hasMessageContainingAll("VERTX_RAFT_MEMBERS", "VERTX_RAFT_MODE=development");
  }

  @Test
  void inDevelopmentModeAllInstancesOfTheProcessShareOneVoter() {
    Coordination first =
        Coordination.create(vertx, new CoordinationOptions().setMode(CoordinationMode.DEVELOPMENT));
    Coordination second =
        Coordination.create(vertx, new CoordinationOptions().setMode(CoordinationMode.DEVELOPMENT));

    result(first.counter(cluster).addAndGet(5));

    assertThat(result(second.counter(cluster).get())).isEqualTo(5);
    assertThat(result(first.voter())).isSameAs(result(second.voter()));
    assertThatThrownBy(() -> Coordination.of(vertx)).hasMessageContaining("not clustered");
  }

  @Test
  void aLockIsExclusiveNotReentrantAndReleasedOnlyOnce() {
    CoordinationLock first = result(a.lock("l", 60_000));
    assertThat(failure(a.lock("l", 0), Reason.LOCK_TIMEOUT))
        .startsWith("Timed out waiting to get lock l");
    failure(b.lock("l", 20), Reason.LOCK_TIMEOUT);
    Future<CoordinationLock> waiting = b.lock("l", 60_000);
    Future<Void> lost = first.lost();

    result(first.release());
    CoordinationLock second = result(waiting);
    result(first.release());

    result(lost);
    assertThat(first.isValid()).isFalse();
    assertThat(second.isValid()).isTrue();
    assertThat(second.fencingToken()).isGreaterThan(first.fencingToken());
    failure(a.lock("l", 0), Reason.LOCK_TIMEOUT);
    failure(a.lock("l", -1), Reason.INVALID);
  }

  @Test
  void withLockReleasesWhateverTheActionDoes() {
    Function<CoordinationLock, Future<String>> throwing =
        lock -> {
          throw new IllegalStateException("thrown");
        };

    assertThat(failure(a.withLock("l", 60_000, throwing))).hasMessage("thrown");
    assertThat(failure(b.withLock("l", 60_000, lock -> Future.failedFuture("failed"))))
        .hasMessage("failed");
    assertThat(failure(a.withLock("l", 60_000, lock -> null))).hasMessageContaining("null");
    assertThat(result(b.<String>withLock("l", 60_000, lock -> Future.succeededFuture(lock.name()))))
        .isEqualTo("l");
  }

  @Test
  void theLockRequestOfAnUndeployedVerticleIsWithdrawn() {
    for (ThreadingModel model : List.of(ThreadingModel.EVENT_LOOP, ThreadingModel.WORKER)) {
      CoordinationLock held = result(b.lock(model.name(), 30_000));
      Deployable waiting =
          context -> {
            a.lock(model.name(), 600_000).onSuccess(lock -> events.add("granted"));
            return a.counter("fence").incrementAndGet();
          };
      String id =
          result(vertx.deployVerticle(waiting, new DeploymentOptions().setThreadingModel(model)));

      result(vertx.undeploy(id));
      result(held.release());

      result(b.lock(model.name(), 30_000));
      assertThat(events).isEmpty();
    }
  }

  @Test
  void withLockReleasesIfItsVerticleIsUndeployedAndTheActionNeverCompletes() {
    CoordinationOptions options =
        new CoordinationOptions()
            .setClusterName(cluster)
            .setSessionTimeoutMs(600_000)
            .setStopTimeoutMs(20);
    Coordination c = CoordinationImpl.owning(vertx, CoordinationHost.development(options, false));
    Promise<CoordinationLock> held = Promise.promise();
    Deployable holder =
        context -> {
          c.withLock(
              "l",
              60_000,
              lock -> {
                held.complete(lock);
                return Promise.<Void>promise().future();
              });
          return held.future();
        };

    result(vertx.undeploy(result(vertx.deployVerticle(holder))));

    result(b.lock("l", 30_000));
    assertThat(held.future().result().isValid()).isFalse();
  }

  @Test
  void aSingletonStopsAlthoughItsChildFailsToStop() {
    Deployable child =
        new VerticleBase() {
          @Override
          public Future<?> stop() {
            return Future.failedFuture("stuck");
          }
        };
    Deployable parent =
        new VerticleBase() {
          @Override
          public Future<?> start() {
            return vertx.deployVerticle(child);
          }

          @Override
          public Future<?> stop() {
            return Future.succeededFuture(events.add("stop a"));
          }
        };
    Singleton first = result(a.singleton("mailer", () -> parent));
    until(first::isActive);
    Singleton second = result(b.singleton("mailer", () -> new Mailer("b")));

    result(first.close());

    until(second::isActive);
    assertThat(events).containsExactly("stop a", "start b true");
  }

  @Test
  void futuresAndCodecsUseTheCallersContext() {
    Context context = vertx.getOrCreateContext();
    Set<Context> seen = ConcurrentHashMap.newKeySet();
    Codec<String> recording =
        Codec.of(
            Buffer::buffer,
            bytes -> {
              seen.add(Vertx.currentContext());
              return bytes.toString();
            });
    CoordinationMap<String, String> map = a.map("m", recording, recording);
    Promise<Void> done = Promise.promise();
    context.runOnContext(
        ignored ->
            map.put("k", "v")
                .compose(version -> map.get("k"))
                .compose(value -> a.lock("l", 60_000))
                .andThen(lock -> seen.add(Vertx.currentContext()))
                .compose(CoordinationLock::release)
                .andThen(released -> seen.add(Vertx.currentContext()))
                .onComplete(done));

    result(done.future());

    assertThat(seen).containsExactly(context);
  }

  @Test
  void countersAddCompareAndWrap() {
    CoordinationCounter counter = a.counter("c");

    assertThat(result(counter.getAndIncrement())).isZero();
    assertThat(result(counter.incrementAndGet())).isEqualTo(2);
    assertThat(result(counter.decrementAndGet())).isEqualTo(1);
    assertThat(result(counter.compareAndSet(2, 9))).isFalse();
    assertThat(result(counter.compareAndSet(1, Long.MAX_VALUE))).isTrue();
    assertThat(result(counter.getAndAdd(1))).isEqualTo(Long.MAX_VALUE);
    assertThat(result(b.counter("c").get())).isEqualTo(Long.MIN_VALUE);
  }

  @Test
  void mapsHaveVersionsConditionsAndWatches() {
    CoordinationMap<String, String> map = map(a);
    long first = result(map.put("tea", "1", new PutOptions().setIfVersion(0)));
    MapWatch<String, String> watch = map(b).watch("te");
    watch.endHandler(end -> events.add("end"));
    watch.handler(item -> events.add(item.key() + "=" + item.value()));
    until(() -> events.size() == 1);

    assertThat(
            failure(map.put("tea", "2", new PutOptions().setIfVersion(0)), Reason.VERSION_CONFLICT))
        .contains("the entry in map 'prices' has version " + first + ", not 0")
        .doesNotContain("tea");
    long second = result(map.put("tea", "2", new PutOptions().setIfVersion(first)));
    result(map.put("milk", "3"));
    assertThat(result(map.getEntry("tea")).version()).isEqualTo(second).isGreaterThan(first);
    assertThat(result(map.keys())).containsExactly("milk", "tea");
    assertThat(result(map.remove("tea", first))).isFalse();
    assertThat(result(map.remove("tea"))).isTrue();
    assertThat(result(map.get("tea"))).isNull();
    result(map.put("tent", "4", new PutOptions().setTtlMs(30)));
    until(() -> events.size() == 5);
    assertThat(result(map.size())).isEqualTo(1);
    assertThat(result(map.clear())).isEqualTo(1);
    assertThat(result(map.size())).isZero();
    result(b.close());

    until(() -> events.size() == 6);
    assertThat(events).containsExactly("tea=1", "tea=2", "tea=null", "tent=4", "tent=null", "end");
  }

  @Test
  void oversizedNamesKeysAndValuesAreRefused() {
    assertThat(failure(a.lock("x".repeat(2_000), 0), Reason.TOO_LARGE))
        .isEqualTo("lock name of 2000 bytes exceeds 1024");
    assertThat(failure(map(a).get("k".repeat(65_537)), Reason.TOO_LARGE))
        .isEqualTo("key of 65537 bytes in map 'prices' exceeds 65536");
    assertThat(failure(map(a).put("tea", "v".repeat(3 << 20)), Reason.TOO_LARGE))
        .isEqualTo("value of 3145728 bytes in map 'prices' exceeds 1048576");
    failure(a.election("é".repeat(513)).campaign(), Reason.TOO_LARGE);
    failure(a.counter("\ud800").get(), Reason.INVALID);
    failure(map(a).put("\ud800", "v"), Reason.INVALID);
    failure(map(a).put("k", "v", new PutOptions().setTtlMs(-1)), Reason.INVALID);
    result(a.lock("x".repeat(1_024), 60_000));
  }

  @Test
  void failuresOfMapsQuoteNoKeyOrValue() {
    result(map(a).put("SECRET", "{\"SECRET\":SECRET}"));

    for (Future<?> call :
        List.<Future<?>>of(
            map(a).put("SECRET", "SECRET", new PutOptions().setIfVersion(0)),
            map(a).put("SECRET", "x".repeat(2 << 20)),
            a.map("prices", Codec.string(), Codec.json()).get("SECRET"),
            a.map("prices", Codec.string(), Codec.json()).entries(),
            a.map("prices", Codec.json(), Codec.string()).keys())) {
      until(call::isComplete);
      StringWriter trace = new StringWriter();
      call.cause().printStackTrace(new PrintWriter(trace));
      assertThat(trace.toString()).contains("map 'prices'").doesNotContain("SECRET");
    }
  }

  @Test
  void aCodecThatThrowsFailsTheWatch() {
    result(map(a).put("k", "not JSON"));
    Promise<Void> failed = Promise.promise();

    a.map("prices", Codec.string(), Codec.json())
        .watch()
        .exceptionHandler(failed::fail)
        .handler(item -> events.add(item.key()));

    assertThat(failure(failed.future(), Reason.INVALID)).contains("decode a value of map 'prices'");
    assertThat(events).isEmpty();
  }

  @Test
  void aWatchThatIsNotReadHoldsLittleAndThenConverges() {
    CoordinationMap<String, String> map = map(a);
    MapWatch<String, String> watch = map(b).watch();
    Map<String, String> view = new ConcurrentHashMap<>();
    AtomicInteger items = new AtomicInteger();
    watch.handler(
        item -> {
          items.incrementAndGet();
          view.put(item.key(), item.value());
        });
    result(map.put("k", "first"));
    until(() -> view.containsKey("k"));
    watch.pause();

    for (int i = 0; i < 200; i++) {
      result(map.put("k", i + "v".repeat(100_000)));
    }
    result(map.put("k", "last"));
    List<String> other = new CopyOnWriteArrayList<>();
    map(b).watch("fence").handler(item -> other.add(item.key()));
    result(map.put("fence", "1"));
    until(() -> other.size() == 1);
    result(map.put("fence", "2"));
    // The node's one feed has now passed all the large values.
    until(() -> other.size() == 2);
    watch.resume();

    until(() -> "last".equals(view.get("k")));
    assertThat(items.get()).as("items, of 20 MB in 200 changes").isLessThan(40);
  }

  @Test
  void aSingletonStopsBeforeItsSuccessorStarts() {
    Singleton first = result(a.singleton("mailer", () -> new Mailer("a")));
    until(first::isActive);
    Singleton second = result(b.singleton("mailer", () -> new Mailer("b")));

    result(a.close());

    until(second::isActive);
    assertThat(first.isActive()).isFalse();
    assertThat(events).containsExactly("start a true", "stop a", "start b true");
  }

  @Test
  void aSingletonMovesWhenItsParentIsUndeployedOrItsStartFails() {
    String parent =
        result(vertx.deployVerticle(context -> a.singleton("mailer", () -> new Mailer("a"))));
    until(() -> events.size() == 1);
    Supplier<Deployable> broken = () -> context -> Future.failedFuture("no database");
    result(a.singleton("mailer", broken));
    result(a.counter("fence").incrementAndGet());
    Singleton last = result(b.singleton("mailer", () -> new Mailer("b")));

    result(vertx.undeploy(parent));

    until(last::isActive);
    assertThat(events).containsExactly("start a true", "stop a", "start b true");
  }

  @Test
  void closingVertxStopsSingletonsFirstAndTheSessionAfterTheVerticles() {
    Vertx other = Vertx.vertx();
    Coordination leaving = node(other, "c");
    result(leaving.lock("l", 60_000));
    until(result(leaving.singleton("mailer", () -> new Mailer("c")))::isActive);
    result(
        other.deployVerticle(
            new VerticleBase() {
              @Override
              public Future<?> stop() {
                return leaving.counter("c").incrementAndGet().map(n -> events.add("counted " + n));
              }
            }));

    result(other.close());

    assertThat(events).containsExactly("start c true", "stop c", "counted 1");
    result(a.lock("l", 60_000));
  }

  private Coordination nodeWithStopTimeout(Vertx owner, long stopTimeoutMs) {
    CoordinationOptions options =
        new CoordinationOptions()
            .setClusterName(cluster)
            .setSessionTimeoutMs(600_000)
            .setStopTimeoutMs(stopTimeoutMs);
    return CoordinationImpl.owning(owner, CoordinationHost.development(options, false));
  }

  @Test
  void closingVertxWaitsForTheWorkUnderALock() {
    Vertx other = Vertx.vertx();
    Coordination leaving = nodeWithStopTimeout(other, 300_000);
    Promise<Void> working = Promise.promise();
    leaving
        .lock("l", 60_000)
        .compose(
            lock ->
                Future.succeededFuture(working.tryComplete())
                    .compose(begun -> vertx.timer(200))
                    .map(done -> events.add("valid: " + lock.isValid()))
                    .eventually(lock::release));
    result(working.future());

    result(other.close());

    assertThat(events).containsExactly("valid: true");
    result(a.lock("l", 0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"GracefulStop", "Vert.x", "Coordination", "job"})
  void everyWayToCloseKeepsARunThatOutlastsTheStopTimeout(String closed) {
    Vertx other = Vertx.vertx();
    Coordination leaving = nodeWithStopTimeout(other, 20);
    ScheduledJob job = leaving.job("report").cron("0 0 29 2 *", "UTC");
    Promise<JobRun> started = Promise.promise();
    Promise<Void> work = Promise.promise();
    result(
        job.run(
            run -> {
              started.complete(run);
              return work.future();
            }));
    result(job.runNow());
    JobRun run = result(started.future());

    Future<Void> stopped =
        switch (closed) {
          case "GracefulStop" -> GracefulStop.of(other).setDelayMs(0).stop();
          case "Vert.x" -> other.close();
          case "Coordination" -> leaving.close();
          default -> job.cancel();
        };
    result(vertx.timer(200));

    assertThat(stopped.isComplete()).isFalse();
    assertThat(run.isValid()).isEqualTo(!closed.equals("job"));
    work.complete();
    result(stopped);
    result(other.close());
    until(() -> result(b.job("report").lastRuns()).get(0).outcome() == JobOutcome.SUCCEEDED);
  }

  @Test
  void anElectionPassesOnWhenTheLeaderResigns() {
    Election first =
        a.election("billing").onElected(term -> events.add("a")).onRevoked(() -> events.add("-a"));
    result(first.campaign());
    until(() -> events.size() == 1);
    Election second = b.election("billing").onElected(term -> events.add("b"));
    result(second.campaign());
    assertThat(result(second.leader())).isEqualTo("a");
    assertThat(first.isLeader()).isTrue();
    assertThatThrownBy(first::campaign).isInstanceOf(IllegalStateException.class);

    result(first.resign());

    until(() -> events.size() == 3);
    assertThat(events).containsExactly("a", "-a", "b");
    assertThat(first.isLeader()).isFalse();
    assertThat(result(a.election("nobody").leader())).isNull();
  }

  @Test
  void aJobRunsOncePerDueTime() {
    List<Instant> runs = new CopyOnWriteArrayList<>();
    Function<JobRun, Future<Boolean>> task = run -> Future.succeededFuture(runs.add(run.time()));
    ScheduledJob job = a.job("report").cron("* * * * * *", "UTC");
    result(job.run(task));
    result(b.job("report").cron("* * * * * *", "UTC").run(task));

    until(() -> runs.size() >= 2);
    result(job.cancel());

    assertThat(runs).isSorted().doesNotHaveDuplicates();
    assertThatThrownBy(() -> a.job("x").run(task)).hasMessageContaining("call cron first");
  }

  @Test
  void aRunThatClosingVertxBreaksIsRepeatedAndRecorded() {
    Vertx other = Vertx.vertx();
    GracefulStop.of(other).setDelayMs(0).setTimeoutMs(1_000);
    ScheduledJob job = node(other, "c").job("report").cron("0 0 29 2 *", "UTC");
    result(
        job.run(
            run -> {
              Future<Void> sleep = other.timer(600_000);
              events.add("c " + run.time());
              return sleep;
            }));
    result(job.runNow());
    until(() -> events.size() == 1);
    ScheduledJob next = b.job("report").cron("0 0 29 2 *", "UTC");
    result(next.run(run -> Future.succeededFuture(events.add("b " + run.time()))));

    result(other.close());

    until(() -> result(next.lastRuns()).get(0).outcome() == JobOutcome.SUCCEEDED);
    assertThat(result(next.lastRuns()))
        .extracting(run -> run.nodeName() + " " + run.time())
        .containsExactly(events.get(1), events.get(0));
    assertThat(Outcomes.failure(b.job("x").runNow(), Reason.INVALID)).contains("is unknown");
    assertThatThrownBy(() -> next.timeoutMs(-1)).hasMessageContaining("timeoutMs is -1");
  }

  @Test
  void aRunMayCancelItsOwnJob() {
    ScheduledJob job = a.job("once").cron("0 0 29 2 *", "UTC");
    result(job.run(run -> a.counter("n").get().compose(read -> job.cancel())));
    result(job.runNow());
    assertThat(
            Await.value(
                "the outcome",
                () ->
                    result(job.lastRuns()).stream()
                        .map(JobRecord::outcome)
                        .filter(outcome -> outcome != JobOutcome.RUNNING)
                        .findAny()
                        .orElse(null)))
        .isEqualTo(JobOutcome.SUCCEEDED);
  }

  @Test
  void aRunThatTheUndeploymentOfAChildVerticleBreaksIsRepeated() {
    ScheduledJob job = a.job("report").cron("0 0 29 2 *", "UTC");
    Promise<Void> work = Promise.promise();
    Promise<Void> childStopped = Promise.promise();
    VerticleBase child =
        new VerticleBase() {
          @Override
          public Future<?> stop() {
            work.fail("the child is gone");
            return childStopped.future();
          }
        };
    Deployable parent =
        context ->
            vertx
                .deployVerticle(child)
                .compose(
                    id ->
                        job.run(
                            run -> {
                              events.add("started");
                              return work.future();
                            }));
    String deployment = result(vertx.deployVerticle(parent));
    result(job.runNow());
    until(() -> events.size() == 1);

    Future<Void> undeployed = vertx.undeploy(deployment);

    until(() -> result(job.lastRuns()).get(0).outcome() != JobOutcome.RUNNING);
    assertThat(result(job.lastRuns()).get(0).outcome()).isEqualTo(JobOutcome.INTERRUPTED);
    childStopped.complete();
    result(undeployed);
  }
}
