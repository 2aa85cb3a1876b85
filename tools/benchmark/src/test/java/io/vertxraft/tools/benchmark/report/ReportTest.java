package io.vertxraft.tools.benchmark.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.benchmark.load.LoadPlan.Operation;
import io.vertxraft.tools.benchmark.member.Shape;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reports of fixed figures. */
class ReportTest {
  private static final Scenario SMALL = new Scenario(Operation.WRITE, Shape.B, 1, true, 128, 64, 0);
  private static final Scenario LARGE =
      new Scenario(Operation.WRITE, Shape.B, 1, true, 128, 4096, 0);

  private final Report report = report();

  private static Report report() {
    List<Sample> samples = new ArrayList<>();
    double[] ours = {20_000, 30_000, 90_000};
    double[] theirs = {10_000, 20_000, 30_000};
    for (int round = 1; round <= 3; round++) {
      samples.add(sample("ours", SMALL, round, ours[round - 1]));
      samples.add(sample("jraft", SMALL, round, theirs[round - 1]));
    }
    samples.add(sample("ours", LARGE, 1, 150_000));
    return new Report(
        List.of("a machine \"with\" <two> cores"),
        samples,
        List.of(new Figure("fail-over, ms", "ours", List.of(900.0, 1_500.0, 1_100.0))),
        List.of("jraft: it ended"));
  }

  private static Sample sample(String library, Scenario scenario, int round, double perSecond) {
    return new Sample(
        library,
        scenario,
        round,
        perSecond,
        100,
        2,
        1_500,
        2_000,
        9_000,
        12_000,
        15_000,
        12.34,
        4.5,
        500,
        64 << 20,
        "",
        List.of(31_000L, 4_000L, 25_000L),
        3);
  }

  @Test
  void theTableHasTheMedianOfTheRoundsAndTheMedianOfTheRatios() {
    String table = MarkdownReport.of(report);
    assertThat(table)
        .contains("## Commands of 128 B, three JVMs")
        .contains(
            "| 64 in flight | ours | 30,000 (20,000 · 30,000 · 90,000) | 1.50 | 9.00 | 12.0 | 1.23 | 4.50 | 500 |"
                + " 64.0 | 6 | 1.00 |")
        // 2, 1.5 and 3: the median of the ratios, not the ratio of the medians.
        .contains("| 64 in flight | jraft | 20,000 (10,000 · 20,000 · 30,000) |")
        .contains("| 6 | 2.00 |")
        .contains("| 4,096 in flight | ours | 150,000 (150,000) |")
        .contains("## fail-over, ms", "| ours | 3 | 1,100 | 900 | 1,500 |")
        .contains("jraft: it ended");
  }

  @Test
  void severalGroupsAreNamedInTheTitle() {
    Scenario groups = new Scenario(Operation.WRITE, Shape.B, 16, true, 128, 512, 0);
    assertThat(groups.title()).isEqualTo("Commands of 128 B, three JVMs, 16 groups");
    assertThat(SMALL.title()).doesNotContain("group");
  }

  @Test
  void theRoundTripIsNamedInTheTitle() {
    assertThat(SMALL.with(30, SnapshotPlan.NONE).title())
        .isEqualTo("Commands of 128 B, three JVMs, round trip of 30 ms");
  }

  @Test
  void onlyAScenarioWithSnapshotsIsListedSecondBySecond() {
    Scenario steady = SMALL.with(0, new SnapshotPlan(100_000, 128, 4 << 20));
    List<Sample> samples = List.of(sample("ours", steady, 2, 20_000));
    assertThat(MarkdownReport.of(new Report(List.of(), samples, List.of(), List.of())))
        .contains("three JVMs, a snapshot of 4 MiB every 100,000 commands")
        .contains(
            "| 64 in flight | ours | 2 | 3 | 4,000 | 9.00 | 15.0 | 31,000 · 4,000 · 25,000 |");
    assertThat(MarkdownReport.of(report)).doesNotContain("worst second");
  }

  @Test
  void theJsonHasEverySampleAsItWas() {
    JsonObject json = new JsonObject(JsonReport.of(report));
    assertThat(json.getJsonArray("conditions").getString(0))
        .isEqualTo("a machine \"with\" <two> cores");
    assertThat(json.getJsonArray("samples")).hasSize(7);
    JsonObject first = json.getJsonArray("samples").getJsonObject(0);
    assertThat(first.getString("library")).isEqualTo("ours");
    assertThat(first.getDouble("perSecond")).isEqualTo(20_000);
    assertThat(first.getJsonObject("scenario").getInteger("inFlight")).isEqualTo(64);
    assertThat(json.getJsonArray("figures").getJsonObject(0).getJsonArray("values"))
        .containsExactly(900.0, 1_500.0, 1_100.0);
    assertThat(json.getJsonArray("troubles").getString(0)).isEqualTo("jraft: it ended");
  }

  @Test
  void thePageIsSelfContainedAndEscapesItsInput() {
    String page = HtmlReport.of(report);
    assertThat(page)
        .startsWith("<!doctype html>")
        .contains("<svg", "Commands of 128 B, three JVMs", "&lt;two&gt;", "jraft: it ended")
        .doesNotContain("<two>", "http:", "https:", "<script", "<link", "NaN");
  }
}
