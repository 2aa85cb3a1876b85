package io.vertxraft.impl.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A configured path means what its author meant, and never silently another data directory. */
class ConfigPathsTest {
  @TempDir Path directory;

  private OutsideOptions read(String content) throws IOException {
    Path file = Files.writeString(directory.resolve("n1.conf"), content);
    return OutsideOptions.read(
        "X_", Map.of(), List.of("--config", file.toString()), List.of("--id", "--data"));
  }

  private Path data(String content) throws IOException {
    return read(content).path("--data");
  }

  private Path filled(String name) throws IOException {
    Path data = Files.createDirectories(directory.resolve(name));
    Files.createFile(data.resolve("identity.json"));
    return data;
  }

  private String line(String rest) {
    return "data = " + directory.toString().replace('\\', '/') + "/" + rest;
  }

  static Stream<Arguments> paths() {
    return Stream.of(
        arguments("data = C:\\Users\\me\\data", "C:\\Users\\me\\data"),
        arguments("data = C:\\temp\\new\\users", "C:\\temp\\new\\users"),
        arguments("data = C:\\\\Users\\\\me", "C:\\Users\\me"),
        arguments("data = \"C:\\My Data\\n1\"  # quoted", "C:\\My Data\\n1"),
        arguments("data = C:\\raft\\", "C:\\raft\\"),
        arguments("data = ..\\raft", "..\\raft"),
        arguments("data = /srv/raft # the SSD", "/srv/raft"),
        arguments("data = /srv/raft ; the SSD", "/srv/raft"),
        arguments("data = /srv/raft\t// the SSD", "/srv/raft"),
        arguments("data\u00A0=\u00A0/srv/raft\u00A0", "/srv/raft"),
        arguments("data = /srv/raft#1", "/srv/raft#1"),
        arguments("data = '/srv/raft #1'", "/srv/raft #1"),
        arguments("data = /srv/\\\n  raft", "/srv/raft"),
        arguments("export X_DATA=/srv/raft", "/srv/raft"),
        arguments("data = file:///srv/my%20raft // the SSD", "/srv/my raft"),
        arguments("data: file:/srv/raft", "/srv/raft"),
        arguments("data = file:~/raft", System.getProperty("user.home") + "/raft"),
        arguments("data = ~/raft", System.getProperty("user.home") + "/raft"));
  }

  @ParameterizedTest
  @MethodSource("paths")
  void aPathIsReadAsWrittenAndLeavesTheNextLineAlone(String line, String path) throws IOException {
    OutsideOptions options = read(line + "\nid = n1\n");

    assertThat(options.path("--data")).isEqualTo(Path.of(path));
    assertThat(options.value("--id", ",")).isEqualTo("n1");
  }

  @Test
  void aFileWrittenByTheJdkKeepsItsMeaning() throws IOException {
    Properties properties = new Properties();
    properties.setProperty("data", "C:\\new\\a=b #1");
    Path file = directory.resolve("stored");
    try (Writer writer = Files.newBufferedWriter(file)) {
      properties.store(writer, null);
    }

    assertThat(data(Files.readString(file))).isEqualTo(Path.of("C:\\new\\a=b #1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"data\": \"C:\\temp\"}|control character",
        "{\"data\": \"C:\\Users\"}|write / or \\\\ for each backslash",
        "data = $HOME/raft|cannot be expanded",
        "data = %APPDATA%/raft|cannot be expanded",
        "data = ~bob/raft|cannot be expanded",
        "data = \u201C/srv/raft\u201D|quotation mark",
        "data = /srv/m\uFFFDller|UTF-8"
      })
  void anImplausiblePathIsRefused(String content, String message) {
    assertThatThrownBy(() -> data(content)).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"n1 # the SSD, n1 # the SSD", "a\\data, adata", "${ID}, ${ID}"})
  void theStartIsRefusedWhileTheDirectoryOfAnEarlierReleaseHoldsData(String written, String earlier)
      throws IOException {
    Path existing = filled(earlier);
    Files.createDirectory(directory.resolve("n1"));

    assertThatThrownBy(() -> data(line(written)))
        .hasMessageContainingAll("--data is", "'" + existing + "'", "move the data");
  }

  @Test
  void theStartSucceedsOnceTheDataHasMoved() throws IOException {
    Path meant = Files.move(filled("n1 # the SSD"), directory.resolve("n1"));
    Files.createDirectory(directory.resolve("n1 # the SSD"));

    assertThat(data(line("n1 # the SSD"))).isEqualTo(meant);
    assertThat(data(line("n1"))).isEqualTo(meant);
  }

  @Test
  void twoDirectoriesWithDataAreRefused() throws IOException {
    Path meant = filled("n1");
    assertThat(data(line("n1 # the SSD"))).isEqualTo(meant);
    Path earlier = filled("n1 # the SSD");

    assertThatThrownBy(() -> data(line("n1 # the SSD")))
        .hasMessageContainingAll("'" + meant + "'", "'" + earlier + "'", "both hold data");
  }
}
