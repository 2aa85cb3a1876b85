package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.harness.Baselines;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Scripts of operators go on working. */
class EarlierReleaseTest {
  @ParameterizedTest
  @MethodSource("io.vertxraft.examples.harness.Baselines#commits")
  void everyCommandAndFlagOfAnEarlierReleaseIsThere(String release) throws Exception {
    CommandLine raftctl = RaftCtl.commandLine();
    List<String> gone = new ArrayList<>();
    for (String line : Files.readAllLines(Baselines.file(release, "flags.txt"))) {
      if (line.startsWith("raftctl ") && !isKnown(raftctl, line.split(" "))) {
        gone.add(line);
      }
    }
    assertThat(gone).isEmpty();
  }

  private static boolean isKnown(CommandLine raftctl, String... words) {
    CommandLine at = raftctl;
    for (int word = 1; word < words.length; word++) {
      if (words[word].startsWith("-")) {
        return at.getCommandSpec().findOption(words[word]) != null;
      }
      at = at.getSubcommands().get(words[word]);
      if (at == null) {
        return false;
      }
    }
    return true;
  }
}
