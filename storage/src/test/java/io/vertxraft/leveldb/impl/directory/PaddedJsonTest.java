package io.vertxraft.leveldb.impl.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PaddedJsonTest {
  private static final int SECTOR = 512;

  @TempDir Path home;
  private Path path;
  private PaddedJson file;

  @BeforeEach
  void create() {
    path = home.resolve("file.json");
    file = new PaddedJson(home, path);
  }

  private static JsonObject groups(int from, int to, String value) {
    JsonObject groups = new JsonObject();
    for (int i = from; i < to; i++) {
      groups.put("group-" + i, value);
    }
    return groups;
  }

  private static JsonObject content(JsonObject groups) {
    return new JsonObject().put("version", 1).put("groups", groups).put("empty", new JsonObject());
  }

  @Test
  void theFileIsReplacedOnlyWhenItHasGrownByAFactor() throws IOException {
    file.replace(content(groups(0, 250, "value")));
    int replacements = 0;
    for (int i = 250; i < 2_000; i += 25) {
      if (!file.add(Map.of("groups", groups(i, i + 25, "value")))) {
        file.replace(content(groups(0, i + 25, "value")));
        replacements++;
      }
    }
    assertThat(replacements).isBetween(1, 4);
    assertThat(new JsonObject(Files.readString(path)))
        .isEqualTo(content(groups(0, 2_000, "value")));
  }

  @Test
  void aChangeThatDoesNotFitWritesNothing() throws IOException {
    for (Map<String, JsonObject> change :
        List.of(
            Map.of("groups", groups(0, 1, "x".repeat(SECTOR))),
            Map.of("groups", groups(0, 1, "new"), "empty", groups(0, 1, "new")))) {
      file.replace(content(groups(0, 250, "value")));
      byte[] before = Files.readAllBytes(path);
      assertThat(file.add(change)).isFalse();
      assertThat(path).hasBinaryContent(before);
    }
  }

  @Test
  void theFileIsValidWhicheverSectorsAPowerFailureLoses() throws IOException {
    file.replace(content(groups(0, 250, "old value")));
    byte[] before = Files.readAllBytes(path);
    assertThat(file.add(Map.of("groups", groups(0, 100, "new value")))).isTrue();
    byte[] after = Files.readAllBytes(path);
    assertThat(new JsonObject(new String(after, UTF_8)).getJsonObject("groups"))
        .isEqualTo(groups(0, 250, "old value").mergeIn(groups(0, 100, "new value")));
    int first = Arrays.mismatch(before, after) / SECTOR;
    for (int lost = 0; lost < 1 << 7; lost++) {
      byte[] mixed = after.clone();
      for (int sector = 0; sector < 7; sector++) {
        if ((lost >> sector & 1) != 0) {
          int at = (first + sector) * SECTOR;
          System.arraycopy(before, at, mixed, at, SECTOR);
        }
      }
      assertThat(new JsonObject(new String(mixed, UTF_8)).getJsonObject("groups").getMap())
          .hasSize(250)
          .allSatisfy((id, value) -> assertThat(value).isIn("old value", "new value"));
    }
  }
}
