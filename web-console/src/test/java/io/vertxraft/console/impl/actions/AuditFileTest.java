package io.vertxraft.console.impl.actions;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class AuditFileTest {
  @TempDir Path directory;

  private static List<String> line(int sequence, int chars) {
    return List.of(JsonObject.of("sequence", sequence, "text", "x".repeat(chars)).encode());
  }

  @Test
  void twoBoundedFilesKeepTheNewestEntries() throws IOException {
    AuditFile file = new AuditFile(directory.resolve("audit"));
    for (int sequence = 1; sequence <= 7; sequence++) {
      file.append(line(sequence, AuditFile.BYTES_MAX / 4));
    }

    assertThat(directory.toFile().listFiles())
        .hasSize(2)
        .allMatch(kept -> kept.length() <= AuditFile.BYTES_MAX);
    assertThat(file.read()).map(e -> e.getInteger("sequence")).containsExactly(4, 5, 6, 7);
  }

  @Test
  void aFileThatCannotBeRotatedStillTakesEntries() throws IOException {
    Path obstacle = Files.createDirectories(directory.resolve("audit.1/open"));
    AuditFile file = new AuditFile(directory.resolve("audit"));
    for (int sequence = 1; sequence <= 4; sequence++) {
      file.append(line(sequence, AuditFile.BYTES_MAX / 4));
    }

    Files.delete(obstacle);
    Files.delete(obstacle.getParent());
    file.append(line(5, 1));

    assertThat(directory.resolve("audit")).content().hasLineCount(1);
    assertThat(file.read()).map(e -> e.getInteger("sequence")).containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void backupsDisplaceNoOtherEntry() throws IOException {
    Path path = directory.resolve("audit");
    AuditFile file = new AuditFile(path);
    file.append(line(1, 1));
    JsonObject backup =
        JsonObject.of("action", "backup", "outcome", "DONE", "text", "x".repeat(2_000));
    for (int first = 2; first < 5_000; first += 500) {
      file.append(
          IntStream.range(first, first + 500)
              .mapToObj(i -> backup.put("sequence", i).encode())
              .toList());
    }

    assertThat(file.read()).hasSizeLessThan(2_500);
    assertThat(AuditLog.newestOf(file.read()))
        .hasSize(AuditLog.ENTRIES_MAX)
        .map(entry -> entry.getInteger("sequence"))
        .isSorted()
        .startsWith(1)
        .endsWith(5_001);
  }

  @Test
  void aTornLineCostsNoOtherEntry() throws IOException {
    Path path = Files.writeString(directory.resolve("audit"), "{\"sequence\":1}\n[]\n{\"seque");
    AuditFile file = new AuditFile(path);

    file.append(line(2, 1));

    assertThat(file.read()).map(e -> e.getInteger("sequence")).containsExactly(1, 2);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
  void othersCannotReadANewFile(@TempDir Path shared) throws IOException {
    Path created = shared.resolve("audit.jsonl");

    new AuditFile(created).append(List.of("{}"));

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(created)))
        .startsWith("rw-")
        .endsWith("---");
  }
}
