package io.vertxraft.examples.endurance.group;

import io.vertxraft.examples.harness.Launcher;
import java.io.IOException;

/**
 * Runs system programs.
 *
 * @deprecated use {@link Launcher}
 */
@Deprecated
public final class Command {
  private Command() {}

  /** See {@link Launcher#runChecked}. */
  public static String run(String... command) throws IOException, InterruptedException {
    return Launcher.of(command).runChecked();
  }
}
