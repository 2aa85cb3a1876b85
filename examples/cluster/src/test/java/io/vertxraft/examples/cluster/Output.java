package io.vertxraft.examples.cluster;

import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The lines that the nodes of an example have printed, each starting with the node's id. */
final class Output implements Consumer<String> {
  private final List<String> lines = new ArrayList<>();

  @Override
  public synchronized void accept(String line) {
    lines.add(line);
  }

  synchronized List<String> containing(String text) {
    return lines.stream().filter(line -> line.contains(text)).toList();
  }

  /** Waits until {@code count} lines contain the text, and returns the last such line. */
  String await(String text, int count) {
    Await.value(
        count + " lines with '" + text + "'",
        () -> containing(""),
        all -> all.stream().filter(line -> line.contains(text)).count() >= count);
    List<String> found = containing(text);
    return found.get(found.size() - 1);
  }
}
