package io.vertxraft.examples.benchmark;

import io.vertxraft.examples.benchmark.load.LoadPlan;
import io.vertxraft.examples.benchmark.member.Cluster;
import io.vertxraft.examples.benchmark.member.MemberFailure;
import io.vertxraft.examples.benchmark.member.Shape;
import io.vertxraft.examples.benchmark.peer.Library;
import io.vertxraft.examples.benchmark.report.Figure;
import io.vertxraft.examples.benchmark.timeline.Stages;
import io.vertxraft.examples.benchmark.timeline.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures where the commands of vertx-raft spend their time, at each number in flight. */
final class TimelineMeasure {
  private final Run run;
  private final int payloadBytes;

  TimelineMeasure(Run run) {
    this.run = run;
    this.payloadBytes = run.plan().payloadBytes().get(0);
  }

  void measure() throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(run.plan().jvmOptions());
    options.add("-D" + Timeline.PROPERTY + "=true");
    run.inDirectory(
        directory -> {
          run.tell("timeline: starts and warms up");
          try (Cluster cluster =
              Cluster.start(new Cluster.Spec(Library.OURS, Shape.B, directory, options, 1, true))) {
            run.warmUp(cluster, payloadBytes, 1);
            for (int inFlight : run.plan().inFlight()) {
              measure(cluster, inFlight);
            }
          } catch (MemberFailure failure) {
            run.trouble(Library.OURS, failure);
          }
        });
  }

  private void measure(Cluster cluster, int inFlight) throws InterruptedException {
    run.tell("timeline: " + inFlight + " in flight");
    long millis = run.plan().seconds() * 1_000L;
    Map<String, List<Double>> rounds = new LinkedHashMap<>();
    for (int round = 0; round < run.plan().rounds(); round++) {
      long start = System.nanoTime();
      cluster.measure(new LoadPlan(LoadPlan.Operation.WRITE, payloadBytes, inFlight, 0, 0, millis));
      Map<String, Double> stages = Stages.of(cluster.timelines(), start);
      if (stages.isEmpty()) {
        run.tell("timeline: no command was sampled completely; use more --seconds");
      }
      stages.forEach(
          (stage, micros) -> rounds.computeIfAbsent(stage, none -> new ArrayList<>()).add(micros));
    }
    String group = "timeline of a command with " + inFlight + " in flight, microseconds";
    rounds.forEach((stage, micros) -> run.add(new Figure(group, stage, micros)));
  }
}
