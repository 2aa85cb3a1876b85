package io.vertxraft.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.vertxraft.metrics.impl.Exposition;
import java.io.File;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The alert rules, as Prometheus' own tool understands them. It comes with Prometheus; the variable
 * PROMTOOL names one in an unusual place.
 */
@Tag("long")
class AlertRulesTest {
  private static final Path RULES = Path.of("..", "docs", "grafana", "vertx-raft-alerts.yml");
  private static final Path STORIES = Path.of("src", "test", "resources", "alert-stories.yml");

  private static Optional<Path> promtool = Optional.empty();

  @BeforeAll
  static void find() {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    Stream<Path> places =
        Pattern.compile(Pattern.quote(File.pathSeparator))
            .splitAsStream(path)
            .map(directory -> Path.of(directory, "promtool"));
    promtool =
        Stream.concat(Stream.ofNullable(System.getenv("PROMTOOL")).map(Path::of), places)
            .filter(Files::isExecutable)
            .findFirst();
  }

  private static void passes(String input, List<String> arguments) throws Exception {
    assumeTrue(
        promtool.isPresent(),
        "no promtool is on the PATH: install Prometheus, or name the tool in the variable PROMTOOL");
    Process process =
        new ProcessBuilder(
                Stream.concat(Stream.of(promtool.get().toString()), arguments.stream()).toList())
            .redirectErrorStream(true)
            .start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(StandardCharsets.UTF_8));
    }
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
  }

  @Test
  void prometheus_accepts_the_rules() throws Exception {
    passes("", List.of("check", "rules", RULES.toString()));
  }

  @Test
  void they_ring_when_something_is_wrong_and_only_then() throws Exception {
    passes("", List.of("test", "rules", STORIES.toString()));
  }

  @Test
  void prometheus_accepts_the_metrics() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
      RaftMetrics.bind(
              vertx, new Scripted(Scripted.leader()).node(), registry, new RaftMetricsOptions())
          .await();

      passes(Exposition.of(registry.scrape()), List.of("check", "metrics"));
    } finally {
      vertx.close().await();
    }
  }
}
