package io.vertxraft.app.impl.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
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
  void anUnknownComponentOfAWriteIsIgnoredWhileItIsUnset() throws Exception {
    WiderPlace unset =
        new WiderPlace(List.of(new WiderOrder("ada", null, 0, false, Optional.empty())), null);

    assertThat(input(Place.class).decode(sent(unset)))
        .isEqualTo(new Place(List.of(new Order("ada"))));
    assertThat(input(WiderPlace.class).decode(sent(unset))).isEqualTo(unset);
    assertThatThrownBy(() -> input(Place.class).decode(sent(new WiderPlace(List.of(), 1L))))
        .hasMessageContaining("Place");
  }

  record Labelled(
      String customer,
      List<String> topics,
      Map<String, String> labels,
      String note,
      Boolean gift,
      Long limit) {}

  @Test
  void aCallWithoutMarksReplaysAsItWasApplied() throws Exception {
    Buffer marked = sent(new Labelled("", List.of(), Map.of(), "", false, 0L));
    Buffer logged = Buffer.buffer(marked.toString().replace("\r", ""));

    assertThat(marked.toString())
        .isEqualTo(
            "{'customer':\r'','topics':\r[],'labels':\r{},'note':\r'','gift':\rfalse,'limit':\r0}"
                .replace('\'', '"'));
    assertThatThrownBy(() -> input(Order.class).decode(marked)).hasMessageContaining("topics");
    assertThat(input(Order.class).decode(logged)).isEqualTo(new Order(""));
  }

  @Test
  void theZeroOfAPrimitiveHasNoMark() throws Exception {
    assertThat(sent(new WiderOrder("ada", null, 0, false, Optional.empty())).toString())
        .doesNotContain("\r");
  }

  @Test
  void aMarkIsFoundWhateverTheLayoutAndTheName() throws Exception {
    record Named(
        String customer, @JsonProperty("\"\u00e9\ud83d\ude00") List<String> odd, int rank) {}
    JsonFormat indenting =
        new JsonFormat(new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT));
    Codec<Object> named = indenting.inputCodec(indenting.typeOf(Named.class), "the write");

    assertThat(input(Order.class).decode(named.encode(new Named("", null, 0))))
        .isEqualTo(new Order(""));
    Buffer set = named.encode(new Named("", List.of(), 0));
    assertThatThrownBy(() -> input(Order.class).decode(set))
        .hasMessageContaining("has no property");
  }

  static final class Subscribe {
    boolean newsletter;
  }

  static final class SubscribeByDefault {
    boolean newsletter = true;
    int issues;
  }

  @Test
  void aLoggedWriteKeepsItsValuesIfItsClassGainsADefault() throws Exception {
    SubscribeByDefault replayed =
        (SubscribeByDefault) input(SubscribeByDefault.class).decode(sent(new Subscribe()));
    Subscribe onOlderMember =
        (Subscribe) input(Subscribe.class).decode(sent(new SubscribeByDefault()));

    assertThat(replayed.newsletter).isFalse();
    assertThat(onOlderMember.newsletter).isTrue();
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
    record Failing(String player, long points, long fails) {}
    assertThatThrownBy(() -> replyAs(Renamed.class, new Failing("ada", 70, 0)))
        .hasMessageContaining("lacks the property total");
  }

  @Test
  void aRenamedComponentOfAReplyIsAnErrorAlsoIfItIsABoxedFalse() throws Exception {
    record Enabled(String name, Boolean enabled) {}
    record Active(String name, Boolean active) {}
    record Aliased(String name, @JsonAlias("enabled") Boolean active) {}
    record Wider(String name, Boolean enabled, long logins) {}

    assertThatThrownBy(() -> replyAs(Active.class, new Enabled("ada", false)))
        .hasMessageContaining("lacks the property active");
    assertThat(replyAs(Active.class, new Enabled("ada", null))).isEqualTo(new Active("ada", null));
    assertThat(replyAs(Aliased.class, new Wider("ada", false, 0)))
        .isEqualTo(new Aliased("ada", false));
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
