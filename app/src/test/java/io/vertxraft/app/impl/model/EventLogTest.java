package io.vertxraft.app.impl.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Change;
import io.vertxraft.Changes;
import java.lang.ref.SoftReference;
import java.util.List;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.Test;

/** Which events a member serves beyond those that it retains. */
class EventLogTest {
  private static final int EVENT_BYTES = 100;
  private static final int RETAINED = 10;
  private static final List<String> TAGS = List.of("e");

  private final EventLog log = new EventLog(RETAINED * EVENT_BYTES, new EventLog.Lost(0, 0));
  private long revision;
  private long index;

  /** Applies a batch whose entries emit these numbers of events. */
  private void batch(int... counts) {
    log.beginBatch();
    for (int count : counts) {
      index++;
      for (int i = 0; i < count; i++) {
        log.add(new EventLog.Entry(++revision, index, "e", new byte[EVENT_BYTES - 64]));
      }
    }
  }

  private Changes after(long afterRevision) {
    return log.changes(new EventQuery(afterRevision, TAGS), 1, Integer.MAX_VALUE);
  }

  @Test
  void aBatchIsServedWholeButSnapshotsHoldOnlyTheNewestEvents() {
    batch(30, 30, 30);

    assertThat(after(0).events()).hasSize(90);
    assertThat(log.retained()).hasSize(RETAINED);
    assertThat(log.lost()).isEqualTo(new EventLog.Lost(80, 3));
  }

  @Test
  void aBatchStaysUntilLaterEventsFillTheRetainedBytesAndMoreFollow() {
    batch(30);
    for (int i = 0; i < RETAINED; i++) {
      batch(1);
    }
    assertThat(after(0).events()).hasSize(30 + RETAINED);

    batch(1);
    assertThat(after(29).isGone()).isTrue();
    assertThat(after(30).events()).hasSize(RETAINED + 1);
  }

  @Test
  void theSurplusOfSteadyWritesIsAtMostTwoBatches() {
    for (int i = 0; i < 100; i++) {
      batch(3);
      assertThat(revision - log.gone().revision())
          .isBetween(Math.min(revision, RETAINED), RETAINED + 6L);
    }
  }

  @Test
  void theRetainedEventsAreServedAfterTheCollectorHasFreedTheSurplus() {
    batch(30);

    FieldSupport.extraction().fieldValue("surplus", SoftReference.class, log).clear();

    assertThat(after(19).isGone()).isTrue();
    assertThat(after(20).events()).hasSize(RETAINED);
    batch(30);
    assertThat(after(20).events()).hasSize(RETAINED + 30);
  }

  @Test
  void onlyAReaderThatAcceptsPartsGetsAPartOfAnEntry() {
    batch(70_000);

    assertThat(after(0).events()).hasSize(70_000);
    List<Change> part = log.changes(EventQuery.inParts(0, TAGS), 1, 1_000).events();
    assertThat(part.size()).isLessThan(70_000);
    assertThat(part.get(part.size() - 1).data().length()).isZero();
  }
}
