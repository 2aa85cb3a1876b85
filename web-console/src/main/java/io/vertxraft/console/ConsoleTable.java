package io.vertxraft.console;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * A table of application data in the console; see {@link RaftConsoleBuilder#table}. Everyone who
 * may read the console sees its rows. {@link #rows} and {@link #offers} are called on the console's
 * context and must not block. The other methods are called once, when the table is added.
 */
public interface ConsoleTable {
  /** Returns the name used in URLs: at most 40 lowercase letters, digits and hyphens. */
  String name();

  /** Returns the heading. */
  String title();

  /** Returns a one-sentence description, or an empty string. */
  default String description() {
    return "";
  }

  /** Returns the columns, from left to right. */
  List<Column> columns();

  /**
   * Fetches one page of rows. Called only while a user or script asks for the table.
   *
   * @return a future that must complete within ten seconds; its failure message is shown
   */
  Future<Page> rows(Query query);

  /**
   * Returns the actions in each row's menu. A parameter takes the row's value of the same key; the
   * user enters the others. They are ordinary actions: authorized, audited, previewed by a dry run,
   * and absent without {@link RaftConsoleBuilder#enableActions}. Tables may share an instance.
   */
  default List<ConsoleAction> rowActions() {
    return List.of();
  }

  /** Returns whether one of the {@link #rowActions} applies to a row. */
  default boolean offers(ConsoleAction action, JsonObject row) {
    return true;
  }

  /** Returns the actions that belong to the table as a whole, shown as buttons above it. */
  default List<ConsoleAction> tableActions() {
    return List.of();
  }

  /**
   * A column.
   *
   * @param key the key of the column's value in each row
   * @param title the heading
   * @param type how values are displayed
   */
  record Column(String key, String title, Type type) {
    /** How a column's values are displayed. A missing value is shown as a dash. */
    public enum Type {
      /** Plain text. Use it for numbers above 2^53, which JavaScript would round. */
      TEXT,
      /** A number. */
      NUMBER,
      /** A duration in milliseconds. */
      DURATION,
      /** A size in bytes. */
      BYTES,
      /** Milliseconds since the epoch, shown in the user's time zone. */
      TIME
    }

    /** Rejects null values. */
    public Column {
      Objects.requireNonNull(key, "key");
      Objects.requireNonNull(title, "title");
      Objects.requireNonNull(type, "type");
    }

    /** Returns a column of plain text. */
    public static Column text(String key, String title) {
      return new Column(key, title, Type.TEXT);
    }

    /** Returns a column of numbers. */
    public static Column number(String key, String title) {
      return new Column(key, title, Type.NUMBER);
    }
  }

  /**
   * A request for rows.
   *
   * @param node the member that serves the console
   * @param filter the user's search text, or an empty string
   * @param offset the number of matching rows to skip
   * @param limit the most rows to return, at most 1,000
   */
  record Query(RaftNode node, String filter, long offset, int limit) {
    /**
     * Filters and pages rows that are held in memory. A row matches if one of its values contains
     * the filter, ignoring case.
     */
    public Page page(Iterable<JsonObject> all) {
      String wanted = filter.toLowerCase(Locale.ROOT);
      List<JsonObject> rows = new ArrayList<>();
      long total = 0;
      for (JsonObject row : all) {
        if (wanted.isEmpty() || matches(row, wanted)) {
          if (total >= offset && rows.size() < limit) {
            rows.add(row);
          }
          total++;
        }
      }
      return new Page(rows, total);
    }

    private static boolean matches(JsonObject row, String wanted) {
      return row.getMap().values().stream()
          .anyMatch(v -> v != null && v.toString().toLowerCase(Locale.ROOT).contains(wanted));
    }
  }

  /**
   * One page of rows.
   *
   * @param rows the rows from the query's offset; they may have keys that are not columns
   * @param total the number of rows that match the filter, on all pages
   */
  record Page(List<JsonObject> rows, long total) {
    /** Copies the list. */
    public Page {
      rows = List.copyOf(rows);
    }
  }
}
