package io.vertxraft.tools.benchmark.reads;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ReadsCommandTest {
  private static final String THREE_FIGURES = " (\\| \\d[^|]+){3}";

  @Test
  @Tag("long")
  void aShortRunYieldsEveryFigure(@TempDir Path directory) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);

    int exitCode =
        new CommandLine(new ReadsCommand())
            .setOut(writer)
            .setErr(writer)
            .execute(
                "--rows=2000",
                "--rounds=1",
                "--millis=10",
                "--warm-up=0",
                "--jvm-option=-Xmx128m,-XX:TieredStopAtLevel=1",
                "--dir=" + directory);

    assertThat(exitCode).as(output::toString).isZero();
    for (Read read : Read.values()) {
      assertThat(output.toString()).containsPattern(Pattern.quote(read.title) + THREE_FIGURES);
    }
    for (Store store : Store.values()) {
      assertThat(output.toString()).containsPattern(Pattern.quote(store.title) + THREE_FIGURES);
    }
    assertThat(directory).isEmptyDirectory();
  }
}
