package io.vertxraft.examples.benchmark.server;

import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code --server}. */
final class ServerJar {
  @Option(
      names = "--server",
      defaultValue = "examples/kv/target/raft-kv.jar",
      description = "jar of the key-value server (${DEFAULT-VALUE})")
  private Path server;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /** Returns the jar, or fails with a remedy if it is missing. */
  Path require() {
    if (!Files.isRegularFile(server)) {
      throw new ParameterException(
          spec.commandLine(),
          "there is no key-value server at '"
              + server
              + "': build it, or name its jar by --server");
    }
    return server;
  }
}
