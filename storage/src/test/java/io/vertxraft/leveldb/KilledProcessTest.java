package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member that is killed while it writes starts again with all it acknowledged. More rounds with
 * {@code -Dkill.rounds=100}, and other writes with {@code -Dkill.seed}.
 */
@Tag("long")
class KilledProcessTest {
  private static final int ROUNDS = Integer.getInteger("kill.rounds", 10);

  @TempDir Path directory;

  @Test
  void acknowledgedWritesSurviveTheKillOfTheProcess() throws Exception {
    long seed = Long.getLong("kill.seed", 1);
    Random random = new Random(seed);
    for (int round = 0; round < ROUNDS; round++) {
      // Fresh directories too: the longer the log, the fewer kills hit the copying of a batch.
      Path place = directory.resolve("d" + round / 3);
      Process writer =
          TestLog.jvm(KilledWriter.class, List.of())
              .arguments(place.toString(), Long.toString(seed + round))
              .startUnmanaged();
      AcknowledgedWrites writes = new AcknowledgedWrites();
      // Through the handle: destroying the Process would close its output, too.
      writes.follow(
          writer, 5 + random.nextInt(60), process -> process.toHandle().destroyForcibly());
      assertThat(writes.failures()).as("kill.seed %d round %d", seed, round).isEmpty();
      writes.check(place, "kill.seed " + seed + " round " + round);
    }
  }
}
