package io.vertxraft.cli.impl.output;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;

/** Prints one JSON object per update. */
public final class JsonView implements WatchView {
  private final PrintWriter out;
  private final PrintWriter err;

  public JsonView(PrintWriter out, PrintWriter err) {
    this.out = out;
    this.err = err;
  }

  @Override
  public void show(StatusReport picture) {
    JsonObject state = picture.json();
    out.println(state.encode());
    out.flush();
  }

  @Override
  public void note(String text) {
    err.println(text);
    err.flush();
  }

  @Override
  public void close() {
    out.flush();
  }
}
