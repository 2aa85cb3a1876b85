package io.vertxraft.examples.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.harness.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class JobsExampleTest {
  private static final String SINGLETON = "runs the singleton";
  private static final String JOB = "ran the job";

  private final Output output = new Output();

  @Test
  void theSingletonAndTheJobMoveWhenTheirNodeIsKilled(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = ClusterMain.jobs(directory, output).startAll()) {
      output.await("is ready", 3);
      output.await(JOB, 1);
      String before = output.await(SINGLETON, 1);
      int starts = output.containing(SINGLETON).size();

      cluster.kill(node(before));
      String after = output.await(SINGLETON, starts + 1);
      assertThat(node(after)).isNotEqualTo(node(before));
      assertThat(token(after)).isGreaterThan(token(before));

      int runs = output.containing(JOB).size();
      assertThat(node(output.await(JOB, runs + 2))).isNotEqualTo(node(before));
      // Only a run that the killed node had not finished may be repeated.
      assertThat(
              output.containing(JOB).stream()
                  .filter(line -> !node(line).equals(node(before)))
                  .map(line -> line.substring(line.indexOf("due at"), line.indexOf('('))))
          .doesNotHaveDuplicates();
    }
  }

  private static String node(String line) {
    return line.substring(0, line.indexOf(' '));
  }

  private static long token(String line) {
    return Long.parseLong(line.substring(line.lastIndexOf(' ') + 1));
  }
}
