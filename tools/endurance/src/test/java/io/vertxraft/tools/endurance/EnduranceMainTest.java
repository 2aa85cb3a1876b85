package io.vertxraft.tools.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class EnduranceMainTest {
  @TempDir Path directory;

  private final StringWriter errors = new StringWriter();

  private Settings settings(String... more) throws IOException {
    EnduranceMain main = new EnduranceMain();
    new CommandLine(main).parseArgs(arguments(more));
    return main.settings();
  }

  private String[] arguments(String... more) throws IOException {
    Path jar = directory.resolve("kv.jar");
    Files.writeString(jar, "");
    List<String> all = new ArrayList<>(List.of("--server", jar.toString()));
    all.addAll(List.of("--data", directory.toString()));
    all.addAll(List.of(more));
    return all.toArray(String[]::new);
  }

  @Test
  void events_are_chosen_or_left_out_by_name() throws IOException {
    assertThat(settings("--events", "kill,pause").events()).containsExactly("kill", "pause");
    assertThat(settings("--events=-kill,-pause").events())
        .contains("restart")
        .doesNotContain("kill", "pause");
    assertThat(settings().events()).contains("kill", "pause", "update", "refill");
  }

  @Test
  void the_command_that_repeats_a_run_gives_the_same_settings() throws IOException {
    String old = "--old-server=" + directory.resolve("kv.jar");
    Settings once =
        settings(
            "--seed",
            "7",
            "--keys",
            "500",
            "--refills",
            "2",
            "--rate",
            "40",
            "--events=-full-disk",
            old,
            old);
    List<String> words = new ArrayList<>(List.of(once.command(7, false).split(" ")));
    words.subList(0, words.indexOf("--seed")).clear();

    EnduranceMain main = new EnduranceMain();
    new CommandLine(main).parseArgs(words.toArray(String[]::new));

    Settings again = main.settings();
    assertThat(again.command(7, false)).isEqualTo(once.command(7, false));
    assertThat(again.scenarios()).isFalse();
    assertThat(again.earlier()).hasSize(2);
    assertThat(again.events()).isEqualTo(once.events());
    assertThat(again.keys()).isEqualTo(500);
    assertThat(again.refills()).isEqualTo(2);
    assertThat(again.rate()).isEqualTo(40);
  }

  @Test
  void wrong_usage_names_option_and_value() throws IOException {
    assertThat(run("--events", "flood")).isEqualTo(2);
    assertThat(errors.toString())
        .contains("--events: unknown event 'flood'; expected one of snapshot,");
    assertThat(run("--members", "2")).isEqualTo(2);
    assertThat(errors.toString()).contains("--members: '2' is not between 3 and 9");
    assertThat(run("--old-server", "nowhere.jar")).isEqualTo(2);
    assertThat(errors.toString()).contains("--old-server: 'nowhere.jar' is not a file");
  }

  private int run(String... more) throws IOException {
    return new CommandLine(new EnduranceMain())
        .setErr(new PrintWriter(errors, true))
        .execute(arguments(more));
  }
}
