package io.vertxraft.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.calls.CallObservers.Outcome;
import io.vertxraft.metrics.impl.CallMeters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guide and the dashboard name what the registry has, under the names that Prometheus sees. */
class DocumentsTest {
  private static final Path DOCS = Path.of("..", "docs");
  private static final Pattern NAME = Pattern.compile("\\braft_[a-z_]+");
  private static final Pattern LABELS = Pattern.compile("(\\w+)(?:=~?|!~?)\"");

  private final Vertx vertx = Vertx.vertx();
  private final Set<String> names = new TreeSet<>();
  private final Set<String> labels = new TreeSet<>();

  @BeforeEach
  void scrape() throws Exception {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    RaftMetrics.bind(
            vertx, new Scripted(Scripted.leader()).node(), registry, new RaftMetricsOptions())
        .await();
    RaftMetrics.bind(vertx, new ScriptedHost(1).host(), registry, new RaftMetricsOptions()).await();
    CallMeters.bind(registry, Tags.empty(), this).ended(true, "deposit", Outcome.OK, 1);
    for (String line : registry.scrape().lines().filter(l -> !l.startsWith("#")).toList()) {
      names.add(line.substring(0, line.indexOf('{')));
      Matcher label = LABELS.matcher(line);
      while (label.find()) {
        labels.add(label.group(1));
      }
    }
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await();
  }

  private static Set<String> namesIn(String text) {
    Set<String> found = new TreeSet<>();
    Matcher matcher = NAME.matcher(text);
    while (matcher.find()) {
      found.add(matcher.group());
    }
    return found;
  }

  @Test
  void the_guide_lists_every_metric_and_no_other() throws IOException {
    Set<String> listed = new TreeSet<>();
    for (String line : Files.readAllLines(DOCS.resolve("guide/metrics.md"))) {
      Matcher row = Pattern.compile("^\\| (`raft_[^|]+)\\|.*").matcher(line);
      if (row.matches()) {
        listed.addAll(namesIn(row.group(1)));
      }
    }
    assertThat(listed).isEqualTo(names);
  }

  @Test
  void alerts_in_the_guide_query_metrics_that_exist() throws IOException {
    assertThat(names).containsAll(namesIn(Files.readString(DOCS.resolve("guide/monitoring.md"))));
  }

  @Test
  void alert_rules_query_metrics_and_labels_that_exist() throws IOException {
    String rules = Files.readString(DOCS.resolve("grafana/vertx-raft-alerts.yml"));
    assertThat(namesIn(rules)).hasSizeGreaterThan(10);
    // JobMetersTest of the coordination module checks its own names.
    assertThat(names).containsAll(namesIn(rules.replace("raft_coordination_", "")));
    Matcher label = LABELS.matcher(rules);
    while (label.find()) {
      assertThat(labels).contains(label.group(1));
    }
  }

  @Test
  void the_dashboard_queries_metrics_and_labels_that_exist() throws IOException {
    JsonObject dashboard =
        new JsonObject(Files.readString(DOCS.resolve("grafana/vertx-raft.json")));
    Set<String> asked = new TreeSet<>();
    int panels = 0;
    for (Object item : dashboard.getJsonArray("panels")) {
      JsonObject panel = (JsonObject) item;
      JsonArray targets = panel.getJsonArray("targets", new JsonArray());
      panels += targets.isEmpty() ? 0 : 1;
      for (Object target : targets) {
        String expression = ((JsonObject) target).getString("expr");
        assertThat(namesIn(expression)).as(expression).isNotEmpty();
        asked.addAll(namesIn(expression));
        Matcher label = LABELS.matcher(expression.replace("jvm_memory_used_bytes{area=", ""));
        while (label.find()) {
          assertThat(labels).as(expression).contains(label.group(1));
        }
      }
    }
    for (Object mark : dashboard.getJsonObject("annotations").getJsonArray("list")) {
      asked.addAll(namesIn(((JsonObject) mark).getString("expr")));
    }
    for (Object variable : dashboard.getJsonObject("templating").getJsonArray("list")) {
      asked.addAll(namesIn(((JsonObject) variable).encode()));
    }
    assertThat(panels).isGreaterThan(10);
    assertThat(names).containsAll(asked);
  }
}
