package io.vertxraft.impl.layers;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.state.BlockCache;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A file of sorted changes: its {@link Block}s, the pages of its {@link Filter}, and its {@link
 * Head}. Each part ends with a checksum, and the head's offset precedes the last. Nothing is read
 * before its first use. Any method that reads may throw {@link ReadFailure}. Thread-safe.
 */
public final class Layer {
  static final int CHECKSUM_BYTES = Integer.BYTES;

  /** What {@link #get} returns for a removal. */
  static final byte[] REMOVED = new byte[0];

  /** The blocks of one scan that displace others from the cache; enough for a page of rows. */
  private static final int CACHED_BLOCKS_OF_SCAN = 8;

  private static final BlockCache.Entry[] NO_PARTS = {};

  private final LayerStore store;
  private final StateFile file;
  private final int weight;
  private final BlockCache.Entry[] headSlot = new BlockCache.Entry[1];
  private final AtomicInteger references = new AtomicInteger(1);

  /** Takes over a file whose weights have a sum. The caller has the first reference. */
  public Layer(LayerStore store, StateFile file, int weight) {
    this.store = store;
    this.file = file;
    this.weight = weight;
  }

  public StateFile file() {
    return file;
  }

  /** Returns the sum of the weights. */
  public int weight() {
    return weight;
  }

  Layer retain() {
    references.incrementAndGet();
    return this;
  }

  /** Gives up a reference to each layer, and deletes those that have no other. */
  public static void release(Collection<Layer> layers) {
    BlockCache cache = null;
    for (Layer layer : layers) {
      if (layer.references.decrementAndGet() == 0) {
        layer.file.delete();
        cache = layer.store.cache();
      }
    }
    if (cache != null) {
      cache.dropDeleted();
    }
  }

  private boolean isDeleted() {
    return references.get() == 0;
  }

  /** Depends on the offset, so that a part which the disk returns for another does not pass. */
  static int checksum(byte[] part, int length, long offset) {
    return Digests.crc32c(part, 0, length) + (int) offset;
  }

  private byte[] readPart(long from, long to) {
    if (from < 0 || to - from < CHECKSUM_BYTES || to > file.bytes()) {
      throw corrupt(from);
    }
    byte[] part = store.read(file, from, (int) (to - from));
    int length = part.length - CHECKSUM_BYTES;
    if (checksum(part, length, from) != Head.intAt(part, length)) {
      throw corrupt(from);
    }
    return part;
  }

  private ReadFailure corrupt(long offset) {
    return store.failed(
        file,
        new IOException(
            format("the layer with the SHA-256 %s is corrupt at byte %d", file.sha256(), offset)));
  }

  Head head() {
    BlockCache.Entry entry = headSlot[0];
    if (entry == null) {
      long offsetAt = file.bytes() - CHECKSUM_BYTES - Integer.BYTES;
      byte[] bytes =
          readPart(Head.intAt(store.read(file, offsetAt, Integer.BYTES), 0), file.bytes());
      entry =
          new BlockCache.Entry(
              this::isDeleted, headSlot, 0, bytes, new BlockCache.Entry[Head.partsIn(bytes)]);
      store.cache().add(entry);
    }
    entry.use();
    return new Head(entry.bytes, entry.parts);
  }

  private byte[] part(Head head, int number, boolean caches) {
    BlockCache.Entry entry = head.parts()[number];
    if (entry != null) {
      if (caches) {
        entry.use();
      }
      return entry.bytes;
    }
    byte[] bytes = readPart(head.offset(number), head.offset(number + 1));
    if (caches) {
      store
          .cache()
          .add(new BlockCache.Entry(this::isDeleted, head.parts(), number, bytes, NO_PARTS));
    }
    return bytes;
  }

  /** Returns false only if no change has a {@link Lookup} with this hash. */
  boolean mayHave(long hash) {
    Head head = head();
    int pages = head.filterPages();
    return pages == 0
        || Filter.mayHave(part(head, head.blocks() + Filter.pageOf(hash, pages), true), hash);
  }

  /** Returns a key's value, {@link #REMOVED}, or null if this layer does not change it. */
  byte[] get(byte[] key) {
    Head head = head();
    Block block = new Block(part(head, head.blockOf(key), true));
    int at = block.find(key);
    if (at < 0) {
      return null;
    }
    return block.weight(at) < 0 ? REMOVED : block.value(at);
  }

  /** Returns the sum of the weights below a key. */
  int rank(byte[] key) {
    Head head = head();
    int number = head.blockOf(key);
    Block block = new Block(part(head, number, true));
    return head.weightBefore(number) + block.weightBefore(block.countBelow(key));
  }

  /** Returns the changes from a key on, or in reverse those below it; null is no bound. */
  ChangeCursor changes(byte[] from, boolean isReversed) {
    return new Cursor(from, isReversed, true);
  }

  /** Returns all changes, and leaves the cached blocks as they are. */
  ChangeCursor scan() {
    return new Cursor(null, false, false);
  }

  /** Like {@link #scan()}, for the sum of layers, newest first. */
  public static ChangeCursor scan(List<Layer> layers) {
    return ChangeCursor.merge(layers.stream().map(layer -> layer.scan()).toList(), false);
  }

  private final class Cursor extends ChangeCursor {
    private final Head head = head();
    private final int direction;
    private final boolean caches;
    private int blocksRead;
    private int number;
    private Block block;
    private int at;

    Cursor(byte[] from, boolean isReversed, boolean caches) {
      this.direction = isReversed ? -1 : 1;
      this.caches = caches;
      if (from == null) {
        open(isReversed ? head.blocks() - 1 : 0);
      } else {
        open(head.blockOf(from));
        at = block.countBelow(from) - (isReversed ? 1 : 0);
      }
      settle();
    }

    private void open(int next) {
      boolean keeps = caches && (blocksRead++ < CACHED_BLOCKS_OF_SCAN || store.cache().hasRoom());
      number = next;
      block = new Block(part(head, next, keeps));
      at = direction < 0 ? block.count() - 1 : 0;
    }

    private void settle() {
      if (at < 0 || at == block.count()) {
        int next = number + direction;
        if (next < 0 || next == head.blocks()) {
          moveTo(null, 0, false);
          return;
        }
        open(next);
      }
      moveTo(block.key(at), block.weight(at), block.weight(at) < 0);
    }

    @Override
    public byte[] value() {
      return block.value(at);
    }

    @Override
    public void next() {
      at += direction;
      settle();
    }
  }
}
