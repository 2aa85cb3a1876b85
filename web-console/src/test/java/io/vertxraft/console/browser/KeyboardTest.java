package io.vertxraft.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import org.junit.jupiter.api.Test;

@BrowserTest
class KeyboardTest {
  private static void press(Visitor visitor, String... keys) {
    for (String key : keys) {
      visitor.page().keyboard().press(key);
    }
  }

  @Test
  void tabs_row_menus_and_dialogs_work_without_a_mouse(Visitor visitor, PageServer server) {
    visitor.opens(server.preview("healthy", 5));

    press(visitor, "Tab");
    assertThat(visitor.at(".skip")).isFocused();
    press(visitor, "Enter", "Tab");
    assertThat(visitor.at("#figures a").first()).isFocused();
    press(visitor, "Tab", "Tab", "Tab", "Tab", "Tab", "Tab", "Tab");
    assertThat(visitor.at("#nodes [data-key=n1] .link")).isFocused();
    press(visitor, "Tab");
    Locator opener = visitor.at("#nodes [data-key=n1] .more");
    assertThat(opener).isFocused();
    press(visitor, "Enter", "ArrowDown");
    assertThat(visitor.at("[role=menuitem]:focus")).hasText("Safe to stop?");
    assertThat(visitor.barriers()).isEmpty();
    press(visitor, "Escape");
    assertThat(visitor.at("#menu")).isHidden();
    assertThat(opener).isFocused();

    press(visitor, "Space", "Enter");
    assertThat(visitor.at("#member-title")).hasText("n1");
    visitor.inspects("report");
    press(visitor, "Escape");
    assertThat(opener).isFocused();

    visitor.at("#topology [data-member=n1]").focus();
    press(visitor, "ArrowDown", "Enter");
    assertThat(visitor.at("#member-title")).hasText("n2");
    assertThat(visitor.at("#member-body")).containsText("Lease reads");
    press(visitor, "Escape", "3");
    assertThat(visitor.at("#tabs [aria-current]")).hasText("Replication");
    assertThat(visitor.at("#tabs [aria-current]")).isFocused();
  }

  @Test
  void letter_shortcuts_can_be_disabled(Visitor visitor, PageServer server) {
    visitor.opens(server.preview("healthy", 3));
    press(visitor, "?");
    assertThat(visitor.barriers()).isEmpty();

    // A key that arrives while the closed dialog still has the focus is not lost.
    visitor
        .at("#help-letters")
        .evaluate(
            """
            (box) => {
              box.focus();
              box.closest('dialog').close();
              box.dispatchEvent(new KeyboardEvent('keydown', { key: 'm', bubbles: true }));
            }
            """);
    assertThat(visitor.at("#member")).isVisible();
    press(visitor, "Escape");
    assertThat(visitor.at("#member")).isHidden();

    press(visitor, "?");
    visitor.at("#help-letters").uncheck();
    press(visitor, "Escape");
    assertThat(visitor.at("#help")).isHidden();
    press(visitor, "m", "ArrowLeft");
    assertThat(visitor.at("body")).hasClass("past");
    assertThat(visitor.at("#member")).isHidden();

    // The accessibility check itself finds a barrier.
    visitor.at("main").evaluate("(main) => main.append(document.createElement('button'))");
    assertThat(visitor.barriers()).anyMatch(barrier -> barrier.startsWith("button-name"));
  }
}
