package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.spi.GroupCatalog.Tombstone;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A process that is killed while it creates and deletes groups keeps every acknowledged change.
 * More rounds with {@code -Dkill.rounds=100}.
 */
@Tag("long")
class KilledHostTest {
  private static final int ROUNDS = Math.max(1, Integer.getInteger("kill.rounds", 10) / 5);

  @TempDir Path home;

  /** Creates, fills and destroys groups on four threads, and prints each acknowledged step. */
  public static void main(String[] args) throws Exception {
    TestHost host = TestHost.start(Path.of(args[0]));
    for (int thread = 0; thread < 4; thread++) {
      String prefix = args[1] + "-" + thread + "-";
      new Thread(() -> churn(host, prefix)).start();
    }
  }

  private static void churn(TestHost host, String prefix) {
    try {
      for (int i = 0; i < 1_000; i++) {
        String groupId = prefix + i;
        host.create(groupId);
        System.out.println(groupId + " created");
        host.fill(groupId);
        System.out.println(groupId + (i % 4 == 0 ? " kept" : " filled"));
        if (i % 4 != 0) {
          await(host.catalog().bury(groupId, TestHost.RECORD));
          System.out.println(groupId + " buried");
          await(host.catalog().delete(groupId));
        }
      }
    } catch (Exception e) {
      System.out.println(prefix + " failed: " + e);
    }
  }

  @Test
  void acknowledgedChangesSurviveTheKillOfTheProcess() throws Exception {
    Random random = new Random(1);
    Map<String, String> steps = new HashMap<>();
    for (int round = 0; round < ROUNDS; round++) {
      follow(
          TestLog.jvm(KilledHostTest.class, List.of())
              .arguments(home.toString(), "r" + round)
              .startUnmanaged(),
          random,
          steps);
      try (TestHost host = TestHost.start(home)) {
        List<String> buried = host.catalog().tombstones().stream().map(Tombstone::groupId).toList();
        for (Map.Entry<String, String> step : steps.entrySet()) {
          String groupId = step.getKey();
          switch (step.getValue()) {
            case "kept" -> host.assertFilled(groupId);
            case "buried" -> assertThat(buried).contains(groupId);
            case "created" -> assertThat(host.replicas()).contains(groupId);
            case "filled" ->
                assertThat(host.replicas().contains(groupId))
                    .isNotEqualTo(buried.contains(groupId));
            default -> throw new AssertionError(step.toString());
          }
        }
        for (String groupId : host.replicas()) {
          assertThat(host.open(groupId).recovered().health().damaged()).isFalse();
        }
        for (String groupId : buried) {
          await(host.catalog().delete(groupId));
          assertThat(home.resolve("snapshots").resolve(groupId)).doesNotExist();
        }
      }
    }
    assertThat(steps).isNotEmpty();
  }

  private static void follow(Process child, Random random, Map<String, String> steps)
      throws Exception {
    int left = 20 + random.nextInt(40);
    try (BufferedReader out =
        new BufferedReader(new InputStreamReader(child.getInputStream(), UTF_8))) {
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        String[] words = line.split(" ", 2);
        if (words[0].matches("r\\d+-\\d+-\\d*")) {
          steps.put(words[0], words[1]);
        }
        if (--left == 0) {
          // Through the handle: destroying the Process would close its output, too.
          child.toHandle().destroyForcibly();
        }
      }
    } finally {
      child.destroyForcibly().waitFor();
    }
  }
}
