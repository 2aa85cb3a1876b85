package io.vertxraft.tools.benchmark;

import io.vertxraft.tools.benchmark.member.Shape;
import io.vertxraft.tools.benchmark.report.Report;
import io.vertxraft.tools.benchmark.report.Scenario;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** Runs the measurements of a plan. */
final class PeersBenchmark {
  private final PeersPlan plan;
  private final Run run;

  PeersBenchmark(PeersPlan plan, Path place, PrintStream progress) {
    this.plan = plan;
    run = new Run(plan, place, progress);
  }

  Report run() throws IOException, InterruptedException {
    for (Measure measure : plan.measures()) {
      switch (measure) {
        case COMMANDS -> commands();
        case READS -> new LoadMeasure(run, plan.reads(), measure).measure();
        case LARGE -> new LoadMeasure(run, plan.large(), measure).measure();
        case GROUPS -> groups();
        case NOFSYNC -> new LoadMeasure(run, plan.notSynced(), measure).measure();
        case STEADY -> new LoadMeasure(run, plan.steady(), measure).measure();
        case DELAY -> delay();
        case FAILOVER -> new FailOverMeasure(run).measure();
        case RESTART -> new RestartMeasure(run).measure();
        case LIMITS -> new LimitsMeasure(run).measure();
      }
    }
    return run.report();
  }

  private void groups() throws IOException, InterruptedException {
    for (Scenario scenario : plan.severalGroups()) {
      new LoadMeasure(run, List.of(scenario), Measure.GROUPS).measure();
    }
  }

  private void delay() throws IOException, InterruptedException {
    for (int roundTripMillis : plan.roundTripsMillis()) {
      new LoadMeasure(run, plan.delayed(roundTripMillis), Measure.DELAY).measure();
    }
  }

  private void commands() throws IOException, InterruptedException {
    for (Shape shape : plan.shapes()) {
      for (int payloadBytes : plan.payloadBytes()) {
        new LoadMeasure(run, plan.commands(shape, payloadBytes), Measure.COMMANDS).measure();
      }
    }
  }
}
