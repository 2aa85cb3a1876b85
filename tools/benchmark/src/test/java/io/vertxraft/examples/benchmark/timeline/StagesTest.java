package io.vertxraft.examples.benchmark.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StagesTest {
  private final Timeline leader = new Timeline();
  private final Timeline fast = new Timeline();
  private final Timeline slow = new Timeline();

  private static void pass(Timeline member, Map<Point, Integer> micros) {
    micros.forEach((point, at) -> member.passed(point, Timeline.STRIDE, at * 1_000L));
  }

  /** Records one command whose quorum is completed by the leader's own write. */
  private List<Timeline> oneCommand() {
    pass(leader, Map.of(Point.CALLED, 100, Point.SENT, 101, Point.ACKNOWLEDGED, 121));
    pass(leader, Map.of(Point.PERSISTED, 128, Point.APPLYING, 136, Point.COMPLETED, 145));
    pass(fast, Map.of(Point.RECEIVED, 103, Point.SUBMITTED, 106, Point.DURABLE, 110));
    pass(fast, Map.of(Point.REPLIED, 115));
    pass(slow, Map.of(Point.RECEIVED, 102, Point.SUBMITTED, 104));
    return Stream.of(slow, leader, fast).map(Timeline::encode).map(Timeline::decode).toList();
  }

  @Test
  void theStagesFollowTheFasterFollowerAndAddUpToTheLatency() {
    assertThat(Stages.of(oneCommand(), 0).values())
        .containsExactly(1.0, 2.0, 3.0, 4.0, 5.0, 6.0, 7.0, 8.0, 9.0, 45.0);
  }

  @Test
  void commandsOfAnEarlierLoadAreIgnored() {
    assertThat(Stages.of(oneCommand(), 100_001)).isEmpty();
  }
}
