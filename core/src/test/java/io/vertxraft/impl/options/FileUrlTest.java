package io.vertxraft.impl.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileUrlTest {
  @ParameterizedTest
  @CsvSource({
    "file:/srv/raft, /srv/raft, /srv/raft",
    "FILE:///srv/raft, /srv/raft, /srv/raft",
    "file://localhost/srv/raft, /srv/raft, /srv/raft",
    "file:./data, ./data, ./data",
    "file:/a b%20c+d%2525%C3%A9, /a b c+d%25\u00E9, /a b c+d%25\u00E9",
    "file:/C:/raft, /C:/raft, C:/raft",
    "file:///c%3A/raft, /c:/raft, c:/raft",
    "file://C:/raft, //C:/raft, C:/raft",
    "file:C:\\raft, C:\\raft, C:\\raft",
    "file:////server/share, //server/share, //server/share",
    "./file:/100%, ./file:/100%, ./file:/100%"
  })
  void aUrlNamesAPath(String url, String onUnix, String onWindows) {
    assertThat(FileUrl.toPath("data", url, false)).isEqualTo(onUnix);
    assertThat(FileUrl.toPath("data", url, true)).isEqualTo(onWindows);
  }

  @Test
  void onlyWindowsReachesAnotherHost() {
    assertThat(FileUrl.toPath("data", "file://srv/raft", true)).isEqualTo("//srv/raft");
    assertThatThrownBy(() -> FileUrl.toPath("data", "file://srv/raft", false))
        .hasMessageContainingAll("data is 'file://srv/raft'", "host 'srv'", "file:///");
  }

  @ParameterizedTest
  @CsvSource({
    "file:/100%, write %25",
    "file:/a#1, write %23",
    "file:/a?b, write %3F",
    "file:/a%FF, undecodable",
    "file:/a%00, control character",
    "file:${HOME}/a, cannot be expanded",
    "file://, it is empty"
  })
  void aMistakeIsRefusedWithItsRemedy(String url, String remedy) {
    assertThatThrownBy(() -> ConfiguredPath.resolve("data", url, ""))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("data is '" + url + "'", remedy);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a name cannot contain a colon")
  void dataUnderTheLiteralNameIsRefusedWithBothPaths() throws IOException {
    Path wrong = Files.createTempDirectory(Path.of(""), "file:");
    String url = wrong.toString();
    Path meant = Path.of(url.substring("file:".length()));
    Path content = wrong.resolve("identity.json");
    try {
      assertThat(ConfiguredPath.resolve("data", url, url)).isEqualTo(meant);
      Files.createFile(content);

      assertThatThrownBy(() -> ConfiguredPath.resolve("data", url, ""))
          .hasMessageContainingAll(
              "'" + meant.toAbsolutePath() + "'", "'" + wrong.toAbsolutePath() + "'");
      assertThatThrownBy(() -> ConfiguredPath.resolve("data", "file:/x", url))
          .hasMessageContaining("'" + wrong.toAbsolutePath() + "'");
      assertThat(ConfiguredPath.resolve("data", "./" + url, "")).isEqualTo(Path.of(".", url));
    } finally {
      Files.deleteIfExists(content);
      Files.delete(wrong);
    }
  }
}
