package io.vertxraft.scenarios.hosts;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.GroupOptions;
import io.vertxraft.impl.backup.ChunkReader;
import io.vertxraft.impl.backup.Upload;
import io.vertxraft.runtime.host.HostBackups;
import io.vertxraft.runtime.host.HostRuntime;
import io.vertxraft.runtime.host.backup.GroupBackup;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.tools.verification.host.SimHosts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.ZipInputStream;

/** Takes backups of simulated hosts, and restores them. */
final class HostedBackups {
  private HostedBackups() {}

  /** Downloads a group through a node, and returns it in the form of an {@link Upload}. */
  static Buffer download(SimHosts hosts, String nodeId, String groupId) {
    HostRuntime host = hosts.host(nodeId).api();
    GroupBackup opened =
        hosts.await(new HostBackups(host).open(groupId, false, host.parts().scheduler()));
    Buffer archive = hosts.await(new ChunkReader(opened.backup()).next(1 << 24));
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive.getBytes()))) {
      zip.getNextEntry();
      Buffer upload = Upload.head(SnapshotManifest.decode(Buffer.buffer(zip.readAllBytes())));
      while (zip.getNextEntry() != null) {
        upload.appendBytes(zip.readAllBytes());
      }
      return upload;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Future<Void> restore(
      SimHosts hosts, String nodeId, String groupId, GroupOptions options, Buffer upload) {
    return new HostBackups(hosts.api(nodeId)).restore(groupId, options, new ChunkReader(upload));
  }
}
