package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StoredSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Saves, loads and receives snapshots of layers as a member does. A number stands for a layer. */
record Layers(SnapshotStorage snapshots, int layerBytes) {
  WorkingFiles files() {
    return ((WorkingFiles.Source) snapshots).workingFiles();
  }

  static String name(int position) {
    return WorkingFiles.LAYER_PREFIX + position;
  }

  byte[] content(int layer) {
    byte[] content = new byte[layerBytes];
    new Random(layer).nextBytes(content);
    return content;
  }

  static SnapshotManifest head(long index) {
    return new SnapshotManifest(
        "c", "g1", index, 3, 3, Configuration.of(Set.of("n1")), Buffer.buffer(), 0, List.of());
  }

  SnapshotManifest manifest(long index, int... layers) {
    List<SnapshotFile> files = new ArrayList<>();
    for (int layer : layers) {
      files.add(
          new SnapshotFile(name(files.size()), layerBytes, Digests.sha256Hex(content(layer))));
    }
    return head(index).withFiles(files);
  }

  StateFile write(int layer) throws IOException {
    byte[] content = content(layer);
    try (StateFiles.Output out = files().create()) {
      out.write(content, 0, 7);
      out.write(content, 7, content.length - 7);
      return out.finish();
    }
  }

  static byte[] read(StateFile file) throws IOException {
    byte[] content = new byte[(int) file.bytes()];
    file.read(0, content);
    return content;
  }

  SnapshotManifest save(long index, StateFile... layers) throws Exception {
    SnapshotDraft draft = await(snapshots.save(head(index)));
    try {
      for (int i = 0; i < layers.length; i++) {
        await(files().save(layers[i], draft, name(i)));
      }
      return await(draft.publish());
    } finally {
      await(draft.close().otherwiseEmpty());
    }
  }

  List<StateFile> load(long index) throws Exception {
    StoredSnapshot open = await(snapshots.open(index));
    try {
      List<StateFile> loaded = new ArrayList<>();
      for (SnapshotFile file : open.manifest().files()) {
        loaded.add(await(files().load(open, file)));
      }
      return loaded;
    } finally {
      await(open.close().otherwiseEmpty());
    }
  }

  void verifyLoaded() throws Exception {
    while (await(files().verifyNext())) {
      // Each call verifies one file.
    }
  }

  /** Receives a snapshot, and returns the layers that had to be sent. */
  List<Integer> receive(long index, int... layers) throws Exception {
    SnapshotDraft draft = await(snapshots.receive(manifest(index, layers)));
    try {
      List<Integer> sent = new ArrayList<>();
      for (int i = 0; i < layers.length; i++) {
        int present = (int) draft.bytes(name(i));
        if (present < layerBytes) {
          sent.add(layers[i]);
          send(draft, i, Buffer.buffer(content(layers[i])).slice(present, layerBytes));
        }
      }
      await(draft.publish());
      return sent;
    } finally {
      await(draft.close().otherwiseEmpty());
    }
  }

  static void send(SnapshotDraft draft, int position, Buffer content) throws Exception {
    await(draft.append(name(position), SnapshotChunk.of(content)));
  }
}
