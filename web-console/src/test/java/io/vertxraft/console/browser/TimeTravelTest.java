package io.vertxraft.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import io.vertxraft.tools.harness.Baselines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@BrowserTest
class TimeTravelTest {
  private static final Pattern PAST = Pattern.compile("past");

  private static final String HOSTILE = "<img src=x onerror=document.title='hacked'>";

  @Test
  void a_failover_is_revisited_by_url_and_in_a_bundle(
      Visitor visitor, PageServer server, @TempDir Path directory) {
    try (LiveGroup group = new LiveGroup(server, "travel", null, LiveGroup.SLOW_MS)) {
      String leader = group.leader();
      visitor.opens(group.pageOfFollower());
      Locator shownLeader = visitor.at("#figures [data-key=leader] strong");
      assertThat(visitor.at(".banner-state")).hasText("Healthy");

      PageServer.await(group.kill(leader));
      String successor = group.leader();
      assertThat(shownLeader).hasText(successor);
      assertThat(visitor.at("#track .band[data-key^=ooutage]")).hasCount(1);

      visitor.page().keyboard().press("Home");
      assertThat(visitor.at("body")).hasClass(PAST);
      assertThat(shownLeader).not().hasText(successor);
      String meta = visitor.at("#banner .meta").textContent().replaceAll(", .*", "");
      visitor.opensTab("Replication");
      assertThat(visitor.page().url()).matches(".*#replication\\?at=\\d+");
      visitor.page().reload();
      assertThat(visitor.at("#banner .meta")).containsText(meta);
      visitor.page().keyboard().press("t");
      assertThat(visitor.at(".banner-state")).not().hasText("Healthy");

      visitor.at("#live").click();
      assertThat(visitor.at("body")).not().hasClass(PAST);
      assertThat(visitor.page().url()).doesNotContain("at=");

      Path bundle = download(visitor, directory);
      visitor.opens(server.preview("healthy", 5));
      visitor.at("#file").setInputFiles(bundle);
      assertThat(visitor.at("#link")).hasText("Bundle");
      assertThat(visitor.opensTab("Incidents").at("#outages-report"))
          .containsText(successor + " won term");
    }
  }

  private static Path download(Visitor visitor, Path directory) {
    Download download =
        visitor.page().waitForDownload(visitor.opensTab("Admin").at("#save")::click);
    Path bundle = directory.resolve("raft.zip");
    download.saveAs(bundle);
    return bundle;
  }

  /** Those releases wrote the files, for a group whose leader had been killed. */
  @ParameterizedTest
  @MethodSource("io.vertxraft.tools.harness.Baselines#commits")
  void a_bundle_of_an_earlier_release_opens_on_every_tab(
      String release, Visitor visitor, PageServer server) {
    String condition = Baselines.since("9bddcff8").contains(release) ? "Down" : "Unreachable";
    visitor.opens(server.preview("healthy", 5));
    visitor.at("#file").setInputFiles(Baselines.file(release, "bundle.zip"));

    assertThat(visitor.at(".banner-state")).hasText("Degraded");
    assertThat(visitor.at("#nodes tbody tr")).hasCount(3);
    assertThat(visitor.at("#nodes tbody tr").first()).containsText(condition);
    assertThat(visitor.at("#figures")).containsText("2 of 3");
    assertThat(visitor.at(".alert").first()).isVisible();
    visitor.photographs("bundle-" + release);
    assertThat(visitor.opensTab("Metrics").at(".chart[data-key='Disk sync p99'] .chart-key li"))
        .hasCount(3);
    assertThat(visitor.opensTab("Replication").at(".ruler")).hasCount(3);
    visitor.opensTab("Incidents");
    assertThat(visitor.opensTab("Events").at("#events")).containsText("leads term");
    assertThat(visitor.opensTab("Admin").at("#membership tbody tr")).hasCount(3);
    visitor.page().keyboard().press("Home");
    visitor.page().keyboard().press("m");
    assertThat(visitor.at("#member-body")).containsText("Term");
  }

  @Test
  void a_bundle_opens_without_its_member_and_its_content_is_text(
      Visitor visitor, PageServer server, @TempDir Path directory) throws IOException {
    visitor.opens(server.preview("degraded", 3));
    assertThat(visitor.at(".banner-state")).hasText("Degraded");
    Path hostile = directory.resolve("hostile.zip");
    rewrite(download(visitor, directory), hostile, "\"n3\"", "\"" + HOSTILE + "\"");

    // A page whose own member is somebody else: everything comes from the file.
    visitor.opens(server.preview("healthy", 5));
    visitor.at("#file").setInputFiles(hostile);

    assertThat(visitor.at("#link")).hasText("Bundle");
    assertThat(visitor.at("#banner .meta")).containsText("hostile.zip: seen from n1 at");
    assertThat(visitor.at(".banner-state")).hasText("Degraded");
    assertThat(visitor.at("#topology .node")).hasCount(3);
    visitor.at("#topology .node").last().press("Enter");
    assertThat(visitor.at("#member-title")).hasText(HOSTILE);
    visitor.page().keyboard().press("Escape");
    assertThat(visitor.at("body img")).hasCount(0);
    assertThat(visitor.page().title()).doesNotContain("hacked");
    assertThat(visitor.at("#track").boundingBox().width).as("the bar of time").isGreaterThan(500);
    assertThat(visitor.opensTab("Admin").at("[data-action], #save")).hasCount(0);
  }

  @Test
  void a_file_that_is_no_bundle_is_refused_in_words(
      Visitor visitor, PageServer server, @TempDir Path directory) throws IOException {
    visitor.opens(server.preview("healthy", 3));
    Path text = Files.writeString(directory.resolve("notes.zip"), "x".repeat(500));
    visitor.at("#file").setInputFiles(text);
    assertThat(visitor.at("#notice"))
        .containsText("notes.zip cannot be opened: this is not a complete ZIP file");

    Path other = directory.resolve("other.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(other))) {
      zip.putNextEntry(new ZipEntry("manifest.json"));
      zip.write("{\"format\": \"holiday\"}".getBytes(StandardCharsets.UTF_8));
    }
    visitor.at("#file").setInputFiles(other);
    assertThat(visitor.at("#notice")).containsText("its format is 'holiday'");
    assertThat(visitor.at("#link")).hasText("Connected");
  }

  private static void rewrite(Path from, Path to, String old, String replacement)
      throws IOException {
    try (ZipInputStream in = new ZipInputStream(Files.newInputStream(from));
        ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(to))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        out.putNextEntry(new ZipEntry(entry.getName()));
        String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        out.write(text.replace(old, replacement).getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
