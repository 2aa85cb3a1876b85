package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.vertxraft.examples.harness.Launcher;
import io.vertxraft.server.impl.config.Exposure;
import io.vertxraft.server.impl.config.ServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The secrets that the command in a README creates. */
final class Secrets {
  private static final Pattern COMMAND = Pattern.compile("create-secrets.sh secrets (\\S+) (\\S+)");

  private Secrets() {}

  private static Matcher command(Path readme) throws IOException {
    Matcher command = COMMAND.matcher(Files.readString(readme));
    assertThat(command.find()).as("%s runs create-secrets.sh", readme).isTrue();
    return command;
  }

  /** Runs the README's command, with another directory. */
  static void create(Path directory, Path readme) throws IOException, InterruptedException {
    Matcher command = command(readme);
    Launcher.of("./create-secrets.sh", directory.toString(), command.group(1), command.group(2))
        .runChecked();
  }

  /** Creates files with the names of those in {@code secrets/server}; each contains its name. */
  static void createPlaceholders(Path directory, Path readme) {
    assertDoesNotThrow(
        () -> {
          Files.createDirectories(directory);
          for (String name : serverFiles(readme)) {
            Files.writeString(directory.resolve(name), name);
          }
        });
  }

  /** Returns the names of the files in {@code secrets/server}. */
  static List<String> serverFiles(Path readme) throws IOException {
    List<String> names =
        new ArrayList<>(List.of("ca.crt", "https.crt", "https.key", "credentials"));
    for (String id : command(readme).group(1).split(",", -1)) {
      names.addAll(List.of(id + ".crt", id + ".key"));
    }
    return names;
  }

  static void assertProtected(ServerOptions options) {
    assertThat(Exposure.check(options)).isEmpty();
    assertThat(options.peers().getKeyCertOptions()).isNotNull();
    assertThat(options.http().tls()).isNotNull();
    assertThat(options.http().access().getCredentialsFile()).isNotNull();
  }
}
