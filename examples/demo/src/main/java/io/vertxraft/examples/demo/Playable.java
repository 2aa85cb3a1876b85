package io.vertxraft.examples.demo;

import io.vertx.core.Deployable;
import io.vertx.core.Future;

/** A demo as the command line drives it. The methods may be called on any thread. */
interface Playable extends Deployable {
  /** Completes with the exit code when everything is closed. */
  Future<Integer> ended();

  /** Prints a message above the status line. */
  void print(String message);

  /** Executes the action of a key. */
  void keyPressed(int key);

  /** Ends the demo as soon as it has started. */
  void interrupt();
}
