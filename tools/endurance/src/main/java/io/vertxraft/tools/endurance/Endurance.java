package io.vertxraft.tools.endurance;

import io.vertx.core.Vertx;
import io.vertxraft.tools.endurance.event.Event;
import io.vertxraft.tools.endurance.event.Events;
import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Shards;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.SmallDisk;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.endurance.load.Findings;
import io.vertxraft.tools.endurance.load.Workload;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs the fixed scenarios, then random groups until the time is over. A violation ends the run.
 */
final class Endurance {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

  /** The minimum number of groups, so that a short run covers every workload. */
  private static final int GROUPS_MIN = 4;

  /** The maximum lifetime of a group. */
  private static final double GROUP_MINUTES_MAX = 20;

  private static final int SCENARIO_KEYS = 2_000;
  private static final int REFILL_KEYS = 150;
  private static final int SHARDED_NODES = 5;
  private static final int SHARDED_KEYS = 64;
  private static final int UPGRADED_KEYS = 256;

  /** More nodes than replicas, so that the releases relay requests to each other. */
  private static final int UPGRADED_NODES = Shards.REPLICAS + 1;

  private final Settings settings;
  private final PrintStream out;
  private final Findings findings = new Findings();

  /** The reason for each skipped kind of event, by name. */
  private final Map<String, String> leftOut = new TreeMap<>();

  private final long began = System.nanoTime();

  /** The directory of the latest group. */
  private Path directory;

  private int events;
  private long written;
  private long checks;
  private long longestOutageMs;

  Endurance(Settings settings, PrintStream out) {
    this.settings = settings;
    this.out = out;
  }

  /**
   * Runs the test.
   *
   * @return whether there was no violation
   */
  boolean run() throws IOException, InterruptedException {
    Files.createDirectories(settings.data());
    leaveOut();
    say("seed %d; data and logs in %s", settings.seed(), settings.data());
    Vertx vertx = Vertx.vertx();
    long seed = settings.seed();
    String repeat = settings.command(seed, true);
    try {
      if (settings.scenarios()) {
        runScenarios(vertx);
      }
      double end = minutes() + settings.minutes();
      while (findings.count() == 0 && minutes() < end && hasRandomEvents()) {
        repeat = settings.command(seed, false);
        runRandomGroup(vertx, seed++, end);
      }
    } finally {
      vertx.close();
    }
    summarize(repeat);
    return findings.count() == 0;
  }

  private double minutes() {
    return (System.nanoTime() - began) / (double) TimeUnit.MINUTES.toNanos(1);
  }

  private boolean hasRandomEvents() {
    return Events.all().stream().anyMatch(event -> isWanted(event) && !event.isScenario());
  }

  /** Runs what every run must cover, however slow the machine is. */
  private void runScenarios(Vertx vertx) throws IOException, InterruptedException {
    Plan plan = new Plan(settings.seed(), Events.all());
    List<Plan.Step> eachOnce = plan.eachOnce(this::isWanted);
    if (isWanted("refill")) {
      runGroup(vertx, refillPlot(), site -> play(site, plan.refill(settings.refills())));
    }
    if (isWanted("shards")) {
      runGroup(vertx, shardedPlot(), site -> growAndShrink(site, plan));
    }
    if (isWanted("update-shards")) {
      upgradeShards(vertx, plan);
    }
    List<Path> releases = isWanted("update") ? settings.earlier() : List.of();
    for (int i = 0; i < releases.size(); i++) {
      List<Plan.Step> steps = new ArrayList<>(List.of(plan.update()));
      if (i == releases.size() - 1) {
        steps.addAll(eachOnce);
      }
      runSteps(vertx, "update-" + (i + 1), releases.get(i), steps);
    }
    if (releases.isEmpty() && !eachOnce.isEmpty()) {
      runSteps(vertx, "each-event", settings.server(), eachOnce);
    }
  }

