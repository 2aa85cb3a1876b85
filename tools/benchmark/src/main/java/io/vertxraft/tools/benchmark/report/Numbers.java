package io.vertxraft.tools.benchmark.report;

import java.util.Locale;
import java.util.stream.DoubleStream;

/** Numbers as people read them. */
public final class Numbers {
  private Numbers() {}

  /** A whole number with separators: {@code 10,000}. */
  public static String grouped(double value) {
    return String.format(Locale.ROOT, "%,.0f", value);
  }

  /** Three significant digits or so: {@code 0.71}, {@code 12.4}, {@code 1,240}. */
  public static String brief(double value) {
    if (Double.isNaN(value)) {
      return "-";
    }
    double size = Math.abs(value);
    return String.format(Locale.ROOT, size < 10 ? "%.2f" : size < 100 ? "%.1f" : "%,.0f", value);
  }

  /** NaN if there are none. */
  public static double median(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    if (sorted.length == 0) {
      return Double.NaN;
    }
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }
}
