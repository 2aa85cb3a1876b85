package io.vertxraft.spring;

import static io.vertxraft.spring.Applications.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.impl.model.UnencodableCall;
import io.vertxraft.spring.Applications.Accounts;
import io.vertxraft.spring.Applications.Bank;
import io.vertxraft.spring.Applications.Deposit;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletResponse;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.ResponseStatusException;

@Tag("integration")
class RaftWebTest {
  private static final String SERVLET = "--spring.main.web-application-type=servlet";

  private final Applications applications = new Applications();
  @TempDir private Path directory;

  @AfterEach
  void close() {
    applications.close();
  }

  @RestController
  @Import(Bank.class)
  record Api(RaftApp<Accounts> app) {
    @GetMapping("/deposit/{amount}")
    CompletionStage<Long> deposit(@PathVariable("amount") long amount) {
      return app.apply(new Deposit(amount)).toCompletionStage();
    }

    @GetMapping("/future/{amount}")
    Future<Long> future(@PathVariable("amount") long amount) {
      return app.apply(new Deposit(amount));
    }

    @GetMapping("/created/{amount}")
    ResponseEntity<Future<List<Long>>> created(@PathVariable("amount") long amount) {
      return ResponseEntity.status(201).header("Location", "/a").body(future(amount).map(List::of));
    }

    @GetMapping("/empty/{amount}")
    Future<Void> empty(@PathVariable("amount") long amount) {
      return future(amount).mapEmpty();
    }

    @GetMapping("/await/{amount}")
    long await(@PathVariable("amount") long amount) {
      return future(amount).await();
    }

    @GetMapping("/own")
    String own() {
      throw new ResponseStatusException(
          HttpStatus.CONFLICT, "own", new CommandRefusedException("KIND", "why"));
    }

    @GetMapping("/full")
    Future<Long> full() {
      return Future.failedFuture(new Rejected(Rejected.Reason.STATE_FULL, "full", null));
    }

    @GetMapping("/unencodable")
    Future<Long> unencodable() {
      return Future.failedFuture(new UnencodableCall("too deep", new IllegalArgumentException()));
    }

    @GetMapping("/entity/{amount}")
    Future<ResponseEntity<Deposit>> entity(@PathVariable("amount") long amount) {
      return future(amount).map(total -> ResponseEntity.accepted().body(new Deposit(total)));
    }

    @GetMapping("/never-future")
    Future<Long> neverFuture() {
      return Promise.<Long>promise().future();
    }

    @GetMapping("/never")
    CompletionStage<Long> never() {
      return new CompletableFuture<>();
    }
  }

  private static void assertProblem(HttpResponse<String> response, int status, String code) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
    assertThat(new JsonObject(response.body()).getString("error")).isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(strings = {"servlet", "reactive"})
  void failuresBecomeProblemDetails(String type) {
    ApplicationContext context =
        applications.start(Api.class, "--spring.main.web-application-type=" + type);

    assertThat(call(context, "/deposit/5").body()).isEqualTo("5");
    assertProblem(call(context, "/deposit/-1"), 422, "NEGATIVE");
    assertProblem(call(context, "/full"), 507, "STATE_FULL");
    assertProblem(call(context, "/unencodable"), 400, "INVALID_COMMAND");
    assertThat(call(context, "/own").statusCode()).isEqualTo(409);
    assertThat(call(context, "/actuator/health/readiness").statusCode()).isEqualTo(200);
    assertThat(context.getBean(MeterRegistry.class).get("raft.term").gauge().value())
        .isNotNegative();
    Await.until(
        () ->
            context
                    .getBean(MeterRegistry.class)
                    .find("raft.calls")
                    .tags("tag", "deposit", "outcome", "REFUSED")
                    .timer()
                != null);
    context.getBean(Api.class).app().node().setReadOnly(true).await();
    assertProblem(call(context, "/deposit/1"), 503, "READ_ONLY");
  }

  @ParameterizedTest
  @ValueSource(strings = {"servlet", "reactive"})
  void aControllerMayReturnAFuture(String type) {
    ApplicationContext context =
        applications.start(Api.class, "--spring.main.web-application-type=" + type);

    assertThat(call(context, "/future/5").body()).isEqualTo("5");
    HttpResponse<String> created = call(context, "/created/1");
    assertThat(created.statusCode()).isEqualTo(201);
    assertThat(created.headers().firstValue("Location")).contains("/a");
    assertThat(created.body()).isEqualTo("[6]");
    assertThat(call(context, "/empty/1").statusCode()).isEqualTo(200);
    assertThat(call(context, "/empty/1").body()).isEmpty();
    HttpResponse<String> entity = call(context, "/entity/1");
    assertThat(entity.statusCode()).isEqualTo(202);
    assertThat(entity.body()).isEqualTo("{\"amount\":9}");
    for (String path : List.of("/future/-1", "/created/-1", "/empty/-1")) {
      assertProblem(call(context, path), 422, "NEGATIVE");
    }
  }