  private void upgradeShards(Vertx vertx, Plan plan) throws IOException, InterruptedException {
    List<Path> withoutShards = new ArrayList<>();
    for (int i = 0; i < settings.earlier().size(); i++) {
      Path release = settings.earlier().get(i);
      if (Shards.areSupportedBy(release)) {
        Site.Plot plot = upgradedPlot("update-shards-" + (i + 1), release);
        runGroup(vertx, plot, site -> play(site, plan.shardedUpdate()));
      } else {
        withoutShards.add(release);
      }
    }
    if (!withoutShards.isEmpty()) {
      leftOut.put("update-shards", "there is no option --shards in " + withoutShards);
    }
  }

  /** Repeats for the lifetime of a random group, and runs at least once. */
  private void growAndShrink(Site site, Plan plan) throws IOException, InterruptedException {
    double end = minutes() + groupMinutes();
    int round = 0;
    do {
      play(site, plan.shards(round++));
    } while (findings.count() == 0 && minutes() < end);
  }

  private double groupMinutes() {
    return Math.min(GROUP_MINUTES_MAX, settings.minutes() / GROUPS_MIN);
  }

  private void runSteps(Vertx vertx, String name, Path first, List<Plan.Step> steps)
      throws IOException, InterruptedException {
    runGroup(
        vertx,
        plot(name, first, Workload.MIXED, SCENARIO_KEYS, settings.seed()),
        site -> {
          for (int i = 0; i < steps.size() && findings.count() == 0; i++) {
            play(site, steps.get(i));
          }
        });
  }

  private void runRandomGroup(Vertx vertx, long seed, double runEnd)
      throws IOException, InterruptedException {
    Plan plan = new Plan(seed, Events.all());
    boolean update = isWanted("update") && plan.beginsEarlier();
    Path first = update ? plan.release(settings.earlier()) : settings.server();
    runGroup(
        vertx,
        plot("group-" + seed, first, plan.workload(), plan.workload().keys(), seed),
        site -> {
          double end = minutes() + groupMinutes();
          if (update) {
            play(site, plan.update());
          }
          while (findings.count() == 0
              && minutes() < Math.min(end, runEnd)
              && plan.hasNext(this::isWanted)) {
            play(site, plan.next(this::isWanted));
          }
        });
  }

  /** The events to run on a filled group. */
  private interface Script {
    void run(Site site) throws IOException, InterruptedException;
  }

  /** Runs one group, unless an earlier one has found a violation. */
  private void runGroup(Vertx vertx, Site.Plot plot, Script script)
      throws IOException, InterruptedException {
    if (findings.count() > 0) {
      return;
    }
    directory = plot.directory();
    Site site = new Site(plot, vertx, findings);
    Group group = site.group();
    try {
      fill(site, plot);
      script.run(site);
    } catch (Violation violation) {
      findings.add(violation.getMessage());
    }
    written += group.load().written();
    longestOutageMs = Math.max(longestOutageMs, group.longestOutageMs());
    site.close(findings.count() > 0);
  }

  private Site.Plot plot(String name, Path first, Workload workload, int keys, long seed) {
    return new Site.Plot(
        settings.data().resolve(name),
        settings.members(),
        settings.server(),
        settings.raftctl(),
        first,
        isWanted("full-disk") || isWanted("full-disks"),
        Site.Layout.GROUP,
        workload,
        Math.min(settings.keys(), keys),
        settings.rate(),
        settings.timeoutsMax(),
        seed);
  }

  /** The refill is paced by bytes, so its group ignores {@code --members} and {@code --keys}. */
  private Site.Plot refillPlot() {
    return new Site.Plot(
        settings.data().resolve("refill"),
        3,
        settings.server(),
        settings.raftctl(),
        settings.server(),
        /* smallDisks= */ false,
        Site.Layout.GROWN_GROUP,
        Workload.LARGE,
        REFILL_KEYS,
        settings.rate(),
        settings.timeoutsMax(),
        settings.seed());
  }

