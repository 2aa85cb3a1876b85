package io.vertxraft.coordination.guide;

import io.vertx.core.Future;
import io.vertxraft.coordination.Coordination;
import java.time.Instant;
import java.util.function.BiFunction;

/** Writes a report every night, on one node. */
public class Reports {
  public static Future<Void> schedule(
      Coordination coordination, BiFunction<Instant, Long, Future<Void>> report) {
    return coordination
        .job("report")
        .cron("0 3 * * *", "Europe/Berlin")
        .run(run -> report.apply(run.time(), run.fencingToken()));
  }
}