  @Test
  void theMessageOfAHandlersExceptionIsNeverShown() {
    ApplicationContext context =
        applications.start(Api.class, SERVLET, "--server.error.include-message=always");
    call(context, "/await/1");

    HttpResponse<String> failure = call(context, "/await/" + Long.MAX_VALUE);

    assertProblem(failure, 500, "HANDLER_FAILED");
    assertThat(failure.body()).contains("ArithmeticException").doesNotContain("long overflow");
    assertThat(call(context, "/await/-1").body()).contains("the amount is negative");
  }

  @Test
  void springsTimeoutCanKeepItsStatus() {
    ApplicationContext context =
        applications.start(
            Api.class,
            SERVLET,
            "--spring.mvc.async.request-timeout=1ms",
            "--raft.web.map-timeouts=false");

    assertThat(call(context, "/never").statusCode()).isEqualTo(503);
    assertThat(call(context, "/never-future").statusCode()).isEqualTo(503);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void springsTimeoutIsAnUnknownOutcome(boolean hasOwnProblemDetails) {
    ApplicationContext context =
        applications.start(
            Api.class,
            SERVLET,
            "--spring.mvc.async.request-timeout=1ms",
            "--spring.mvc.problemdetails.enabled=" + hasOwnProblemDetails);

    assertProblem(call(context, "/never"), 500, "DEADLINE");
    assertProblem(call(context, "/never-future"), 500, "DEADLINE");
  }

  /** Acts like Spring Security behind a token filter, which skips an asynchronous dispatch. */
  @Import(Api.class)
  static class Secured {
    @Bean
    FilterRegistrationBean<Filter> authorization() {
      FilterRegistrationBean<Filter> registration =
          new FilterRegistrationBean<>(
              (request, response, chain) -> ((HttpServletResponse) response).sendError(403));
      registration.setDispatcherTypes(DispatcherType.ASYNC);
      return registration;
    }
  }

  @Test
  void aFutureIsAnsweredInTheDispatchThatWasAuthorized() {
    ApplicationContext context = applications.start(Secured.class, SERVLET);

    assertThat(call(context, "/future/5").body()).isEqualTo("5");
    assertThat(call(context, "/created/1").statusCode()).isEqualTo(201);
    assertProblem(call(context, "/future/-1"), 422, "NEGATIVE");
    assertThat(call(context, "/deposit/1").statusCode()).as("a CompletionStage").isEqualTo(403);
  }

  @RestControllerAdvice
  @Import(Api.class)
  static class OwnAdvice {
    @ExceptionHandler
    ResponseEntity<String> refused(CommandRefusedException refusal) {
      return ResponseEntity.status(409).body(refusal.kind());
    }
  }

  @Test
  void theApplicationsHandlerComesFirst() {
    assertThat(call(applications.start(OwnAdvice.class, SERVLET), "/deposit/-1").statusCode())
        .isEqualTo(409);
  }

  @Test
  void withoutAQuorumTheApplicationIsAliveButNotReady() {
    String members = "n1=127.0.0.1:" + FreePorts.next() + ",n2=127.0.0.1:" + FreePorts.next();
    ApplicationContext context =
        applications.start(
            Api.class,
            SERVLET,
            "--raft.node-id=n1",
            "--raft.members=" + members,
            "--raft.data=" + directory,
            "--management.endpoint.health.group.liveness.show-details=always",
            "--management.endpoint.health.show-details=always");

    HttpResponse<String> readiness = call(context, "/actuator/health/readiness");

    assertThat(readiness.statusCode()).isEqualTo(503);
    assertThat(readiness.body()).contains("\"raft\"", "\"explanation\":\"n1 ");
    assertThat(call(context, "/actuator/health/liveness").statusCode()).isEqualTo(200);
  }

  @Test
  void aMemberThatNeedsARestartIsNotAlive() {
    ApplicationContext context = applications.start(Api.class, SERVLET);

    context.getBean(Api.class).app().node().close().await();

    assertThat(call(context, "/actuator/health/liveness").statusCode()).isEqualTo(503);
  }

  @Test
  void theIndicatorsOwnSettingOverridesTheDefaultOfAll() {
    ApplicationContext context =
        applications.start(
            Api.class,
            "--management.health.defaults.enabled=false",
            "--management.health.raft.enabled=true");

    assertThat(context.containsBean("raftHealthIndicator")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "defaults"})
  void aDisabledIndicatorLeavesTheReadinessGroup(String name) {
    ApplicationContext context =
        applications.start(Api.class, SERVLET, "--management.health." + name + ".enabled=false");

    assertThat(context.containsBean("raftHealthIndicator")).isFalse();
    assertThat(call(context, "/actuator/health/readiness").statusCode()).isEqualTo(200);
  }
}
