package io.vertxraft.cli.impl.output;

import io.vertx.core.json.JsonObject;
import java.util.List;

/** The status of a group or of a cluster of hosts, ready to be printed. */
public interface StatusReport {
  /** Returns the console's response. */
  JsonObject json();

  /** Returns the health, which determines the exit code. */
  String health();

  /** Returns the verdict and its cause in one line. */
  String headline();

  /** Returns the console's time of the status, in milliseconds since the epoch. */
  long timeMs();

  /** Returns the events included in the status, oldest first. */
  List<JsonObject> events();

  /** Returns the whole text, which begins with the headline. */
  List<String> lines();
}
