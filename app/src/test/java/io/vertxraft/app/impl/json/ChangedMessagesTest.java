package io.vertxraft.app.impl.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Writes, replies and events between releases whose classes differ. */
class ChangedMessagesTest {
  private static final JsonFormat JSON = JsonFormat.standard();

  private static Codec<Object> input(Class<?> type) {
    return JSON.inputCodec(JSON.typeOf(type), "the write");
  }

  private static Buffer sent(Object write) throws Exception {
    return input(write.getClass()).encode(write);
  }

  private static Object replyAs(Class<?> type, Object reply) throws Exception {
    Buffer bytes = JSON.outputCodec(JSON.typeOf(reply.getClass()), "the reply").encode(reply);
    return JSON.outputCodec(JSON.typeOf(type), "the reply").decode(bytes);
  }

  record Order(String customer) {}

  record Place(List<Order> orders) {}

  record WiderOrder(String customer, String coupon, int rank, boolean gift, Optional<Long> due) {}

  record WiderPlace(List<WiderOrder> orders, Long limit) {}

  @Test
  void anUnsetComponentOfAWriteIsNotSent() throws Exception {
    WiderPlace unset =
        new WiderPlace(List.of(new WiderOrder("ada", null, 0, false, Optional.empty())), null);

    assertThat(input(Place.class).decode(sent(unset)))
        .isEqualTo(new Place(List.of(new Order("ada"))));
    assertThat(input(WiderPlace.class).decode(sent(unset))).isEqualTo(unset);
    assertThatThrownBy(() -> input(Place.class).decode(sent(new WiderPlace(List.of(), 0L))))
        .hasMessageContaining("Place");
  }

  sealed interface Payment {}

  record Card(String number, String holder) implements Payment {}

  static final class Defaults {
    String currency = "EUR";
    int retries = 3;
    String note;

    @JsonProperty(required = true)
    Payment payment;

    Map<String, String> labels;
  }

  record Required(@JsonProperty(required = true) String id, String note) {}

  @Test
  void aValueThatDiffersFromItsDefaultIsSent() throws Exception {
    Defaults write = new Defaults();
    write.currency = null;
    write.retries = 0;
    write.payment = new Card("1", null);
    write.labels = Collections.singletonMap("empty", null);

    assertThat(sent(write).toString())
        .contains("\"currency\":null", "\"retries\":0", "\"empty\":null")
        .doesNotContain("note", "holder");
    assertThat(input(Defaults.class).decode(sent(write)))
        .usingRecursiveComparison()
        .isEqualTo(write);
    assertThat(sent(new Required(null, null))).hasToString("{\"id\":null}");
  }

  record Score(String player, long points) {}

  record Scores(List<Score> all) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Renamed(String player, long total) {}

  record RenamedScores(List<Renamed> all) {}

  @Test
  void aRenamedComponentOfAReplyIsAnError() {
    assertThatThrownBy(() -> replyAs(Renamed.class, new Score("ada", 70)))
        .hasMessageContaining("lacks the property total");
    assertThatThrownBy(() -> replyAs(Scores.class, new RenamedScores(List.of(new Renamed("a", 7)))))
        .hasMessageContaining("lacks the property points");
  }

  @Test
  void anAddedOrAliasedComponentOfAReplyIsRead() throws Exception {
    record Wider(String player, long points, String team) {}
    record Aliased(@JsonAlias("points") long total, String player) {}
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Sparse(String player, long points) {}
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record WiderSparse(String player, long points, String team) {}

    assertThat(replyAs(Score.class, new Wider("ada", 70, "a"))).isEqualTo(new Score("ada", 70));
    assertThat(replyAs(Wider.class, new Score("ada", 70))).isEqualTo(new Wider("ada", 70, null));
    assertThat(replyAs(Aliased.class, new Wider("ada", 70, "a"))).isEqualTo(new Aliased(70, "ada"));
    assertThat(replyAs(Sparse.class, new WiderSparse(null, 7, "a"))).isEqualTo(new Sparse(null, 7));
  }
}
