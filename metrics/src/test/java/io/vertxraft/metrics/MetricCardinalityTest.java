package io.vertxraft.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.tools.verification.bugs.BugPlanter;
import io.vertxraft.tools.verification.bugs.PlantedBug;
import io.vertxraft.tools.verification.bugs.ProductSources;
import io.vertxraft.tools.verification.bugs.SourceEdit;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The injected bug of hosts that the simulator cannot find because it has no metrics. */
@Tag("integration")
class MetricCardinalityTest {
  private static final PlantedBug GROUP_LABEL_BY_DEFAULT =
      new PlantedBug(
          "group-label-by-default",
          "redpanda 15811",
          "Without an allow-list, every group has its own series.",
          List.of(
              new SourceEdit(
                  RaftHostMetrics.class.getName(),
                  "options.getGroups())",
                  """
                  host.listGroups(new GroupFilter()).result().groups().stream()
                      .map(io.vertxraft.GroupInfo::groupId).toList())""")),
          null,
          "bounded series",
          null);

  /** Returns whether the number of series grows with the groups, under the default options. */
  public static final class SeriesGrow implements BooleanSupplier {
    @Override
    public boolean getAsBoolean() {
      Vertx vertx = PausingClock.install(Vertx.vertx());
      try {
        return series(vertx, 3) > series(vertx, 1);
      } finally {
        vertx.close().await();
      }
    }

    private static int series(Vertx vertx, int groups) {
      MeterRegistry registry = new SimpleMeterRegistry();
      RaftMetrics.bind(vertx, new ScriptedHost(groups).host(), registry, new RaftMetricsOptions())
          .await();
      return registry.getMeters().size();
    }
  }

  @Test
  void the_product_passes_the_check() {
    assertThat(new SeriesGrow().getAsBoolean()).isFalse();
  }

  @Test
  void the_check_finds_a_group_label_by_default() throws ReflectiveOperationException {
    BugPlanter planter = new BugPlanter(ProductSources.directory(Path.of("src/main/java")));
    Class<?> check =
        planter.plant(GROUP_LABEL_BY_DEFAULT).loader().loadClass(SeriesGrow.class.getName());

    assertThat(((BooleanSupplier) check.getConstructor().newInstance()).getAsBoolean()).isTrue();
  }
}
