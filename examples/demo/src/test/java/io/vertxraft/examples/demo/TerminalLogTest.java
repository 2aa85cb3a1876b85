package io.vertxraft.examples.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class TerminalLogTest {
  @Test
  void logRecordsGoOnlyToTheScreenUntilTheEnd() {
    Logger root = LogManager.getLogManager().getLogger("");
    List<Handler> before = List.of(root.getHandlers());
    List<String> printed = new ArrayList<>();

    TerminalLog log = TerminalLog.install(printed::add);
    assertThat(root.getHandlers()).containsExactly(log);
    Logger.getLogger("io.vertxraft.examples.demo").warning("n3 is silent");
    log.close();

    assertThat(printed).singleElement().asString().contains("n3 is silent").doesNotEndWith("\n");
    assertThat(root.getHandlers()).containsExactlyElementsOf(before);
  }
}
