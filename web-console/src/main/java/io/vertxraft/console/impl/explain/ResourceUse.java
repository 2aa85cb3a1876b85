package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.ProcessStatus;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.Sentence.Severity;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** How much of a limited resource a member uses. */
public record ResourceUse(long used, long max) {
  private static final int WARNING_PERCENT = 80;
  private static final int CRITICAL_PERCENT = 90;

  private static Optional<ResourceUse> of(long used, long max) {
    return used < 0 || max <= 0 ? Optional.empty() : Optional.of(new ResourceUse(used, max));
  }

  /** Garbage fills any heap, so only what survives a collection counts. */
  public static Optional<ResourceUse> heap(ProcessStatus process) {
    return of(
        Math.min(process.getHeapLiveBytes(), process.getHeapUsedBytes()),
        process.getHeapMaxBytes());
  }

  public static Optional<ResourceUse> disk(ProcessStatus process) {
    long free = process.getDiskFreeBytes();
    return of(free < 0 ? -1 : process.getDiskTotalBytes() - free, process.getDiskTotalBytes());
  }

  public static Optional<ResourceUse> descriptors(ProcessStatus process) {
    return of(process.getOpenFiles(), process.getOpenFilesMax());
  }

  /** Returns an alert for each resource of which a member uses 80 % or more. */
  public static List<Sentence> alerts(MemberReport member) {
    ProcessStatus process = member.status().getProcess();
    List<Sentence> alerts = new ArrayList<>();
    heap(process).ifPresent(use -> use.alert(alerts, member, "heap", use.bytes() + " after GC"));
    // Low disk space has its own finding.
    disk(process)
        .filter(use -> member.status().getStorageShortage() == null)
        .ifPresent(use -> use.alert(alerts, member, "disk", use.bytes()));
    descriptors(process)
        .ifPresent(
            use -> use.alert(alerts, member, "file descriptors", use.used + " of " + use.max));
    return alerts;
  }

  private String bytes() {
    return Words.bytes(used) + " of " + Words.bytes(max);
  }

  private void alert(List<Sentence> alerts, MemberReport member, String resource, String fact) {
    if (percent() >= WARNING_PERCENT) {
      alerts.add(
          Sentence.of(
              Severity.valueOf(level()),
              format("%s uses %d %% of its %s", member.nodeId(), percent(), resource),
              Explainer.fact(member, fact)));
    }
  }

  private int percent() {
    return (int) (100.0 * used / max);
  }

  private String level() {
    return percent() >= CRITICAL_PERCENT
        ? "CRITICAL"
        : percent() >= WARNING_PERCENT ? "WARNING" : "OK";
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put("used", used)
        .put("max", max)
        .put("free", max - used)
        .put("percent", percent())
        .put("level", level());
  }
}
