package io.vertxraft.app.impl.index;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.rows.ValueForm;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.rows.InvalidData;
import java.util.Arrays;
import java.util.Map;

/**
 * The entries of one index at one time. Immutable.
 *
 * @param entries each term followed by its row's key, with the length of the term. They do not
 *     refer to the row's value, so a change of other components leaves them as they are
 * @param bytes the length of all entries
 * @param duplicates in a unique index, the number of entries whose term an earlier one has
 */
public record IndexTree(
    IndexDefinition definition, RowTree<Integer> entries, long bytes, int duplicates) {
  /** Each element of a collection repeats the other components and the key. */
  private static final int ROW_BYTES_MAX = 8 * 1024 * 1024;

  /** Counts the bytes and duplicates of an index. */
  static IndexTree of(IndexDefinition definition, RowTree<Integer> entries) {
    long bytes = 0;
    int duplicates = 0;
    byte[] previous = {};
    for (Map.Entry<byte[], Integer> entry : entries) {
      boolean hasSameTerm = Arrays.mismatch(previous, entry.getKey()) >= entry.getValue();
      if (definition.isUnique()
          && hasSameTerm
          && definition.isUnique(Arrays.copyOf(previous, entry.getValue()))) {
        duplicates++;
      }
      bytes += entry.getKey().length;
      previous = entry.getKey();
    }
    return new IndexTree(definition, entries, bytes, duplicates);
  }

  /** See {@link RowTree#frozen}. */
  IndexTree frozen(Rewrite rewrite) {
    return new IndexTree(definition, entries.frozen(ValueForm.TERMS, rewrite), bytes, duplicates);
  }

  /**
   * Returns the index after a change of one row.
   *
   * @param before the row's {@linkplain IndexDefinition#valuesOf values}; null if it is new
   * @param after null if it is removed
   * @param isChecked whether to refuse a new duplicate, or too many entries
   */
  public IndexTree with(byte[] key, IndexValues before, IndexValues after, boolean isChecked) {
    if (before != null && before.equals(after)) {
      return this;
    }
    RowTerms terms = new RowTerms(definition, before, after);
    if (isChecked && terms.entryBytes(key) > ROW_BYTES_MAX) {
      throw new InvalidData(
          format(
              "the entries of a row in the index %s have more than %d bytes: limit the size of the"
                  + " collection in %s",
              definition.name(), ROW_BYTES_MAX, definition.by()));
    }
    IndexTree next = this;
    for (byte[] term : terms.removed()) {
      next = next.minus(term, key);
    }
    for (byte[] term : terms.added()) {
      next = next.plus(term, key, isChecked);
    }
    return next;
  }

  private IndexTree minus(byte[] term, byte[] key) {
    byte[] entry = IndexDefinition.join(term, key);
    RowTree<Integer> rest = entries.with(entry, term.length, null);
    boolean wasDuplicate = duplicates > 0 && definition.isUnique(term) && has(rest, term);
    return new IndexTree(
        definition, rest, bytes - entry.length, duplicates - (wasDuplicate ? 1 : 0));
  }

  private IndexTree plus(byte[] term, byte[] key, boolean isChecked) {
    boolean isDuplicate = definition.isUnique(term) && has(entries, term);
    if (isDuplicate && isChecked) {
      throw Duplicates.ofPut(definition);
    }
    byte[] entry = IndexDefinition.join(term, key);
    return new IndexTree(
        definition,
        entries.with(entry, null, term.length),
        bytes + entry.length,
        duplicates + (isDuplicate ? 1 : 0));
  }

  /** Returns the key of the only row with a term, or null if there is none. */
  public byte[] find(byte[] term) {
    byte[] first = entries.firstKeyOfTerm(term, term);
    if (first == null) {
      return null;
    }
    if ((duplicates > 0 || !definition.isUnique(term))
        && entries.firstKeyOfTerm(term, Arrays.copyOf(first, first.length + 1)) != null) {
      throw Duplicates.ofFind(definition);
    }
    return Arrays.copyOfRange(first, term.length, first.length);
  }

  private static boolean has(RowTree<Integer> entries, byte[] term) {
    return entries.firstKeyOfTerm(term, term) != null;
  }
}
