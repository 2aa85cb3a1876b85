package io.vertxraft.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftOptions;
import io.vertxraft.console.PreviewGroup;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.impl.options.OptionReader;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

/** Actions on a running group. */
@BrowserTest
class ActionsTest {
  private static LiveGroup start(PageServer server, String name) {
    return new LiveGroup(
        server, name, (request, action) -> Future.succeededFuture("ana"), LiveGroup.QUICK_MS);
  }

  private static void confirm(Visitor visitor) {
    visitor.at("#action-confirm").click();
    assertThat(visitor.at("#action-outcome")).containsText("Done: ");
    visitor.at("#action-close").click();
  }

  @Test
  void leadership_read_only_mode_and_settings_are_changed_after_a_preview_and_audited(
      Visitor visitor, PageServer server) {
    try (LiveGroup group = start(server, "actions")) {
      String leader = group.leader();
      String target = leader.equals("n1") ? "n2" : "n1";
      visitor.opens(group.pageOf(target));
      assertThat(visitor.at(".banner-state")).hasText("Healthy");

      visitor.choosesFromMenu("#nodes [data-key=" + target + "]", "Transfer leadership here…");
      assertThat(visitor.at("#action-outcome")).containsText("Effect: " + target);
      confirm(visitor);
      assertThat(visitor.at("#figures [data-key=leader] strong")).hasText(target);

      visitor.opensTab("Admin");
      visitor.at("[data-action='read-only:on']").click();
      confirm(visitor);
      assertThat(visitor.at("#banner")).containsText("Read-only mode");
      visitor.at("[data-action='read-only:off']").click();
      confirm(visitor);
      assertThat(visitor.at("#banner")).containsText("Writes are available");

      Locator timeout = visitor.at("#settings [data-key=electionTimeoutMs]");
      timeout.locator("button").click();
      visitor.at("#parameter-value").fill("1500 ms");
      visitor.at("#parameter-member").selectOption("n3");
      confirm(visitor);
      assertThat(timeout).containsText("1500 ms (n3)");
      assertThat(visitor.at("#settings")).containsText("256 MiB");
      assertThat(visitor.at("#settings")).not().containsText(Pattern.compile("\\d,\\d"));
      assertSettingsCanBeEnteredAsShown(visitor);

      assertThat(visitor.at("#audit")).containsText("anatransfer target=" + target);
      visitor.inspects("admin");

      visitor.at("#via").click();
      visitor.at("[role=menuitem]:text-is('n3')").click();
      assertThat(visitor.at("#via")).hasText("via n3");
      assertThat(visitor.at("#tabs [aria-current]")).hasText("Admin");
    }
  }

  @Test
  void members_are_added_replaced_and_removed_in_their_own_dialogs(
      Visitor visitor, PageServer server) {
    try (LiveGroup group = start(server, "members")) {
      String leader = group.leader();
      String other = leader.equals("n3") ? "n2" : "n3";
      visitor.opens(group.pageOf(leader) + "#admin");
      assertThat(visitor.at(".banner-state")).hasText("Healthy");

      visitor.at("[data-action='member:add']").click();
      visitor.at("#parameter-id").fill("n4");
      visitor.at("#parameter-address").fill("127.0.0.1");
      assertThat(visitor.at("#action-outcome")).hasText("“Address” has the wrong format.");
      visitor.at("#parameter-address").fill("127.0.0.1:7004");
      assertThat(visitor.at("#action-outcome [data-key=Voters]")).hasText("Voters34");
      visitor.inspects("add");
      visitor.at("#action-confirm").click();
      visitor.at("#action-close").click();

      assertThat(visitor.at("#change")).containsText("Adding n4");
      assertThat(visitor.at("#membership")).containsText("3 voters, 1 learner");
      visitor.expectsAnswer(409);
      visitor.expectsAnswer(500);
      visitor.at("#change button").click();
      confirm(visitor);
      assertThat(visitor.at("#change")).isHidden();
      assertThat(visitor.at("#notice")).containsText("Add member. Aborted: cancelled on request");
      assertThat(visitor.at("#audit")).containsText("abortedcancelled on request");

      visitor.choosesFromMenu("#membership [data-key=" + other + "]", "Replace…");
      visitor.at("#parameter-id").fill("n5");
      visitor.at("#parameter-address").fill("127.0.0.1:7005");
      assertThat(visitor.at("#action-outcome")).containsText("Effect: ");
      assertThat(visitor.at("#action-risk")).isHidden();
      visitor.at("#action-close").click();

      visitor.choosesFromMenu("#membership [data-key=" + other + "]", "Move…");
      visitor.at("#parameter-address").fill("127.0.0.1:7005");
      assertThat(visitor.at("#action-outcome")).containsText(other + "=127.0.0.1:7005");
      visitor.at("#action-close").click();

      visitor.choosesFromMenu("#membership [data-key=" + other + "]", "Remove…");
      assertThat(visitor.at("#action-risk")).containsText("fault tolerance drops from 1 to 0");
      assertThat(visitor.at("#action-confirm")).isDisabled();
      visitor.photographs("remove");
      visitor.at("#action-accept").check();
      confirm(visitor);
      assertThat(visitor.at("#membership tbody tr")).hasCount(2);
      visitor.opens(group.pageOf(other));
      assertThat(visitor.at(".banner-state")).hasText("Removed");
    }
  }

