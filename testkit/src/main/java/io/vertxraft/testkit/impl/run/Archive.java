package io.vertxraft.testkit.impl.run;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The content of an online backup.
 *
 * @param files by name
 */
record Archive(SnapshotManifest manifest, Map<String, Buffer> files) {
  /**
   * Unpacks the bytes of a {@link io.vertxraft.Backup}.
   *
   * @throws IOException if they are not a complete archive
   */
  static Archive unpack(Buffer bytes) throws IOException {
    Map<String, Buffer> entries = new HashMap<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes.getBytes()))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        entries.put(entry.getName(), Buffer.buffer(zip.readAllBytes()));
      }
    }
    SnapshotManifest manifest = SnapshotManifest.decode(entry(entries, "manifest"));
    Map<String, Buffer> files = new LinkedHashMap<>();
    for (SnapshotFile file : manifest.files()) {
      files.put(file.name(), entry(entries, "files/" + file.name()));
    }
    return new Archive(manifest, files);
  }

  private static Buffer entry(Map<String, Buffer> entries, String name) throws IOException {
    if (!entries.containsKey(name)) {
      throw new IOException("the archive lacks " + name);
    }
    return entries.get(name);
  }
}
