package io.vertxraft.examples.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The lines that the nodes of an example have printed, each starting with the node's id. */
final class Output implements Consumer<String> {
  private final List<String> lines = new ArrayList<>();

  @Override
  public synchronized void accept(String line) {
    lines.add(line);
    notifyAll();
  }

  synchronized List<String> containing(String text) {
    return lines.stream().filter(line -> line.contains(text)).toList();
  }

  /** Waits until {@code count} lines contain the text, and returns the last such line. */
  synchronized String await(String text, int count) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (containing(text).size() < count && deadline - System.nanoTime() > 0) {
      wait(1_000);
    }
    List<String> found = containing(text);
    assertThat(found).as("lines with '%s' in %s", text, lines).hasSizeGreaterThanOrEqualTo(count);
    return found.get(found.size() - 1);
  }
}
