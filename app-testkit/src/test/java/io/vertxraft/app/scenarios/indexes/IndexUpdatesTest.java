package io.vertxraft.app.scenarios.indexes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.Index;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.impl.index.IndexBuild;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.index.TableIndexes;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.rows.KeyBytes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How an index follows the changes of a collection. */
class IndexUpdatesTest {
  record Line(String sku, BigDecimal price) {}

  record Post(String owner, List<String> tags, List<BigDecimal> prices, List<Line> lines) {}

  record Posts(
      StateMap<Long, Post> posts,
      @Index(of = "posts", by = "tags", unique = true) StateIndex<Long, Post> exact,
      @Index(
              of = "posts",
              by = {"owner", "tags"},
              ignoreCase = true,
              includeNulls = true,
              unique = true)
          StateIndex<Long, Post> folded,
      @Index(
              of = "posts",
              by = {"prices", "owner"})
          StateIndex<Long, Post> byPrice,
      @Index(of = "posts", by = "lines", ignoreCase = true) StateIndex<Long, Post> byLine) {}

  record Tagged(
      StateMap<Long, Post> posts,
      @Index(
              of = "posts",
              by = {"tags", "owner"})
          StateIndex<Long, Post> byTag) {}

  private static final String LONG = "x".repeat(300);

  /** "Aa" and "BB" have the same hash code. */
  private static final List<String> TEXTS =
      Arrays.asList("a", "A", "Aa", "BB", "aa", "", LONG + "a", LONG + "A", LONG + "b", null);

  private static final List<BigDecimal> PRICES =
      List.of("0", "0.00", "1", "1.0", "10", "1E+1").stream().map(BigDecimal::new).toList();

  private final SplittableRandom random = new SplittableRandom(1);

  private static <S> ManagedState<S> empty(Class<S> type) {
    ManagedState<S> rows = new ManagedState<>(Schema.evolving(type, Map.of(), List.of()));
    rows.begin();
    return rows;
  }

  @Test
  void anUpdatedIndexEqualsARebuiltOne() {
    ManagedState<Posts> rows = empty(Posts.class);
    Post[] posts = new Post[3];
    Arrays.fill(posts, new Post("a", List.of(), List.of(), List.of()));
    for (int step = 0; step < 1_000; step++) {
      int id = random.nextInt(posts.length);
      posts[id] = edited(posts[id]);
      // As on a follower, which also accepts duplicates.
      byte[] row = JsonObject.mapFrom(posts[id]).encode().getBytes(UTF_8);
      byte[] key = new KeyBytes().add((long) id).toArray();
      rows.put("posts", key, random.nextInt(20) == 0 ? null : row);

      Table table = rows.table("posts");
      assertThat(contentOf(table))
          .as("step %d", step)
          .isEqualTo(
              contentOf(
                  new Table(
                      table.rows(),
                      table.bytes(),
                      table.checksum(),
                      IndexBuild.onHeap()
                          .complete(TableIndexes.NONE, table.indexes(), table.rows()))));
    }
  }

  private Post edited(Post post) {
    return new Post(
        random.nextInt(5) == 0 ? any(TEXTS) : post.owner(),
        edited(post.tags(), any(TEXTS)),
        edited(post.prices(), any(PRICES)),
        edited(post.lines(), new Line(any(TEXTS), any(PRICES))));
  }

  private <T> List<T> edited(List<T> list, T added) {
    List<T> next = new ArrayList<>(list);
    next.removeIf(element -> random.nextInt(6) == 0);
    if (random.nextInt(4) > 0) {
      next.add(random.nextInt(next.size() + 1), added);
    }
    return next;
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<Object> contentOf(Table table) {
    List<Object> content = new ArrayList<>();
    for (IndexTree index : table.indexes().trees()) {
      content.add(List.of(index.definition().name(), index.bytes(), index.duplicates()));
      index
          .entries()
          .forEach(e -> content.add(HexFormat.of().formatHex(e.getKey()) + " " + e.getValue()));
    }
    return content;
  }

  @Test
  void theLimitOfARowCountsItsUnchangedElementsAndNoRepeatedOne() {
    ManagedState<Tagged> rows = empty(Tagged.class);
    StateMap<Long, Post> posts = rows.state().posts();
    // Each entry has 7 bytes for its tag, 247 for the owner and 2 for the key.
    String owner = "x".repeat(245);
    List<String> tags = new ArrayList<>();
    IntStream.range(0, 32_768).forEach(i -> tags.add(String.valueOf(10_000 + i)));
    tags.add(tags.get(0));

    posts.put(1L, new Post(owner, tags, null, null));

    assertThat(rows.indexes().get(0).bytes()).isEqualTo(8 * 1024 * 1024);
    tags.set(0, "");
    assertThatThrownBy(() -> posts.put(1L, new Post(owner, tags, null, null)))
        .hasMessageContaining("have more than 8388608 bytes");
  }

  @Test
  void elementsWithOneHashCodeStayDistinct() {
    List<String> tags = List.of("");
    for (int i = 0; i < 14; i++) {
      tags = tags.stream().flatMap(tag -> Stream.of(tag + "Aa", tag + "BB")).toList();
    }
    ManagedState<Tagged> rows = empty(Tagged.class);

    rows.state().posts().put(1L, new Post("a", tags, null, null));
    rows.state().posts().put(1L, new Post("a", tags.subList(1, tags.size()), null, null));

    assertThat(rows.state().byTag().size()).isEqualTo(tags.size() - 1);
  }
}
