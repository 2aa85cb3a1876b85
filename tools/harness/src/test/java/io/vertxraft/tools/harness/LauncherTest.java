package io.vertxraft.tools.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LauncherTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path directory;

  /** Echoes its input, greets on standard error, and then exits with the given code or hangs. */
  static final class Child {
    private Child() {}

    public static void main(String[] arguments) throws Exception {
      System.in.transferTo(System.out);
      System.out.flush();
      System.err.print("hello " + System.getenv("NAME"));
      if (arguments[0].equals("hang")) {
        new CountDownLatch(1).await();
      }
      System.exit(Integer.parseInt(arguments[0]));
    }
  }

  private static Launcher child(String end) {
    return Launcher.jdkTool("java")
        .arguments(Launcher.LIGHT_JVM)
        .arguments("-cp", System.getProperty("java.class.path"), Child.class.getName(), end)
        .environment(Map.of("NAME", "n1"));
  }

  @Test
  void a_non_zero_exit_code_fails_a_checked_run_with_the_output() {
    assertThatIOException()
        .isThrownBy(() -> child("3").runChecked())
        .withMessageContainingAll("exited with code 3", "hello n1");
  }

  @Test
  void a_wait_fails_as_soon_as_the_process_exits() throws IOException {
    try (ManagedProcess process = child("4").start(directory.resolve("log"))) {
      assertThatIOException()
          .isThrownBy(() -> process.awaitOutput("ready", TIMEOUT))
          .withMessageContainingAll("exited with code 4 before the output 'ready'", "hello n1");
    }
  }

  @Test
  void a_process_that_hangs_times_out_and_is_killed_on_close() throws Exception {
    ManagedProcess process = child("hang").start(directory.resolve("log"));
    try (process) {
      process.awaitOutput("hello n1", TIMEOUT);

      assertThatIOException()
          .isThrownBy(() -> process.awaitOutput("ready", Duration.ZERO))
          .withMessageContaining("did not reach the output 'ready'");
      assertThatIOException()
          .isThrownBy(() -> process.awaitExit(Duration.ZERO))
          .withMessageContaining("did not exit");
    }
    assertThat(process.isAlive()).isFalse();
  }

  @Test
  void a_line_process_delivers_every_line_before_it_ends() throws Exception {
    List<String> lines = new CopyOnWriteArrayList<>();
    LineProcess child = LineProcess.start(child("0"), directory.resolve("log"), lines::add);
    try (ManagedProcess process = child.process()) {
      child.send("one");
      child.send("zwölf");
      child.closeInput();

      CountDownLatch ended = new CountDownLatch(1);
      child.onEnd(ended::countDown);
      assertThat(ended.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(child.hasEnded()).isTrue();
      assertThat(lines).containsExactly("one", "zwölf");
      assertThat(process.awaitExit(TIMEOUT)).isZero();
    }
  }

  @Test
  void a_piped_process_logs_only_its_errors() throws Exception {
    try (ManagedProcess process = child("0").startPiped(directory.resolve("log"))) {
      process.stdin().write("ping".getBytes(UTF_8));
      process.stdin().close();

      assertThat(new String(process.stdout().readAllBytes(), UTF_8)).isEqualTo("ping");
      assertThat(process.awaitExit(TIMEOUT)).isZero();
      assertThat(process.output()).contains("hello n1").doesNotContain("ping");
    }
  }
}
