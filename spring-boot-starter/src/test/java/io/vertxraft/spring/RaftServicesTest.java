package io.vertxraft.spring;

import static io.vertxraft.spring.Applications.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.spring.Applications.Empty;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Idempotency keys, expiry and tasks under the starter. */
@Tag("integration")
class RaftServicesTest {
  record Order(String status, Instant expiresAt) {}

  record Shop(@Expires(by = "expiresAt") StateMap<String, Order> orders) {}

  record Place(String id) implements Write<Long> {}

  record Update(String id, String status) implements Write<Void> {}

  record Close(String id) implements Write<Void> {}

  record Status(String id) implements Query<String> {}

  record Ship(String id) {}

  @Import(Empty.class)
  static class Model {
    @Bean
    RaftModel<Shop> model() {
      return RaftModel.transactional(Shop.class)
          .task("ship", Ship.class)
          .write(
              "place",
              Place.class,
              (s, w, ctx) -> {
                s.orders().put(w.id(), new Order("placed", null));
                ctx.enqueue(new Ship(w.id()));
                return ctx.revision();
              })
          .writeVoid(
              "update",
              Update.class,
              (s, w, ctx) -> s.orders().put(w.id(), new Order(w.status(), null)))
          .writeVoid(
              "close",
              Close.class,
              (s, w, ctx) -> s.orders().put(w.id(), new Order("closed", ctx.now())))
          .query(
              "status",
              Status.class,
              (s, q) -> s.orders().getOrDefault(q.id(), new Order("none", null)).status());
    }
  }

  @RestController
  @Import(Model.class)
  record Api(RaftApp<Shop> app) {
    @GetMapping("/place/{key}/{id}")
    long place(@PathVariable("key") String key, @PathVariable("id") String id) {
      return app.apply(Idempotent.of(key, new Place(id))).await();
    }

    @Bean
    RaftWorker<Ship> shipper() {
      return RaftWorker.of(
          Ship.class,
          new WorkerOptions(),
          task -> Future.succeededFuture(new Close(task.value().id())));
    }
  }

  @Import(Model.class)
  static class Blocks {
    @Bean
    RaftWorker<Ship> shipper(RaftApp<Shop> app) {
      return RaftWorker.blocking(
          Ship.class,
          new WorkerOptions().setBackoffMs(1),
          task -> {
            if (task.attempt() == 1) {
              throw new IOException("the carrier is down");
            }
            String before = app.read(new Status(task.value().id())).await();
            return new Update(task.value().id(), before + ", " + Thread.currentThread().getName());
          });
    }
  }

  @Import(Model.class)
  static class Hangs {
    final Semaphore release = new Semaphore(0);
    final List<String> started = new CopyOnWriteArrayList<>();
    final List<String> interrupted = new CopyOnWriteArrayList<>();

    @Bean
    RaftWorker<Ship> shipper() {
      return RaftWorker.blocking(
          Ship.class,
          new WorkerOptions().setConcurrency(1).setTimeoutMs(200).setAttemptsMax(1),
          task -> {
            started.add(task.value().id());
            release.acquireUninterruptibly();
            if (Thread.interrupted()) {
              interrupted.add(task.value().id());
            }
            return null;
          });
    }
  }

  @Import(Model.class)
  static class Unregistered {
    @Bean
    RaftWorker<Order> shipper() {
      return RaftWorker.blocking(Order.class, new WorkerOptions(), task -> null);
    }
  }

  private final Applications applications = new Applications();

  @AfterEach
  void close() {
    applications.close();
  }

  @Test
  void aRequestTakesEffectOnceAndItsTaskMakesTheRowExpire() {
    ApplicationContext context =
        applications.start(Api.class, "--spring.main.web-application-type=servlet");

    HttpResponse<String> first = call(context, "/place/key/a");
    HttpResponse<String> reused = call(context, "/place/key/b");

    assertThat(first.statusCode()).isEqualTo(200);
    assertThat(call(context, "/place/key/a").body()).isEqualTo(first.body());
    assertThat(reused.statusCode()).isEqualTo(422);
    assertThat(reused.headers().firstValue("Content-Type")).contains("application/problem+json");
    assertThat(new JsonObject(reused.body()).getString("error")).isEqualTo(Idempotent.KEY_REUSED);
    RaftApp<Shop> app = context.getBean(Api.class).app();
    Await.until(() -> app.read(new Status("a")).await().equals("none"));
  }

  @Test
  void aLazyBlockingWorkerIsRetriedAndMayAwaitTheMember() {
    RaftApp<?> app =
        applications
            .start(Blocks.class, "--spring.main.lazy-initialization=true")
            .getBean(RaftApp.class);

    app.apply(new Place("a")).await();

    Await.until(() -> app.read(new Status("a")).await().startsWith("placed, raft-worker-Ship-"));
  }

  @Test
  void aBlockingAttemptIsInterruptedDelaysNoOtherAndItsLateSuccessCounts() {
    ApplicationContext context = applications.start(Hangs.class);
    RaftApp<?> app = context.getBean(RaftApp.class);
    Hangs worker = context.getBean(Hangs.class);
    app.apply(new Place("hangs")).await();
    app.apply(new Place("next")).await();
    Await.until(() -> app.node().status().await().toJson().encode().contains("has 2 failed tasks"));
    Await.until(() -> worker.started.size() == 2);

    worker.release.release(2);

    Await.until(() -> !app.node().status().await().toJson().encode().contains("failed tasks"));
    assertThat(worker.interrupted).containsExactlyInAnyOrder("hangs", "next");
  }

  @Test
  void aWorkerForAClassThatIsNoTaskFailsTheStart() {
    assertThatThrownBy(() -> applications.start(Unregistered.class))
        .hasMessageContaining("Order is not a registered task");
  }
}
