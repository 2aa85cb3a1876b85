package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.vertxraft.server.impl.config.Exposure;
import io.vertxraft.server.impl.config.ServerOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The secrets that the command in the text of a README creates. */
final class Secrets {
  private static final Pattern COMMAND =
      Pattern.compile("create-secrets.sh \\$?secrets (\\S+) (\\S+)");

  private Secrets() {}

  private static Matcher command(String readme) {
    Matcher command = COMMAND.matcher(readme);
    assertThat(command.find()).as("the instructions run create-secrets.sh").isTrue();
    return command;
  }

  /** Returns the first name of the HTTPS certificate. */
  static String hostName(String readme) {
    return command(readme).group(2).split(",", 2)[0];
  }

  /** Creates files with the names of those in {@code secrets/server}; each contains its name. */
  static void createPlaceholders(Path directory, String readme) {
    assertDoesNotThrow(
        () -> {
          Files.createDirectories(directory);
          for (String name : serverFiles(readme)) {
            Files.writeString(directory.resolve(name), name);
          }
        });
  }

  /** Returns the names of the files in {@code secrets/server}. */
  static List<String> serverFiles(String readme) {
    List<String> names =
        new ArrayList<>(
            List.of("ca.crt", "client.crt", "client.key", "https.crt", "https.key", "credentials"));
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
