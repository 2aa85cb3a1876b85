package io.vertxraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GracefulStop;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.spring.Applications.Accounts;
import io.vertxraft.spring.Applications.Bank;
import io.vertxraft.spring.Applications.Deposit;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.ResolvableType;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

@Tag("integration")
class RaftAutoConfigurationTest {
  private final Applications applications = new Applications();
  @TempDir private Path directory;

  @AfterEach
  void close() {
    applications.close();
  }

  private FailureAnalysis failureOf(String... arguments) {
    return new RaftFailureAnalyzer()
        .analyze(catchThrowable(() -> applications.start(Bank.class, arguments)));
  }

  private String[] member(int port) {
    return new String[] {
      "--raft.node-id=n1",
      "--raft.bootstrap=auto",
      "--raft.members=n1=127.0.0.1:" + port,
      "--raft.data=" + directory
    };
  }

  @Import(Bank.class)
  record Teller(RaftApp<Accounts> app) {}

  private static long deposit(ApplicationContext context) {
    return context.getBean(Teller.class).app().apply(new Deposit(5)).await();
  }

  @Test
  void aModelBeanRunsAndKeepsItsDataOnlyIfItIsConfigured() {
    String[] options = member(FreePorts.next());
    for (long expected : List.of(5, 10)) {
      try (ConfigurableApplicationContext kept = applications.start(Teller.class, options);
          ConfigurableApplicationContext temporary = applications.start(Teller.class)) {
        assertThat(deposit(kept)).isEqualTo(expected);
        assertThat(deposit(temporary)).isEqualTo(5);
      }
    }
  }

