package io.vertxraft.console.impl.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.impl.event.EventCodes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EvidenceTest {
  private final List<RaftEvent> events = new ArrayList<>();
  private int reads;

  private RaftEvent add(long timeMs, String node, long term) {
    RaftEvent event =
        new RaftEvent() {
          @Override
          public long getTimeMs() {
            reads++;
            return super.getTimeMs();
          }
        };
    events.add(event.setTimeMs(timeMs).setNodeId(node).setTerm(term).setType(RaftEventType.VOTED));
    return event;
  }

  private Evidence evidence() {
    return new Evidence(events, List.of("n1"), 0, null);
  }

  @Test
  void aRangeIncludesAllEventsAtItsEnds() {
    List.of(1, 2, 2, 3, 3, 4).forEach(timeMs -> add(timeMs, "n1", 1));

    assertThat(evidence().by("n1", 2, 3)).isEqualTo(events.subList(1, 5));
    assertThat(evidence().of(RaftEventType.VOTED, Long.MIN_VALUE, Long.MAX_VALUE))
        .isEqualTo(events);
    assertThat(evidence().during(4, 1)).isEmpty();
    assertThat(evidence().by("n2", 1, 4)).isEmpty();
  }

  @Test
  void aLaggingMemberDoesNotBringBackEarlierVoters() {
    EventCodes.addVoters(add(10, "n1", 2), List.of("n1", "n2"), List.of());
    EventCodes.addVoters(add(20, "n3", 1), List.of("n1", "n3"), List.of());
    EventCodes.addVoters(add(30, "n2", 3), List.of("n2"), List.of());

    assertThat(evidence().votersAt(9).voters()).containsExactly("n1");
    assertThat(evidence().votersAt(29).voters()).containsExactly("n1", "n2");
    assertThat(evidence().votersAt(30).voters()).containsExactly("n2");
  }

  @Test
  void aLookupDoesNotScanTheHistory() {
    for (int i = 0; i < 2_000; i++) {
      add(i, "n1", i);
    }
    Evidence evidence = evidence();
    reads = 0;

    assertThat(evidence.by("n1", 100, 1_099).size()).isEqualTo(1_000);
    assertThat(evidence.votersAt(1_500).voters()).containsExactly("n1");
    assertThat(reads).isLessThan(30);
  }
}
