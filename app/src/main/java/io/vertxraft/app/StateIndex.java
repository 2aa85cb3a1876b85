package io.vertxraft.app;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.index.Duplicates;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The rows of a {@link StateMap}, ordered by the components that an {@link Index} names, and then
 * by their keys. It shows the changes of the current write, and is undone with them.
 *
 * <pre>{@code
 * User user = state.byEmail().find(email);
 * List<Article> newest = state.byTag().withPrefix(tag).reversed().values().limit(20).toList();
 * }</pre>
 *
 * <p>A prefix consists of the first indexed components, each of which must match as a whole. After
 * the last one, it may continue with the row's key, or the first components of that. A bound by key
 * alone, such as {@link #above}, must follow a {@link #withPrefix} with all indexed components.
 * {@link #clear} removes the selected rows from the map, and logs each key.
 *
 * <p>A text of more than 4,096 characters is found like any other, but only that many determine its
 * order; in an index with a collection, 256 do. A {@code put} throws {@link
 * IllegalArgumentException} if the entries of one row in one index would exceed 8 MiB.
 *
 * <p>Not to be implemented by applications.
 *
 * @param <K> the type of the map's keys
 * @param <V> the type of the map's values
 */
public interface StateIndex<K, V> extends StateRange<K, V> {
  /**
   * The {@linkplain CommandRefusedException#kind() kind} of the refusal for a duplicate. Its detail
   * is the JSON <code>{"uniqueIndex":"name"}</code>, and it never contains the value.
   */
  String DUPLICATE = "DUPLICATE";

  /**
   * Returns the value of the row that has these indexed components, or null.
   *
   * @param values one for each of the {@linkplain Index#by() components}
   * @throws CommandRefusedException of the kind {@link #DUPLICATE} if several rows have them;
   *     {@link #withPrefix} lists those
   */
  V find(Object... values);

  /** Like {@link #find}, but returns the row's key too. */
  default Map.Entry<K, V> findEntry(Object... values) {
    throw new UnsupportedOperationException("this index does not support findEntry");
  }

  /**
   * Returns the entries in which an indexed text begins with the last value of a prefix. For an
   * index by country and city, {@code startingWith("AT", "Sa")} lists the rows of Salzburg.
   *
   * @throws IllegalArgumentException if that component is no string
   */
  default StateRange<K, V> startingWith(Object... prefix) {
    throw new UnsupportedOperationException("this index does not support startingWith");
  }

  /**
   * Returns the distinct values of the component that follows a prefix, in order and with their
   * counts. For an index by country and city, {@code distinct(String.class)} lists the countries,
   * and {@code distinct(String.class, "AT")} the cities of one. Each value takes logarithmic time.
   *
   * <p>Values that the index treats as equal appear once: a text in lower case if it {@linkplain
   * Index#ignoreCase ignores case}, a decimal without trailing zeros, and an {@code OffsetDateTime}
   * in UTC. A text that is too long to be ordered is read from its first row, and so is an enum or
   * a record with a text if case is ignored.
   *
   * @param type that of the component, or of the elements of a collection
   * @throws IllegalArgumentException if the component has another type
   */
  default <T> Stream<ValueCount<T>> distinct(Class<T> type, Object... prefix) {
    throw new UnsupportedOperationException("this index does not support distinct");
  }

  /**
   * Returns the name of the index that has refused a call as a {@link #DUPLICATE}, or null. The
   * failure may be wrapped as a {@code CompletableFuture} reports it.
   */
  static String duplicateIn(Throwable failure) {
    return Duplicates.indexOf(failure);
  }
}
