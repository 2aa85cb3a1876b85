package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that may open no more files says so, and goes on when it may again. */
@Tag("long")
class FileLimitTest {
  private static final int BEFORE = 20;
  private static final int AFTER = 100;

  @TempDir Path directory;

  @Test
  void writesWaitWhileNoFileCanBeOpenedAndContinueByThemselves() throws Exception {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "limits are set as on Linux");
    Shell.assumeWorks("prlimit", "--version");
    Path data = directory.resolve("data");
    Process writer =
        TestLog.jvm(FewFilesWriter.class, List.of()).arguments(data.toString()).startUnmanaged();
    long last = 0;
    try (BufferedReader lines = writer.inputReader()) {
      last = acknowledged(lines, BEFORE);
      String before = limit(writer, "--output=SOFT", "--noheadings", "--nofile");
      limit(writer, "--nofile=5:");
      String low = said(lines, "LOW");
      assertThat(low).contains("oo many open files").contains("the limit of open files");
      limit(writer, "--nofile=" + before + ":");
      assertThat(said(lines, "ENOUGH")).isNotNull();
      last = acknowledged(lines, last + AFTER);
    } finally {
      writer.toHandle().destroyForcibly();
      writer.waitFor();
    }
    LevelDbStorage storage = LevelDbStorage.create(TestLog.options(data));
    assertThat(TestLog.open(storage).recovered().lastIndex()).isGreaterThanOrEqualTo(last);
    TestLog.await(storage.close());
  }

  /** The next line that begins with a word; acknowledgements come between. */
  private static String said(BufferedReader lines, String word) throws IOException {
    String line = lines.readLine();
    while (line != null && !line.startsWith(word)) {
      line = lines.readLine();
    }
    return line;
  }

  private static String limit(Process process, String... options) throws Exception {
    String[] command = new String[options.length + 3];
    command[0] = "prlimit";
    command[1] = "--pid";
    command[2] = Long.toString(process.pid());
    System.arraycopy(options, 0, command, 3, options.length);
    return Shell.run(command).strip();
  }

  private static long acknowledged(BufferedReader lines, long atLeast) throws IOException {
    long last = 0;
    while (last < atLeast) {
      last = Long.parseLong(lines.readLine());
    }
    return last;
  }
}
