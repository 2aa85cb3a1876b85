package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.spi.StorageException;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small archive that unpacks to a huge or deeply nested manifest is refused in a small heap. */
@Tag("long")
class ArchiveBombTest {
  @TempDir Path directory;

  @Test
  void hostileManifestsAreRefused() throws Exception {
    Process child =
        TestLog.jvm(Verifier.class, List.of("-Xmx64m"))
            .arguments(
                archive("huge", " ".repeat(60_000_000)),
                archive("wide", "{\"files\":[" + "{},".repeat(1_500_000) + "{}]}"),
                archive("deep", "{\"files\":" + "[".repeat(10_000)))
            .startUnmanaged();
    String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(child.waitFor(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
    assertThat(output)
        .containsSubsequence("too long for this heap", "too many JSON values", "cannot be read");
  }

  private String archive(String name, String text) throws IOException {
    byte[] json = text.getBytes(StandardCharsets.UTF_8);
    String head =
        "vertx-raft-snapshot 1 " + HexFormat.of().formatHex(Digests.sha256().digest(json)) + "\n";
    Path file = directory.resolve(name);
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.putNextEntry(new ZipEntry("manifest"));
      zip.write(head.getBytes(StandardCharsets.UTF_8));
      zip.write(json);
    }
    return file.toString();
  }

  /** Prints why each archive is refused. */
  static final class Verifier {
    private Verifier() {}

    public static void main(String[] archives) throws IOException {
      for (String archive : archives) {
        try {
          SnapshotArchive.verify(Path.of(archive));
        } catch (StorageException e) {
          System.out.println(e.getMessage());
        }
      }
    }
  }
}
