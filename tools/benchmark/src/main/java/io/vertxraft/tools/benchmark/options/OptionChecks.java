package io.vertxraft.tools.benchmark.options;

import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A mixin that refuses invalid options as usage errors of its command. */
@Command
public final class OptionChecks {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Returns a value if it is within inclusive bounds. */
  public int within(String option, int value, int min, int max) {
    if (value < min || value > max) {
      throw invalid(option + " must be " + min + " to " + max + ", not " + value);
    }
    return value;
  }

  /** Requires that an option names an existing directory. */
  public void directory(String option, Path value) {
    if (!Files.isDirectory(value)) {
      throw invalid(option + " is " + value + ", which is not a directory: create it first");
    }
  }

  /** Returns a usage error. */
  public ParameterException invalid(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
