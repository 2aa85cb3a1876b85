package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.console.impl.cluster.ClusterFrame;
import io.vertxraft.console.impl.cluster.EventRing;
import io.vertxraft.console.impl.cluster.OutageLog;
import io.vertxraft.console.impl.outage.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutageLogTest {
  private final List<Promise<List<Outage>>> analyses = new ArrayList<>();
  private final OutageLog log =
      new OutageLog(
          new ScriptedNode("n1"), new EventRing(10), false, task -> Future.future(analyses::add));

  @Test
  void requestsDuringAnAnalysisShareTheNextOne() {
    ClusterView view = Views.of(Reports.leader("n1", 8)).view();
    ClusterFrame frame = new ClusterFrame(view, Explain.of(view));
    Future<List<Outage>> first = log.refresh(frame);
    List<Future<List<Outage>>> later = Stream.generate(() -> log.refresh(frame)).limit(5).toList();

    analyses.get(0).complete(List.of());
    assertThat(first.succeeded()).isTrue();
    assertThat(later).noneMatch(Future::isComplete);

    analyses.get(1).complete(List.of());
    assertThat(later).allMatch(Future::succeeded);
    assertThat(analyses).hasSize(2);
  }
}
