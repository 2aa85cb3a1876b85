package seats;

import static org.junit.jupiter.api.Assertions.*;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.GracefulStop;
import io.vertxraft.RaftException;
import io.vertxraft.app.*;
import java.net.URI;
import java.net.http.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.*;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.*;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.context.request.async.*;

// paste application.md: record Seats
// paste app-frameworks.md: @Configuration
// paste app-frameworks.md: @RestControllerAdvice

@SpringBootApplication
@RestController
class Server implements SmartLifecycle {
  static final CompletableFuture<Void> accepted = new CompletableFuture<>();
  static final CompletableFuture<Void> draining = new CompletableFuture<>();
  static volatile RaftException failure;

  private final RaftApp<Seats> app;

  Server(RaftApp<Seats> app) {
    this.app = app;
  }

  @Override
  public void start() {}

  @Override
  public boolean isRunning() {
    return !draining.isDone();
  }

  /** Spring calls this after the withdrawal, and before it finishes its requests. */
  @Override
  public void stop() {
    draining.complete(null);
  }

  @PostMapping("/hold")
  CompletionStage<Long> hold() {
    return app.apply(new Seats.Hold("A1", "ada")).toCompletionStage();
  }

  @PostMapping("/slow")
  Long slow() {
    accepted.complete(null);
    draining.join();
    return app.apply(new Seats.Hold("B1", "ada")).await();
  }

  @PostMapping("/fail")
  CompletionStage<Object> fail() {
    return Future.failedFuture(failure).toCompletionStage();
  }

  @PostMapping("/timeout")
  DeferredResult<Long> timeout() {
    return new DeferredResult<>(1L);
  }
}

class SeatsTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static ConfigurableApplicationContext spring;
  private static int port;

  @BeforeAll
  static void start() {
    spring = SpringApplication.run(Server.class, "--server.address=127.0.0.1", "--server.port=0");
    port = spring.getEnvironment().getProperty("local.server.port", Integer.class);
  }

  @AfterAll
  static void aRequestThatOutlastsTheDelayStillWrites() throws Exception {
    var slow = new FutureTask<>(() -> post(port, "/slow"));
    new Thread(slow).start();
    Server.accepted.get();
    RaftApp<?> app = spring.getBean(RaftApp.class);
    spring.close();
    assertEquals(200, slow.get());
    assertThrows(Exception.class, () -> URI.create(app.consoleUrl()).toURL().openStream());
  }

  @Test
  void aWriteSucceedsAndARefusalIs422() throws Exception {
    assertEquals(200, post(port, "/hold"));
    assertEquals(422, post(port, "/hold"));
  }

  @Test
  void theMetricsWorkWithTheMicrometerOfSpringBoot() throws Exception {
    URI metrics = URI.create(spring.getBean(RaftApp.class).consoleUrl()).resolve("/metrics");
    var response = HTTP.send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString());
    assertTrue(response.body().contains("raft_term"), response.body());
  }

  @Test
  void aTimeoutOfSpringIsAnUnknownOutcome() throws Exception {
    assertEquals(500, post(port, "/timeout"));
  }

  @Test
  void everyRejectionHasTheStatusOfHttpFailures() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      Router router = Router.router(vertx);
      router.route().handler(http -> http.fail(Server.failure));
      router.route().failureHandler(HttpFailures::respond);
      var reference = vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await();
      for (var reason : RaftException.Rejected.Reason.values()) {
        Server.failure = new RaftException.Rejected(reason, "rejected", null);
        assertEquals(post(reference.actualPort(), "/fail"), post(port, "/fail"), reason.name());
      }
    } finally {
      vertx.close().await();
    }
  }

  private static int post(int port, String path) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    request.version(HttpClient.Version.HTTP_1_1).POST(HttpRequest.BodyPublishers.noBody());
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }
}
