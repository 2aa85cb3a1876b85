package io.vertxraft.cli.impl;

import io.vertxraft.impl.rows.RowFilter;
import picocli.CommandLine.Option;

/** The options that select rows, of a running group and of a snapshot. */
public final class RowFilterOptions {
  /** Describes {@code --row}. */
  public static final String ROW =
      "The key: a text or number, or for a record its JSON. A single value has none.";

  @Option(names = "--row", paramLabel = "KEY", description = ROW)
  private String key;

  @Option(
      names = "--prefix",
      paramLabel = "KEY",
      description =
          "The start of a text, also in a record; or the first components of a record as JSON.")
  private String prefix;

  @Option(names = "--from", paramLabel = "KEY", description = "Begin at this key or prefix.")
  private String from;

  @Option(names = "--to", paramLabel = "KEY", description = "End before this key or prefix.")
  private String to;

  @Option(names = "--reverse", description = "Begin with the last row.")
  private boolean isReversed;

  @Option(
      names = "--after",
      paramLabel = "POSITION",
      description = "Continue after the page that has printed this position.")
  private String after;

  @Option(names = "--limit", paramLabel = "N", description = "Maximum number of rows.")
  private Integer limit;

  /** Returns the filter, or throws an {@link IllegalArgumentException}. */
  public RowFilter filter() {
    return filter(false);
  }

  /** Like {@link #filter()}, for a running group, which has indexes. */
  public RowFilter filter(boolean onlyDuplicates) {
    return new RowFilter(
        intact(key),
        intact(prefix),
        intact(from),
        intact(to),
        onlyDuplicates,
        isReversed,
        after,
        limit);
  }

  /** Returns an argument unless the JVM has replaced characters that its locale lacks. */
  public static String intact(String argument) {
    if (argument != null && argument.indexOf(0xfffd) >= 0) {
      throw new IllegalArgumentException(
          "an argument has characters that the locale cannot decode: set LC_ALL=C.UTF-8, or write"
              + " them as escapes in a JSON string");
    }
    return argument;
  }
}
