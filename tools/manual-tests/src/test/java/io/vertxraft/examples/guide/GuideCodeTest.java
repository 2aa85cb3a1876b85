package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guide shows the code that is tested here, word for word, without package and imports. */
class GuideCodeTest {
  private static final Path SOURCES = Path.of("src/test/java/io/vertxraft/examples/guide");

  @ParameterizedTest
  @CsvSource({
    "apply.md, Stock",
    "erasure.md, Newsletter",
    "guarantees.md, Transfers",
    "import-export.md, Customers",
    "import-export.md, CustomerExport",
    "import-export.md, CustomerImport",
    "multi-raft.md, TenantHost",
    "streams.md, BulkLoad",
    "streams.md, SettingsCache",
    "time.md, Presence",
    "typed.md, TypedCounter",
  })
  void theGuideShowsTheCodeThatIsTestedHere(String chapter, String name) throws IOException {
    String code = Files.readString(SOURCES.resolve(name + ".java"));
    String shown = code.substring(code.indexOf("\n\n", code.lastIndexOf("\nimport ")) + 2);

    assertThat(Files.readString(Path.of("../../docs/guide").resolve(chapter)))
        .contains("```java\n" + shown + "```");
  }

  @Test
  void theGuideShowsTheContractTestOfTheStorage() throws IOException {
    Path tests = Path.of("../../storage/src/test/java/io/vertxraft/leveldb");
    String code = Files.readString(tests.resolve("LevelDbStorageContractTest.java"));

    assertThat(Files.readString(Path.of("../../docs/guide/spi.md")))
        .contains("```java\n" + code.substring(code.indexOf("class ")) + "```");
  }

  @Test
  void theGuideShowsTheSnapshotsOfTheCounter() throws IOException {
    String code = Files.readString(SOURCES.resolve("Counter.java"));
    String methods = code.substring(code.indexOf("  @Override\n  public Future<Void> save"));
    String shown = methods.substring(0, methods.lastIndexOf('}')).replaceAll("(?m)^  ", "");

    assertThat(Files.readString(Path.of("../../docs/guide/snapshots.md")))
        .contains("```java\n" + shown + "```");
  }
}
