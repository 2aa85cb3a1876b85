package io.vertxraft.app.scenarios.indexes;

import io.vertxraft.app.Index;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Three releases with the same rows and different indexes, and a reference for those indexes. */
final class Library {
  record Book(String isbn, List<String> tags, int year) {}

  interface Books {
    StateMap<Long, Book> books();

    /** Removes the books of a year. */
    default void drop(int year) {
      books()
          .entries()
          .filter(row -> row.getValue().year() == year)
          .forEach(row -> books().remove(row.getKey()));
    }

    /** Throws unless each index equals one that is rebuilt from the decoded rows. */
    void verify();
  }

  record Plain(StateMap<Long, Book> books) implements Books {
    @Override
    public void verify() {}
  }

  record Unique(
      StateMap<Long, Book> books,
      @Index(of = "books", by = "isbn", unique = true, ignoreCase = true)
          StateIndex<Long, Book> byIsbn,
      @Index(
              of = "books",
              by = {"tags", "year"})
          StateIndex<Long, Book> byTag)
      implements Books {
    @Override
    public void verify() {
      compare(books, byIsbn, book -> Stream.ofNullable(book.isbn()).map(Library::lower));
      compare(books, byTag, book -> book.tags().stream().map(tag -> tag + " " + book.year()));
    }
  }

  /** Has the same names as {@link Unique}, with other definitions. */
  record Changed(
      @Index(of = "books", by = "isbn") StateIndex<Long, Book> byIsbn,
      @Index(
              of = "books",
              by = {"year", "tags"})
          StateIndex<Long, Book> byTag,
      @Index(of = "books", by = "year") StateIndex<Long, Book> byYear,
      StateMap<Long, Book> books)
      implements Books {
    @Override
    public void drop(int year) {
      byYear.withPrefix(year).clear();
    }

    @Override
    public void verify() {
      compare(books, byIsbn, book -> Stream.ofNullable(book.isbn()));
      compare(books, byTag, book -> book.tags().stream().map(tag -> book.year() + " " + tag));
      compare(books, byYear, book -> Stream.of(Integer.toString(book.year())));
    }
  }

  /** Stores a book, or removes it if that is null. */
  record Put(long id, Book book) implements Write<Void> {}

  record Clear(long from, long to) implements Write<Void> {}

  record Drop(int year) implements Write<Void> {}

  static final RaftModel<Plain> PLAIN = model(Plain.class);
  static final RaftModel<Unique> UNIQUE = model(Unique.class);
  static final List<RaftModel<? extends Books>> RELEASES =
      List.of(PLAIN, UNIQUE, model(Changed.class));

  private static final int IDS = 24;

  private Library() {}

  private static <S extends Books> RaftModel<S> model(Class<S> state) {
    return RaftModel.transactional(state)
        .writeVoid("put", Put.class, (s, w, ctx) -> s.books().update(w.id(), old -> w.book()))
        .writeVoid(
            "clear",
            Clear.class,
            (s, w, ctx) -> {
              s.books().atLeast(w.from()).below(w.to()).clear();
            })
        .writeVoid("drop", Drop.class, (s, w, ctx) -> s.drop(w.year()));
  }

  /** Returns a write; the few values collide often. */
  static Write<Void> anyWrite(LongUnaryOperator below) {
    long id = below.applyAsLong(IDS);
    long kind = below.applyAsLong(40);
    if (kind < 2) {
      return kind == 0 ? new Clear(0, IDS) : new Clear(id, id + 4);
    } else if (kind < 4) {
      return new Drop((int) below.applyAsLong(4));
    } else if (kind < 8) {
      return new Put(id, null);
    }
    String isbn = kind < 11 ? null : (kind % 2 == 0 ? "x" : "X") + below.applyAsLong(IDS);
    List<String> tags =
        LongStream.range(0, below.applyAsLong(4))
            .mapToObj(i -> "t" + below.applyAsLong(4))
            .toList();
    return new Put(id, new Book(isbn, tags, (int) below.applyAsLong(4)));
  }

  static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  private record Entry(String term, long id, Book book) {}

  private static void compare(
      StateMap<Long, Book> books,
      StateIndex<Long, Book> index,
      Function<Book, Stream<String>> terms) {
    List<Entry> entries = new ArrayList<>();
    books.forEach(
        (id, book) ->
            terms.apply(book).distinct().forEach(term -> entries.add(new Entry(term, id, book))));
    entries.sort(Comparator.comparing(Entry::term).thenComparing(Entry::id));
    List<Map.Entry<Long, Book>> expected =
        entries.stream().map(each -> Map.entry(each.id(), each.book())).toList();
    if (!Objects.equals(expected, index.entries().toList())) {
      throw new AssertionError("the index " + index + " differs from a rebuilt one: " + expected);
    }
  }
}
