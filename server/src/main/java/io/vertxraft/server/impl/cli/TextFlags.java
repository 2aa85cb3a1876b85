package io.vertxraft.server.impl.cli;

import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Declares flags whose value is a text or a path. */
public final class TextFlags {
  private TextFlags() {}

  /** Adds an option. */
  public static void add(
      CommandSpec spec, String name, String label, boolean required, String description) {
    spec.addOption(option(name, label, required, description).build());
  }

  /** Adds an option with shell completion of file names. */
  public static void addPath(
      CommandSpec spec, String name, String label, boolean required, String description) {
    spec.addOption(option(name, label, required, description).type(Path.class).build());
  }

  static OptionSpec.Builder option(
      String name, String label, boolean required, String description) {
    return OptionSpec.builder(name)
        .paramLabel(label)
        .type(String.class)
        .required(required)
        // Ids and addresses may contain text that picocli would interpolate.
        .description(description.replace("%", "%%"));
  }
}
