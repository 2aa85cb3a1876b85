package io.vertxraft.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.tools.harness.Await;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs applications in their own JVMs, whose class path has the manager but no other test jar. */
@Tag("long")
class ApplicationTest extends ClusterTestBase {
  @TempDir private Path directory;

  /** An application that does not cluster. */
  public static final class Plain {
    public static void main(String[] arguments) {
      Vertx vertx = Vertx.vertx();
      vertx.eventBus().consumer("orders", message -> message.reply("done"));
      vertx.eventBus().request("orders", "").await();
      Thread.getAllStackTraces()
          .keySet()
          .forEach(thread -> System.out.println("thread " + thread.getName()));
      vertx.close().await();
    }
  }

  /** An application whose main method returns before the node has joined. */
  public static final class Clustered {
    public static void main(String[] arguments) {
      Vertx.builder().buildClustered().compose(vertx -> vertx.deployVerticle(new Greeter()));
    }
  }

  /** Sends one request, and exits. */
  public static final class Greeter extends io.vertx.core.VerticleBase {
    @Override
    public Future<?> start() {
      vertx
          .eventBus()
          .request("orders", "")
          .onSuccess(reply -> System.out.println("reply from " + reply.body()))
          .onComplete(done -> new Thread(() -> System.exit(0)).start());
      return Future.succeededFuture();
    }
  }

  private String run(Map<String, String> environment, String... arguments) throws Exception {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !entry.endsWith("-tests.jar"))
            .collect(Collectors.joining(File.pathSeparator, directory + File.pathSeparator, ""));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath));
    command.addAll(List.of(arguments));
    Path log = directory.resolve("output.log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    Process process = builder.start();
    try {
      assertThat(process.waitFor(180, SECONDS)).as(Files.readString(log)).isTrue();
      return Files.readString(log);
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void anApplicationThatDoesNotClusterLoadsNoHeavyClassAndStartsNoThread() throws Exception {
    Files.writeString(directory.resolve(CoordinationOptions.CONFIG_RESOURCE), "never read");

    List<String> output =
        run(Map.of(), "-Xlog:class+load:stdout:none", Plain.class.getName()).lines().toList();

    assertThat(
            output.stream()
                .filter(line -> line.startsWith("io.vertxraft.") && !line.contains("Test"))
                .map(line -> line.split(" ", 2)[0]))
        .contains(RaftClusterManager.class.getName())
        .isSubsetOf(RaftClusterManager.class.getName(), CoordinationOptions.class.getName());
    assertThat(output)
        .filteredOn(
            line ->
                line.matches(
                    "thread .*raft.*|(com\\.google|com\\.cronutils|org\\.fusesource)\\..*"))
        .isEmpty();
    // vertx-grpc has a service provider of its own, which reserves a context local.
    assertThat(output).filteredOn(line -> line.startsWith("io.vertx.grpc.")).hasSizeLessThan(5);
    assertThat(output).filteredOn("thread vert.x-eventloop-thread-0"::equals).hasSize(1);
  }

  @Test
  void buildClusteredNeedsOnlyEnvironmentVariables() throws Exception {
    TestNode node = node();
    Outcomes.await(node.consume("orders").completion());
    Member seed = options.getMembers().get(0);
    Map<String, String> environment =
        Map.of(
            "VERTX_RAFT_MEMBERS",
            "n1=127.0.0.1:" + seed.getPort(),
            "VERTX_RAFT_CLUSTER_NAME",
            options.getClusterName());

    assertThat(run(environment, Clustered.class.getName())).contains("reply from " + node.id());
  }

  @Test
  void theLauncherNeedsOnlyAFileOnTheClassPathAndLeavesAtExit() throws Exception {
    TestNode node = node();
    Outcomes.await(node.consume("orders").completion());
    JsonObject json =
        new JsonObject()
            .put("members", options.toJson().getValue("members"))
            .put("clusterName", options.getClusterName())
            .put("sessionTimeout", "10m");
    Files.writeString(directory.resolve(CoordinationOptions.CONFIG_RESOURCE), json.encode());

    assertThat(
            run(
                Map.of(),
                "io.vertx.launcher.application.VertxApplication",
                Greeter.class.getName(),
                "-cluster"))
        .contains("reply from " + node.id());
    Await.until("the application has left", () -> node.manager.getNodes().size() == 1);
  }
}
