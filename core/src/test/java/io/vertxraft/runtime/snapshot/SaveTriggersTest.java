package io.vertxraft.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.runtime.apply.LogSizes;
import io.vertxraft.spi.Room;
import org.junit.jupiter.api.Test;

/** The triggers that follow the size of the state. */
class SaveTriggersTest {
  private static final long MIB = 1024 * 1024;
  private static final long ENTRY_BYTES = 128;
  private static final long STEP = 1_000;

  /** Returns the number of entries after which a snapshot is due, rounded up to a step. */
  private static long entriesUntilDue(SnapshotOptions options, long snapshotBytes, Room room) {
    LogSizes sizes = new LogSizes(0);
    SaveTriggers triggers = new SaveTriggers(null, options, sizes, 0, () -> {});
    long index = 0;
    while (triggers.reason(index, null, snapshotBytes, room) == null) {
      index += STEP;
      sizes.add(index, STEP * ENTRY_BYTES);
    }
    return index;
  }

  private static long entriesUntilDue(SnapshotOptions options) {
    return entriesUntilDue(options, 1_000 * MIB, Room.UNLIMITED);
  }

  @Test
  void theDefaultsWaitForALogOfTheSnapshotsSize() {
    assertThat(entriesUntilDue(new SnapshotOptions(), MIB, Room.UNLIMITED)).isEqualTo(100_000);
    assertThat(entriesUntilDue(new SnapshotOptions())).isEqualTo(8_192_000);
  }

  @Test
  void aCopyOfTheDefaultsWaitsToo() {
    RaftOptions copy = new RaftOptions(new RaftOptions(new RaftOptions().toJson()));

    assertThat(entriesUntilDue(copy.getSnapshots())).isEqualTo(8_192_000);
  }

  @Test
  void aLimitThatIsSetIsExactEvenIfItIsTheDefault() {
    SnapshotOptions typed = new SnapshotOptions(JsonObject.of("entries", 100_000));
    JsonObject merged = new SnapshotOptions().toJson().put("entries", 5_000);

    assertThat(entriesUntilDue(new SnapshotOptions().setEntries(100_000))).isEqualTo(100_000);
    assertThat(entriesUntilDue(typed)).isEqualTo(100_000);
    assertThat(entriesUntilDue(new SnapshotOptions(typed.toJson()))).isEqualTo(100_000);
    assertThat(entriesUntilDue(new SnapshotOptions(merged))).isEqualTo(5_000);
    assertThat(entriesUntilDue(new SnapshotOptions().setLogBytes(1_280_000))).isEqualTo(10_000);
  }

  @Test
  void aMemberThatIsShortOfSpaceDoesNotWait() {
    SnapshotOptions defaults = new SnapshotOptions();

    assertThat(entriesUntilDue(defaults, 1_000 * MIB, new Room(false, 5_000 * MIB, "")))
        .isEqualTo(100_000);
    assertThat(
            entriesUntilDue(defaults, 1_000 * MIB, new Room(false, 9_000 * MIB, "", 90_000 * MIB)))
        .isEqualTo(100_000);
    assertThat(
            entriesUntilDue(
                defaults, 1_000 * MIB, new Room(false, 7_000 * MIB, "", -1, 2_000 * MIB)))
        .isEqualTo(100_000);
    assertThat(entriesUntilDue(defaults, 1_000 * MIB, new Room(false, 5_100 * MIB, "")))
        .isEqualTo(8_192_000);
  }

  @Test
  void aFollowerDoesNotWait() {
    SaveTriggers triggers =
        new SaveTriggers(null, new SnapshotOptions(), new LogSizes(0), 0, () -> {});

    triggers.want();

    assertThat(triggers.reason(1, null, 1_000 * MIB, Room.UNLIMITED)).contains("follower");
  }
}
