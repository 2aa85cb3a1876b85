package io.vertxraft.console.impl.text;

import io.vertxraft.RaftEvent;
import io.vertxraft.console.impl.outage.Outage;
import io.vertxraft.console.impl.outage.OutageSentence;
import io.vertxraft.impl.text.Words;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Formats outage reports as plain text or as a self-contained HTML page. */
public final class OutagePage {
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final String STYLE =
      """
      :root { color-scheme: light dark; }
      body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; }
      h2 { font-size: 1.1rem; margin: 2rem 0 .3rem; }
      table { border-collapse: collapse; width: 100%; font-size: .85rem; }
      td { padding: .15rem .6rem .15rem 0; vertical-align: top; overflow-wrap: anywhere; }
      td:first-child { font-variant-numeric: tabular-nums; white-space: nowrap; }
      summary { cursor: pointer; margin: .4rem 0; }
      """;

  private OutagePage() {}

  /** Returns one paragraph per outage. */
  public static String text(List<Outage> outages) {
    if (outages.isEmpty()) {
      return "No outage is known.\n";
    }
    StringBuilder text = new StringBuilder();
    for (Outage outage : outages) {
      text.append(moment(outage.fromMs()))
          .append(" UTC\n")
          .append(Words.plain(outage.text()))
          .append("\n\n");
    }
    return text.substring(0, text.length() - 1);
  }

  private static String moment(long timeMs) {
    return MOMENT.format(Instant.ofEpochMilli(timeMs));
  }

  /** Returns a page with each outage and its events. */
  public static String html(List<Outage> outages, String seenFrom, long nowMs) {
    StringBuilder page =
        new StringBuilder("<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n")
            .append("<meta name=\"viewport\" content=\"width=device-width\">\n")
            .append("<title>Outages</title>\n<style>\n")
            .append(STYLE)
            .append("</style>\n<h1>Outages</h1>\n<p>Reported by ")
            .append(escaped(seenFrom))
            .append(" at ")
            .append(moment(nowMs))
            .append(" UTC. All times are UTC.</p>\n");
    if (outages.isEmpty()) {
      page.append("<p>No outage is known.</p>\n");
    }
    outages.forEach(outage -> add(page, outage));
    return page.append("</html>\n").toString();
  }

  private static void add(StringBuilder page, Outage outage) {
    page.append("<section>\n<h2>")
        .append(moment(outage.fromMs()))
        .append("</h2>\n<p><strong>")
        .append(escaped(outage.headline()))
        .append(".</strong>");
    for (OutageSentence sentence : outage.sentences().subList(1, outage.sentences().size())) {
      page.append(' ').append(escaped(sentence.text())).append('.');
    }
    page.append("</p>\n<details>\n<summary>Events</summary>\n<table>\n");
    for (RaftEvent event : outage.events()) {
      page.append("<tr><td>")
          .append(CLOCK.format(Instant.ofEpochMilli(event.getTimeMs())))
          .append("<td>")
          .append(escaped(event.getNodeId()))
          .append("<td>term ")
          .append(event.getTerm())
          .append("<td>")
          .append(escaped(event.getCause() == null ? event.getType().name() : event.getCause()))
          .append("\n");
    }
    page.append("</table>\n</details>\n</section>\n");
  }

  /** Ids and causes are untrusted. */
  private static String escaped(String text) {
    return Words.plain(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