  @Import(Teller.class)
  static class OwnOptions {
    @Bean
    RaftAppOptions incomplete() {
      return new RaftAppOptions();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Teller.class, OwnOptions.class})
  void onePropertySelectsATemporaryMemberWhateverTheFilesConfigure(
      Class<?> source, @TempDir Path files) throws IOException {
    String data = directory.toUri().toString();
    Path file =
        Files.write(
            files.resolve("member.properties"),
            List.of(
                "raft.node-id=${POD_NAME}",
                "raft.data=" + data,
                "raft.coordination.node-id=${POD_NAME}",
                "raft.coordination.data=" + data));
    ApplicationContext context =
        applications.start(
            source,
            "--raft.temporary=true",
            "--spring.profiles.active=prod",
            "--spring.config.location=" + file.toUri());

    context.getBean(Coordination.class).whenReady().await();
    assertThat(deposit(context)).isEqualTo(5);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aFileCannotMakeTheMemberOfAnOptionsBeanTemporary() throws IOException {
    Path file = Files.writeString(directory.resolve("local.properties"), "raft.temporary=true");

    assertThat(
            catchThrowable(
                () ->
                    applications.start(
                        OwnOptions.class, "--spring.config.location=" + file.toUri())))
        .hasStackTraceContaining("a RaftAppOptions bean configures a member");
  }

  @Test
  void aProfileCannotMakeAnImportedMemberTemporary() throws IOException {
    Files.writeString(directory.resolve("member.properties"), "raft.data=data");
    Files.writeString(
        directory.resolve("application.properties"), "spring.config.import=member.properties");
    Files.writeString(directory.resolve("application-default.properties"), "raft.temporary=true");

    assertThat(failureOf("--spring.config.location=" + directory.toUri()).getDescription())
        .contains("member.properties", "raft.data configures a member");
  }

  @Test
  void onlyTheCommandLinePutsConfiguredCoordinationIntoDevelopmentMode() throws IOException {
    Files.writeString(
        directory.resolve("application.properties"),
        "raft.temporary=false\nraft.coordination.members=v1=127.0.0.1:" + FreePorts.next());
    String mode = "raft.coordination.mode=development";
    Files.writeString(directory.resolve("application-default.properties"), mode);
    String files = "--spring.config.location=" + directory.toUri();

    assertThat(catchThrowable(() -> applications.start(Applications.Empty.class, files)))
        .hasStackTraceContaining("raft.coordination.members configures a member");
    ApplicationContext context = applications.start(Applications.Empty.class, files, "--" + mode);
    assertThat(context.getBean(Coordination.class).isDevelopment()).isTrue();
  }

  @Test
  void aFileMakesCoordinationTemporaryUnlessItsOwnFileNamesMembers() throws IOException {
    Path own = directory.resolve(CoordinationOptions.CONFIG_RESOURCE);
    Thread thread = Thread.currentThread();
    ClassLoader original = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {directory.toUri().toURL()}, original)) {
      thread.setContextClassLoader(loader);

      Files.writeString(own, JsonObject.of("members", "n1=127.0.0.1:7101").encode());
      assertThat(catchThrowable(() -> applications.start(Teller.class)))
          .hasStackTraceContaining("a file or variable of coordination configures a member");
      Path profile =
          Files.writeString(
              directory.resolve("local.properties"),
              "raft.temporary=false\nraft.coordination.mode=development");
      String files = "--spring.config.location=" + profile.toUri();
      assertThat(catchThrowable(() -> applications.start(Applications.Empty.class, files)))
          .hasStackTraceContaining("a file or variable of coordination configures a member");

      Files.writeString(own, JsonObject.of("clusterName", "shop").encode());
      applications.start(Teller.class).getBean(Coordination.class).whenReady().await();
    } finally {
      thread.setContextClassLoader(original);
    }
  }

  @Test
  void dataDirectoriesMayBeUrls() {
    Path data = directory.resolve("my data");
    Path voter = directory.resolve("my voter");
    ApplicationContext context =
        applications.start(
            Teller.class,
            "--raft.node-id=n1",
            "--raft.members=n1=127.0.0.1:" + FreePorts.next(),
            "--raft.data=" + data.toUri(),
            "--raft.coordination.node-id=v1",
            "--raft.coordination.bootstrap=auto",
            "--raft.coordination.members=v1=127.0.0.1:" + FreePorts.next(),
            "--raft.coordination.data=" + voter.toUri());

    context.getBean(Coordination.class).whenReady().await();
    assertThat(data).isNotEmptyDirectory();
    assertThat(voter).isNotEmptyDirectory();
  }

  /** Configures coordination after the conditions were evaluated, as happens with AOT. */
  @Import(Applications.Empty.class)
  static class ConfiguredAfterTheBuild {
    @Bean
    static BeanFactoryPostProcessor late(ConfigurableEnvironment environment) {
      return beans -> {
        SpringProperties.setFlag(AotDetector.AOT_ENABLED);
        environment
            .getPropertySources()
            .addFirst(new MapPropertySource("late", Map.of("raft.coordination.members", "v1=a:1")));
      };
    }
  }

  @Test
  void coordinationThatWasAbsentDuringAotProcessingFailsTheStart() {
    try {
      assertThat(catchThrowable(() -> applications.start(ConfiguredAfterTheBuild.class)))
          .hasMessageContaining("was not during AOT processing");
    } finally {
      SpringProperties.setProperty(AotDetector.AOT_ENABLED, null);
    }
  }

  /** Looks for the member as Spring's bean overrides do, before any bean exists. */
  @Import(Bank.class)
  static class Overriding {
    @Bean
    static BeanFactoryPostProcessor override() {
      ResolvableType type = ResolvableType.forClassWithGenerics(RaftApp.class, Accounts.class);
      return beans ->
          beans.registerSingleton("found", List.of(beans.getBeanNamesForType(type, true, false)));
    }
  }

  @Test
  void aTestFindsTheMemberToReplaceByItsStateType() {
    assertThat(applications.start(Overriding.class).getBean("found")).isEqualTo(List.of("raftApp"));
  }

  @Test
  void withoutAModelOrCoordinationNothingStarts() {
    assertThat(applications.start(Applications.Empty.class).getBeanNamesForType(Vertx.class))
        .isEmpty();
  }

  @Test
  void configuredCoordinationBecomesABean() {
    ApplicationContext context =
        applications.start(Applications.Empty.class, "--raft.coordination.mode=development");
    context.getBean(Coordination.class).whenReady().await();
    Map<String, Object> details = new HashMap<>();

    assertThat(HealthCheck.isReady(context, details)).isTrue();
    assertThat(details).containsOnlyKeys("coordination");
    assertThat(HealthCheck.isAlive(context, details)).isTrue();
  }

  @Test
  void aVoterThatNeedsARestartIsNotAlive() {
    ApplicationContext context =
        applications.start(
            Applications.Empty.class,
            "--raft.temporary=false",
            "--raft.coordination.node-id=v1",
            "--raft.coordination.bootstrap=auto",
            "--raft.coordination.members=v1=127.0.0.1:" + FreePorts.next(),
            "--raft.coordination.data=" + directory);
    Coordination node = context.getBean(Coordination.class);
    node.whenReady().await();
    Await.until("a live voter", () -> HealthCheck.isAlive(context, new HashMap<>()));

    node.voter().await().close().await();

    Await.until("a dead voter", () -> !HealthCheck.isAlive(context, new HashMap<>()));
  }

  @Import(Bank.class)
  static class OwnBeans {
    @Bean
    Vertx ownVertx() {
      return Vertx.vertx();
    }

    @Bean
    RaftApp<Accounts> ownApp(Vertx vertx, RaftModel<Accounts> model) {
      RaftApp<Accounts> app = new RaftApp<>(model, new RaftAppOptions().setTemporary(true));
      vertx.deployVerticle(app).await();
      return app;
    }
  }

  @Test
  void theApplicationsOwnBeansAreUsed() {
    ApplicationContext context = applications.start(OwnBeans.class);

    assertThat(context.getBeanNamesForType(Vertx.class)).containsExactly("ownVertx");
    assertThat(context.getBeanNamesForType(RaftApp.class)).containsExactly("ownApp");
    assertThat(context.containsBean("raftHealthIndicator")).isTrue();
  }

  @Import(Applications.Empty.class)
  static class TwoApps {
    @Bean
    RaftApp<Accounts> deployed(Vertx vertx) {
      RaftApp<Accounts> app =
          new RaftApp<>(new Bank().model(), new RaftAppOptions().setTemporary(true));
      vertx.deployVerticle(app).await();
      app.whenReady().await();
      return app;
    }

    @Bean
    RaftApp<Accounts> undeployed() {
      return new RaftApp<>(new Bank().model());
    }
  }

  @Test
  void everyOwnMemberCountsForReadinessEvenWithoutAModelBean() {
    ApplicationContext context = applications.start(TwoApps.class);
    Map<String, Object> details = new HashMap<>();

    assertThat(context.containsBean("raftHealthIndicator")).isTrue();
    assertThat(HealthCheck.isReady(context, details)).isFalse();
    assertThat(details.get("deployed")).asString().contains("is ready");
    assertThat(details.get("undeployed")).asString().contains("not deployed");
    assertThat(HealthCheck.isAlive(context, details)).isTrue();
  }

  @Test
  void aFailedStartIsExplained() throws IOException {
    assertThat(failureOf("--raft.temporary=false").getAction())
        .contains("raft.node-id", "raft.temporary=true");
    assertThat(failureOf("--raft.node-id=n1").getDescription()).contains("lacks members and data");
    Throwable misspelled =
        catchThrowable(
            () ->
                applications.start(
                    Applications.Empty.class,
                    "--raft.temporary=false",
                    "--raft.coordination.memberz=v1=a:1"));
    assertThat(new RaftFailureAnalyzer().analyze(misspelled).getDescription())
        .contains("did you mean 'members'");
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(failureOf(member(taken.getLocalPort())).getDescription())
          .contains("Starting the Raft member failed", ":" + taken.getLocalPort());
    }
    // The failed start has released the directory.
    assertThat(deposit(applications.start(Teller.class, member(FreePorts.next())))).isEqualTo(5);
  }

  @Test
  void anOlderNettyIsExplainedWithTheVersionThatVertxUses() {
    Throwable failure =
        new IllegalStateException(
            new NoClassDefFoundError("io/netty/channel/MultiThreadIoEventLoopGroup"));

    assertThat(new RaftFailureAnalyzer().analyze(failure).getAction())
        .contains(
            io.netty.util.Version.identify().get("netty-common").artifactVersion(), "netty-bom");
    assertThat(new RaftFailureAnalyzer().analyze(new NoClassDefFoundError("a/B"))).isNull();
  }

  /** Notes what the member does when the lifecycle beans of a phase stop. */
  private record Observer(
      int phase, ObjectProvider<RaftApp<?>> app, GracefulStop sequence, List<String> seen)
      implements SmartLifecycle {
    @Override
    public void start() {}

    @Override
    public void stop(Runnable done) {
      boolean serves =
          app.getObject()
              .apply(new Deposit(1))
              .map(true)
              .otherwise(false)
              .toCompletionStage()
              .toCompletableFuture()
              .join();
      seen.add(
          (sequence.isStopping() ? "withdrawn" : "ready") + (serves ? ", serving" : ", stopped"));
      done.run();
    }

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
      return true;
    }

    @Override
    public int getPhase() {
      return phase;
    }
  }

  @Import(Bank.class)
  static class Observed {
    final List<String> seen = new ArrayList<>();

    @Bean
    SmartLifecycle webServer(ObjectProvider<RaftApp<?>> app, GracefulStop stop) {
      return new Observer(SmartLifecycle.DEFAULT_PHASE - 2_048, app, stop, seen);
    }

    @Bean
    SmartLifecycle connectionPool(ObjectProvider<RaftApp<?>> app, GracefulStop stop) {
      return new Observer(0, app, stop, seen);
    }
  }

  @Test
  void theMemberWithdrawsFirstAndStopsBetweenTheWebServerAndOtherBeansButSurvivesAPause() {
    ConfigurableApplicationContext context = applications.start(Observed.class);
    List<String> seen = context.getBean(Observed.class).seen;

    context.stop();
    context.start();
    context.close();

    assertThat(seen)
        .containsExactly(
            "ready, serving", "ready, serving", "withdrawn, serving", "withdrawn, stopped");
  }
}
