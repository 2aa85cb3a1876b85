package io.vertxraft.testkit.impl.run;

import io.vertx.core.json.JsonObject;
import io.vertxraft.consensus.Probe;
import io.vertxraft.testkit.impl.spec.SpecReplay;
import io.vertxraft.testkit.impl.spec.SpecReport;
import io.vertxraft.testkit.impl.spec.SpecViolation;
import io.vertxraft.testkit.impl.trace.ProtocolTrace;
import io.vertxraft.testkit.impl.trace.Timeline;
import io.vertxraft.testkit.impl.trace.TraceEvent;
import io.vertxraft.testkit.impl.trace.TraceJson;
import java.util.function.Consumer;

/**
 * Records a run: optionally its protocol trace, and a timeline of its last events. Use an instance
 * for one run only.
 */
public final class Recording {
  private static final int TIMELINE_EVENTS = 400;
  private static final int TIMELINE_LINES = 120;

  private final Timeline timeline = new Timeline(TIMELINE_EVENTS);
  private final SpecReplay replay;
  private Consumer<TraceEvent> sink = timeline;
  private Consumer<SimCluster> observer = cluster -> {};
  private ProtocolTrace trace;
  private SimCluster cluster;

  /** Lines grow with the number of nodes. */
  private static final int COLUMN_WIDTH = 26;

  private Recording(boolean againstSpecification) {
    this.replay = againstSpecification ? new SpecReplay() : null;
  }

  /** Creates a recording that keeps a timeline of the last events. */
  public static Recording ofTimeline() {
    return new Recording(false);
  }

  /** Also checks every step against the guards of the Raft specification; rule {@code SPEC}. */
  public static Recording againstSpecification() {
    return new Recording(true);
  }

  /** Returns the part of a plan that can be recorded. */
  SimulationPlan playable(SimulationPlan plan) {
    return replay == null ? plan : plan.withinSpecification();
  }

  /** Also writes each line of the protocol trace to {@code lines}. */
  public Recording writeTo(Consumer<String> lines) {
    sink = sink.andThen(TraceJson.lines(lines));
    return this;
  }

  /** Also passes each cluster of the run to {@code newObserver}, before its nodes boot. */
  public Recording observe(Consumer<SimCluster> newObserver) {
    observer = newObserver;
    return this;
  }

  /** Listens to a cluster whose nodes have not been booted yet. */
  void attach(SimCluster newCluster) {
    cluster = newCluster;
    observer.accept(cluster);
    if (replay != null) {
      sink = sink.andThen(TraceJson.maps(event -> check(new JsonObject(event))));
    }
    trace =
        new ProtocolTrace(
            cluster.world().loop()::nowNanos,
            (nodeId, index) -> cluster.node(nodeId).disk().log().entryAt(index),
            sink);
    timeline.listenTo(cluster.world().loop().trace());
    for (SimNode node : cluster.nodes()) {
      node.machine().onEnd(how -> trace.stop(node.nodeId(), how));
    }
  }

  private void check(JsonObject event) {
    try {
      replay.event(event);
    } catch (SpecViolation e) {
      cluster.world().loop().fail("SPEC", e.getMessage(), e);
    }
  }

  Probe probeOf(SimNode node) {
    return trace.probeOf(node.nodeId(), node.life());
  }

  /** Throws the failure that ended the recording early, if any. */
  void finish() {
    trace.check();
  }

  /** Returns the timeline of the last events of all nodes. */
  public String timeline() {
    int width = Math.max(Timeline.DEFAULT_WIDTH, COLUMN_WIDTH * timeline.nodes().size());
    return timeline.width(width).draw(timeline.nodes(), TIMELINE_LINES);
  }

  /** Returns the result of the specification check, or null if there was none. */
  public SpecReport report() {
    return replay == null ? null : replay.report();
  }
}
