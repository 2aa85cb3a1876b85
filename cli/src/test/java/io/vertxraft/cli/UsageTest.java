package io.vertxraft.cli;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.cli.impl.ExitCodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Whoever types something wrong reads in the first line what it was, and where it stands. */
class UsageTest {
  @TempDir Path directory;
  private final Map<String, String> environment = new TreeMap<>();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... args) {
    CommandLine raftctl =
        RaftCtl.commandLine(args)
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true));
    int code = RaftCtl.prepare(raftctl, args, environment);
    return code == ExitCodes.OK ? raftctl.execute(args) : code;
  }

  private String firstError() {
    return err.toString().lines().findFirst().orElse("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "status --colour red|raftctl: Unknown options: '--colour', 'red'",
        "storage verfy x|raftctl: Unmatched arguments from index 1: 'verfy', 'x'",
        "log --limit many|raftctl: Invalid value for option '--limit': 'many' is not an int",
        "storage verify /no/such|raftctl: '/no/such' is not a directory",
        "status --url https://h/ --cacert /no.crt|raftctl: --cacert '/no.crt' cannot"
            + " be read: '/no.crt' does not exist",
        "snapshot import pom.xml x --cluster-id a/b --group-id g --node-id n --member n|raftctl:"
            + " --cluster-id 'a/b' is not valid: use 1 to 64 characters of A-Z a-z 0-9 . _ -",
        "certs pom.xml --members n1|raftctl: 'pom.xml' is a file: specify a directory",
        "snapshot|raftctl: a subcommand is missing: use take, list, verify, rows, export or import",
      })
  void the_first_line_reports_what_is_wrong(String line, String message) {
    assertThat(run(line.split(" "))).isEqualTo(ExitCodes.USAGE);

    assertThat(firstError()).isEqualTo(message);
  }

  @Test
  void options_may_stand_in_the_environment_or_in_a_file() throws IOException {
    environment.put("RAFTCTL_CONFIG", file("url: ftp://x\ntimeout: 5s").toString());
    assertThat(run("status")).isEqualTo(ExitCodes.USAGE);
    assertThat(firstError()).contains("'ftp://x' does not begin with http:// or https://");

    err.getBuffer().setLength(0);
    environment.put("RAFTCTL_TIMEOUT", "soon");
    assertThat(run("status", "--url", "http://127.0.0.1:1/")).isEqualTo(ExitCodes.USAGE);
    assertThat(firstError())
        .isEqualTo(
            "raftctl: --timeout is soon: use 1 to 86400 seconds (--timeout is the environment"
                + " variable RAFTCTL_TIMEOUT)");
  }

  @Test
  void a_switch_in_the_environment_is_read_as_people_write_it() {
    environment.put("RAFTCTL_JSON", "perhaps");
    assertThat(run("status")).isEqualTo(ExitCodes.USAGE);
    assertThat(firstError()).contains("--json is 'perhaps': use true or false", "RAFTCTL_JSON");
  }

  @Test
  void a_file_with_an_unknown_option_is_refused() throws IOException {
    Path file = file("urll=http://x");

    assertThat(run("status", "--config", file.toString())).isEqualTo(ExitCodes.USAGE);
    assertThat(firstError())
        .isEqualTo(
            format(
                "raftctl: configuration file '%s', line 1: unknown option 'urll'; did you mean 'url'?",
                file));
  }

  private Path file(String content) throws IOException {
    return Files.writeString(directory.resolve("raftctl.conf"), content);
  }

  @Test
  void the_help_has_a_whole_sentence_for_each_command() {
    RaftCtl.commandLine()
        .getSubcommands()
        .forEach(
            (name, command) -> {
              String first = command.getCommandSpec().usageMessage().description()[0];
              assertThat(name.equals("help") || first.endsWith(".")).as(name).isTrue();
            });
  }

  @Test
  void a_command_that_is_loaded_alone_accepts_the_options_of_others_in_a_file() throws IOException {
    environment.put("RAFTCTL_CONFIG", file("url: ftp://x\ncluster-id: shop").toString());
    String[] args = {"status"};
    CommandLine raftctl = RaftCtl.commandLine(args).setErr(new PrintWriter(err, true));

    assertThat(raftctl.getSubcommands()).containsOnlyKeys("status");
    assertThat(RaftCtl.execute(raftctl, args, environment)).isEqualTo(ExitCodes.USAGE);
    assertThat(firstError()).contains("'ftp://x' does not begin with");
  }

  @Test
  void the_script_of_a_shell_knows_commands_and_options() {
    assertThat(run("completion")).isZero();

    assertThat(out.toString()).contains("complete -F _complete_raftctl").contains("what-if");
  }
}
