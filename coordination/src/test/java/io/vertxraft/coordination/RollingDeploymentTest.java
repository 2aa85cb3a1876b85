package io.vertxraft.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes with embedded voters are replaced in turn by SIGTERM, {@code -Ddeployments}
 * times.
 */
@Tag("long")
class RollingDeploymentTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private final String members =
      NODES.stream()
          .map(node -> node + "=127.0.0.1:" + FreePorts.next())
          .collect(Collectors.joining(","));
  private final Map<String, ManagedProcess> processes = new HashMap<>();
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    processes.values().forEach(ManagedProcess::close);
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void everyRunCompletesOnceAndNothingOverlaps() throws Exception {
    Files.createFile(directory.resolve("journal"));
    for (String node : NODES) {
      launch(node, 0);
    }
    for (int release = 1; release <= Integer.getInteger("deployments", 1); release++) {
      for (String node : NODES) {
        for (ManagedProcess process : processes.values()) {
          process.awaitOutput("deployed", Await.TIMEOUT);
        }
        processes.get(node).terminate();
        processes.get(node).awaitExit(Await.TIMEOUT);
        launch(node, release);
      }
    }

    long endSecond = System.currentTimeMillis() / 1_000;
    for (int i = 0; i < RollingApplication.JOBS; i++) {
      checkRuns("job" + i, endSecond);
    }
    checkTurns("lock");
    checkTurns("singleton");
  }

  private void checkRuns(String job, long endSecond) throws IOException {
    Await.until(
        "a later run", () -> numbers(job + " end ").stream().anyMatch(due -> due > endSecond));
    List<Long> done = numbers(job + " end ");
    List<Long> started = numbers(job + " start ");
    System.out.println(job + ": " + started.size() + " starts, " + done.size() + " completions");
    assertThat(done)
        .as(job)
        .isEqualTo(
            LongStream.iterate(started.get(0), due -> due + RollingApplication.PERIOD_SECONDS)
                .limit(done.size())
                .boxed()
                .toList());
  }

  private void checkTurns(String what) throws IOException {
    List<String> events = events(what + " ");
    System.out.println(what + ": " + events.size() / 2 + " turns");
    assertThat(events).hasSizeGreaterThan(2);
    for (int i = 1; i < events.size(); i += 2) {
      assertThat(events.get(i)).as(what).isEqualTo(events.get(i - 1).replace("start", "end"));
    }
    assertThat(numbers(what + " start ")).isSorted();
  }

  private List<Long> numbers(String prefix) throws IOException {
    return events(prefix).stream().map(Long::valueOf).toList();
  }

  private List<String> events(String prefix) throws IOException {
    return Files.readAllLines(directory.resolve("journal")).stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  private void launch(String node, int release) throws IOException {
    processes.put(
        node,
        Launcher.jdkTool("java")
            .arguments(Launcher.LIGHT_JVM)
            .arguments(
                "-cp",
                System.getProperty("java.class.path"),
                RollingApplication.class.getName(),
                node,
                members,
                directory.toString())
            .start(directory.resolve(node + "-" + release + ".log")));
  }
}