  @Test
  void the_log_can_be_read_and_a_replica_check_reveals_a_diverged_member(
      Visitor visitor, PageServer server) {
    try (LiveGroup group = start(server, "replicas")) {
      String faulty = group.leader().equals("n3") ? "n2" : "n3";
      group.makeFaulty(faulty);
      group.write("<b>order</b> 17");
      visitor.opens(group.pageOf(faulty) + "#log");

      assertThat(visitor.at("#log-body")).containsText("1 command, 15 B");
      assertThat(visitor.at("#log-body")).not().containsText("order");
      visitor.at("#log-payloads").click();
      assertThat(visitor.at("#log-body")).containsText("<b>order</b> 17");
      visitor.inspects("log");

      visitor.opensTab("Admin").at("[data-action=check-replicas]").click();
      confirm(visitor);
      visitor.at("[data-action=repair-replica]").click();
      assertThat(visitor.at("#action-outcome")).containsText("the snapshots of " + faulty);
      visitor.at("#action-close").click();
      assertThat(visitor.opensTab("Replication").at(".ruler[data-key=" + faulty + "]"))
          .containsText("Diverged from the majority");
    }
  }

  @Test
  void a_denied_action_cannot_be_confirmed(Visitor visitor, PageServer server) {
    RaftConsole console =
        RaftConsole.builder(server.vertx(), new PreviewGroup("healthy", 3).node())
            .enableActions((request, action) -> Future.failedFuture("ben may only look"))
            .build();
    visitor.opens(server.mount("denied", console) + "#admin");
    visitor.expectsAnswer(403);

    visitor.at("[data-action=step-down]").click();

    assertThat(visitor.at("#action-outcome")).containsText("ben may only look");
    assertThat(visitor.at("#action-confirm")).isDisabled();
    assertThat(visitor.at("#audit")).containsText("denied");
  }

  @Test
  void a_change_of_read_only_mode_is_an_event_on_the_other_consoles(
      Visitor visitor, PageServer server) {
    try (LiveGroup group = start(server, "mode")) {
      group.leader();
      visitor.opens(group.pageOf("n2")).opensTab("Admin");
      visitor.at("[data-action='read-only:on']").click();
      confirm(visitor);

      visitor.opens(group.pageOf("n3") + "#events");
      assertThat(visitor.at("#events-body"))
          .containsText("Read-only mode was turned on through n2");
    }
  }

  private static void assertSettingsCanBeEnteredAsShown(Visitor visitor) {
    JsonObject shown = new JsonObject();
    for (Locator row : visitor.at("#settings tbody tr").all()) {
      shown.put(row.getAttribute("data-key"), row.locator("> *").nth(1).textContent());
    }
    // LiveGroup sets these; all others have their defaults.
    shown.remove("electionTimeoutMs");
    shown.remove("heartbeatIntervalMs");
    RaftOptions read = new RaftOptions(OptionReader.strict(RaftOptions.class).read(shown));
    Assertions.assertThat(shown.size()).isPositive();
    // A snapshot trigger that was entered is exact, even with its default value.
    RaftOptions expected = new RaftOptions();
    expected.getSnapshots().setProportional(false);
    Assertions.assertThat(read.toJson()).isEqualTo(expected.toJson());
  }
}
