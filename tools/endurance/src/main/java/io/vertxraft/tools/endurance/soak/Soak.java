package io.vertxraft.tools.endurance.soak;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.endurance.load.Findings;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Upgrades the deployments, and then subjects each in turn to one event, while all have load. */
final class Soak {
  /** The logs need the first third of a run to reach their size limits and be compacted. */
  static final Duration LEVEL_AFTER = Duration.ofMinutes(45);

  private final List<Deployment> deployments;
  private final List<Step> steps;

  /** By the names of the deployment and the member. */
  private final Map<String, Usage> usage = new TreeMap<>();

  private final Findings findings;
  private final Random random;
  private final PrintStream out;
  private final long began = System.nanoTime();
  private int events;
  private long reads;

  /** An event, which returns its description. */
  private interface Action {
    String run() throws IOException, InterruptedException;
  }

  Soak(
      List<Deployment> deployments,
      List<Step> steps,
      Findings findings,
      long seed,
      PrintStream out) {
    this.deployments = deployments;
    this.steps = steps;
    this.findings = findings;
    this.random = new Random(seed);
    this.out = out;
  }

  /** Runs until the first violation, or for {@code duration} after the upgrades. */
  void run(Duration duration) throws InterruptedException {
    try {
      for (Deployment deployment : deployments) {
        deployment.start();
        play(deployment, deployment::upgrade);
        for (String model : deployment.kind().models()) {
          play(deployment, () -> deployment.convert(model));
        }
        if (deployment.kind() == Deployment.Kind.CLUSTER) {
          play(deployment, deployment::addWitnesses);
        }
      }
      long end = System.nanoTime() + duration.toNanos();
      List<Step> due = new ArrayList<>();
      while (findings.count() == 0 && System.nanoTime() - end < 0) {
        playRound((due.isEmpty() ? refill(due) : due).remove(0));
      }
    } catch (Violation | IOException failure) {
      findings.add(failure.getMessage());
    }
    judgeUsage(duration);
    findings.first().forEach(finding -> say("VIOLATION %s", finding));
    long writes = deployments.stream().mapToLong(one -> one.site().group().load().written()).sum();
    say(
        "%d events, %,d writes, %,d checks, %d violations",
        events, writes, reads, findings.count());
  }

  private List<Step> refill(List<Step> due) {
    due.addAll(steps);
    Collections.shuffle(due, random);
    return due;
  }

  private void playRound(Step step) throws IOException, InterruptedException {
    for (Deployment deployment : deployments) {
      Group group = deployment.site().group();
      if (findings.count() == 0 && step.appliesTo(deployment)) {
        play(deployment, () -> step.play(deployment, random));
        List<ServerProcess> witnesses = group.witnesses();
        if (findings.count() == 0 && step.hasVictim() && !witnesses.isEmpty()) {
          group.setTarget(witnesses.get(random.nextInt(witnesses.size())));
          play(deployment, () -> step.play(deployment, random));
          group.setTarget(null);
        }
      }
      for (ServerProcess member : group.spared()) {
        Usage used = usage.computeIfAbsent(deployment + ": " + member, first -> new Usage());
        say("%s: %s has %s", deployment, member, used.sample(member));
      }
    }
  }

  private void play(Deployment deployment, Action action) throws InterruptedException {
    Group group = deployment.site().group();
    String happened = "during an event";
    events++;
    try {
      group.disturbed();
      happened = action.run();
      group.awaitService();
      reads += deployment.site().check();
      say("%s: %s", deployment, happened);
      if (deployment.site().isSharded()) {
        // Measurements are comparable only if the node holds the same number of replicas.
        deployment.site().shards().rebalance();
      }
      deployment.audit().ifPresent(counts -> say("%s: %s", deployment, counts));
    } catch (Violation | IOException failure) {
      throw new Violation(deployment + ": " + happened + ": " + failure.getMessage());
    }
  }

  private void judgeUsage(Duration duration) {
    boolean isJudged = findings.count() == 0 && duration.compareTo(LEVEL_AFTER) >= 0;
    usage.forEach(
        (member, used) -> {
          used.series().forEach(series -> say("%s: %s", member, series));
          say("%s: peaks of each third: %s", member, String.join("; ", used.peaks()));
          if (isJudged) {
            used.growing().forEach(peaks -> findings.add(member + " keeps growing: " + peaks));
          }
        });
    if (!isJudged) {
      say("skipped: the use of resources is judged only after %d minutes", LEVEL_AFTER.toMinutes());
    }
  }

  private void say(String format, Object... values) {
    double minutes = (System.nanoTime() - began) / 60e9;
    out.println(
        String.format(Locale.ROOT, "%5.1f min ", minutes)
            + String.format(Locale.ROOT, format, values));
  }
}
