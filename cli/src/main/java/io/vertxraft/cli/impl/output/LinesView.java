package io.vertxraft.cli.impl.output;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.Locale;

/** One line for each change, for pipes and files. */
public final class LinesView implements WatchView {
  private final PrintWriter out;
  private String health = "";
  private String note = "";
  private long sequence = -1;

  public LinesView(PrintWriter out) {
    this.out = out;
  }

  @Override
  public void show(StatusReport picture) {
    boolean first = sequence < 0;
    for (JsonObject event : picture.events()) {
      long number = event.getLong("sequence", 0L);
      if (number > sequence) {
        sequence = number;
        if (!first) {
          out.println(StatusText.event(event));
        }
      }
    }
    sequence = Math.max(sequence, 0);
    // Ignore the ages in the headline, which change with every update.
    String now = picture.headline().replaceAll("\\d[\\d.,]* ?(ms|s|min|h|d)\\b", "#");
    if (!now.equals(health) || !note.isEmpty()) {
      out.printf(Locale.ROOT, "%s  %s%n", Timestamps.clock(picture.timeMs()), picture.headline());
      health = now;
      note = "";
    }
    out.flush();
  }

  @Override
  public void note(String text) {
    if (!text.equals(note)) {
      out.println(text);
      out.flush();
      note = text;
    }
  }

  @Override
  public void close() {
    out.flush();
  }
}