  /** Moves are paced by bytes too. */
  private Site.Plot shardedPlot() {
    return new Site.Plot(
        settings.data().resolve("shards"),
        SHARDED_NODES,
        settings.server(),
        settings.raftctl(),
        settings.server(),
        /* smallDisks= */ false,
        Site.Layout.GROWING_SHARDS,
        Workload.LARGE,
        SHARDED_KEYS,
        settings.rate(),
        settings.timeoutsMax(),
        settings.seed());
  }

  private Site.Plot upgradedPlot(String name, Path release) {
    return new Site.Plot(
        settings.data().resolve(name),
        UPGRADED_NODES,
        settings.server(),
        settings.raftctl(),
        release,
        /* smallDisks= */ false,
        Site.Layout.SHARDS,
        Workload.MIXED,
        Math.min(settings.keys(), UPGRADED_KEYS),
        settings.rate(),
        settings.timeoutsMax(),
        settings.seed());
  }

  private void fill(Site site, Site.Plot plot) throws IOException, InterruptedException {
    long start = System.nanoTime();
    site.start();
    Group.await(site.group().load().fill());
    say(
        "%s: %,d keys, %s%s; filled in %.1f s",
        plot.directory().getFileName(),
        plot.keys(),
        plot.workload(),
        plot.first().equals(plot.server()) ? "" : ", on " + plot.first(),
        (System.nanoTime() - start) / 1e9);
  }

  private boolean isWanted(Event event) {
    return isWanted(event.name());
  }

  private boolean isWanted(String event) {
    return settings.events().contains(event) && !leftOut.containsKey(event);
  }

  /** Determines which events cannot run in this environment. */
  private void leaveOut() throws InterruptedException {
    String noDisks = SmallDisk.impossible(settings.data());
    for (Event event : Events.all()) {
      if (!settings.events().contains(event.name())) {
        leftOut.put(event.name(), "not selected");
      } else if (event.isScenario() && !settings.scenarios()) {
        leftOut.put(event.name(), "--skip-scenarios is set");
      } else if (event.needsEarlierRelease() && settings.earlier().isEmpty()) {
        leftOut.put(event.name(), "there is no --old-server to upgrade from");
      } else if (event.needsRaftctl() && settings.raftctl() == null) {
        leftOut.put(event.name(), "there is no --raftctl to export with");
      } else if (event.needsSmallDisks() && noDisks != null) {
        leftOut.put(event.name(), noDisks);
      }
    }
    if (leftOut.size() == Events.all().size()) {
      throw new IllegalArgumentException("no selected event can run: " + leftOut);
    }
  }

  private void play(Site site, Plan.Step step) throws IOException, InterruptedException {
    Group group = site.group();
    String name = step.event().name();
    long start = System.nanoTime();
    events++;
    group.disturbed();
    String happened = "during the event";
    try {
      happened = step.event().play(site, step.random());
      long after = group.awaitService();
      int reads = site.check();
      checks += reads;
      say(
          "  %s: %s; serves after %d ms, %,d reads, %.1f s",
          name, happened, after, reads, (System.nanoTime() - start) / 1e9);
    } catch (Violation violation) {
      throw new Violation(
          String.format(Locale.ROOT, "%s: %s: %s", name, happened, violation.getMessage()));
    }
  }

  private void summarize(String repeat) {
    for (String finding : findings.first()) {
      say("VIOLATION %s", finding);
    }
    if (findings.count() > 0) {
      say("data and logs are in %s", directory);
      say("to reproduce: %s", repeat);
    }
    leftOut.forEach((event, why) -> say("skipped: %s: %s", event, why));
    say(
        "seed %d: %d events, %,d writes, %,d checks, %d violations in %.1f min;"
            + " longest time without service %d ms",
        settings.seed(), events, written, checks, findings.count(), minutes(), longestOutageMs);
  }

  private void say(String format, Object... values) {
    String now = TIME.format(LocalTime.now(ZoneId.systemDefault()));
    out.println(now + " " + String.format(Locale.ROOT, format, values));
  }
}
