package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered.Kind;
import java.io.IOException;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Writes that carry a record of a stored class, from a caller of another release. */
class CallersTest {
  static final class Old {
    record User(String city) {}

    record State(StateMap<String, User> users) {}

    record Save(String id, User user) implements Write<Void> {}

    static RaftModel<State> model(ObjectMapper mapper) {
      return RaftModel.transactional(mapper, State.class)
          .writeVoid("save", Save.class, (s, w, ctx) -> s.users().put(w.id(), w.user()));
    }
  }

  static final class New {
    record User(String city, boolean isAdmin, @JsonProperty("nick") String nickName) {}

    record State(StateMap<String, User> users) {}

    record Save(String id, User user) implements Write<Void> {}

    static RaftModel<State> model(ObjectMapper mapper, UnaryOperator<User> handler) {
      return RaftModel.transactional(mapper, State.class)
          .writeVoid(
              "save", Save.class, (s, w, ctx) -> s.users().put(w.id(), handler.apply(w.user())));
    }

    static RaftModel<State> model(ObjectMapper mapper) {
      return model(mapper, user -> user);
    }
  }

  private static final New.User ADA = new New.User("Oslo", true, "ada");
  private static final New.User UNSET = new New.User("Bergen", false, null);
  private static final Old.Save MOVE = new Old.Save("ada", new Old.User("Bergen"));
  private static final ObjectMapper STANDARD = new ObjectMapper();

  static Stream<Named<ObjectMapper>> mappers() {
    return Stream.of(
        Named.of("standard", STANDARD),
        Named.of(
            "snake case",
            new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)),
        Named.of("non-null", including(JsonInclude.Include.NON_NULL)),
        Named.of("non-default", including(JsonInclude.Include.NON_DEFAULT)));
  }

  private static ObjectMapper including(JsonInclude.Include include) {
    return new ObjectMapper().setDefaultPropertyInclusion(include);
  }

  private static Leader<New.State> withAda(RaftModel<New.State> model) {
    Leader<New.State> leader = new Leader<>(model);
    leader.apply(model, new New.Save("ada", ADA));
    return leader;
  }

  @ParameterizedTest
  @MethodSource("mappers")
  void anOlderCallerKeepsTheComponentsThatItLacks(ObjectMapper mapper) {
    Leader<New.State> leader = withAda(New.model(mapper));

    leader.apply(Old.model(mapper), MOVE);
    leader.apply(Old.model(mapper), new Old.Save("bob", new Old.User("Bergen")));

    assertThat(leader.state().users().values())
        .containsExactly(new New.User("Bergen", true, "ada"), UNSET);
    assertThat(leader.dropped()).isNull();
  }

  @ParameterizedTest
  @MethodSource("mappers")
  void aCallerOfTheSameReleaseUnsetsThem(ObjectMapper mapper) {
    Leader<New.State> leader = withAda(New.model(mapper));

    leader.apply(New.model(mapper), new New.Save("ada", UNSET));

    assertThat(leader.state().users().get("ada")).isEqualTo(UNSET);
  }

  @ParameterizedTest
  @MethodSource("mappers")
  void aNewerCallerCannotUnsetThemOnAnOlderLeader(ObjectMapper mapper) {
    Leader<Old.State> leader = withAda(New.model(mapper)).then(Old.model(mapper));

    assertThatThrownBy(() -> leader.apply(New.model(mapper), new New.Save("ada", UNSET)))
        .hasMessageContaining("may mean to unset the component", "of User");
    assertThatThrownBy(() -> leader.apply(New.model(mapper), new New.Save("bob", ADA)))
        .hasMessageContaining("cannot be decoded");
    leader.apply(New.model(mapper), new New.Save("bob", UNSET));

    assertThat(leader.then(New.model(mapper)).state().users().values()).containsExactly(ADA, UNSET);
  }

  /** These are the bytes of release 0.0.7, which omits what the mapper omits. */
  @Test
  void aPropertyThatTheMapperOmitsIsNoSignOfAnOlderClass() {
    Leader<New.State> leader = withAda(New.model(including(JsonInclude.Include.NON_NULL)));

    leader.apply("save", "{\"id\":\"ada\",\"user\":{\"city\":\"Bergen\"}}");

    assertThat(leader.state().users().get("ada")).isEqualTo(new New.User("Bergen", true, null));
  }

  @Test
  void theHandlerMayCopyTheRecordOrSetAMissingComponent() {
    Leader<New.State> leader =
        withAda(New.model(STANDARD))
            .then(New.model(STANDARD, user -> new New.User(user.city(), user.isAdmin(), "set")));

    leader.apply(Old.model(STANDARD), MOVE);

    assertThat(leader.state().users().get("ada")).isEqualTo(new New.User("Bergen", true, "set"));
    assertThat(leader.dropped()).isNull();
  }

  @Test
  void aHandlerThatHasReadTheRowCanUnsetAMissingComponent() {
    RaftModel<New.State> demoting =
        RaftModel.transactional(New.State.class)
            .writeVoid(
                "save",
                New.Save.class,
                (s, w, ctx) -> {
                  s.users()
                      .update("ada", old -> new New.User(w.user().city(), false, old.nickName()));
                  s.users().get("bob");
                  s.users().put("bob", w.user());
                });
    Leader<New.State> before = withAda(New.model(STANDARD));
    before.apply(New.model(STANDARD), new New.Save("bob", ADA));
    Leader<New.State> leader = before.then(demoting);

    leader.apply(Old.model(STANDARD), MOVE);

    assertThat(leader.state().users().values())
        .containsExactly(new New.User("Bergen", false, "ada"), new New.User("Bergen", true, "ada"));
    assertThat(leader.dropped()).contains("User.isAdmin in 1 call");
  }

  @JsonDeserialize(builder = Built.Builder.class)
  record Built(String city, String nick, @JsonIgnore String hash) {
    static final class Builder {
      private String city;
      private String nick;
      private String hash;

      Builder withCity(String value) {
        city = value;
        return this;
      }

      Builder withNick(String value) {
        nick = value;
        return this;
      }

      @JsonIgnore
      Builder withHash(String value) {
        hash = value;
        return this;
      }

      Built build() {
        return new Built(city, nick, hash);
      }
    }
  }

  @Test
  void aClassWithABuilderKeepsThemToo() {
    record State(StateMap<String, Built> users) {}
    record Save(String id, Built user) implements Write<Void> {}
    RaftModel<State> model =
        RaftModel.transactional(State.class)
            .writeVoid("save", Save.class, (s, w, ctx) -> s.users().put(w.id(), w.user()));
    Leader<State> leader = new Leader<>(model);
    leader.apply(model, new Save("ada", new Built("Oslo", "ada", "hash")));

    leader.apply(Old.model(STANDARD), MOVE);

    assertThat(leader.state().users().get("ada")).isEqualTo(new Built("Bergen", "ada", "hash"));
  }

  @Test
  void anEventThatOmitsANullIsReadByAReleaseThatLacksAnotherComponent() {
    RaftModel<New.State> reader =
        New.model(including(JsonInclude.Include.NON_NULL)).event("user", New.User.class);
    Buffer stored = Buffer.buffer("{\"city\":\"Bergen\",\"isAdmin\":false,\"legacy\":\"set\"}");

    assertThat(Model.of(reader).tagged(Kind.EVENT, "user").decode(stored)).isEqualTo(UNSET);
  }

  @Test
  void theDefaultOfAConstructorDoesNotReplaceAStoredValue() {
    record User(String city, UUID token) {
      User {
        token = token == null ? UUID.randomUUID() : token;
      }
    }
    record State(StateMap<String, User> users) {}
    record Save(String id, User user) implements Write<Void> {}
    RaftModel<State> model =
        RaftModel.transactional(State.class)
            .writeVoid("save", Save.class, (s, w, ctx) -> s.users().put(w.id(), w.user()));
    Leader<State> leader = new Leader<>(model);
    User ada = new User("Oslo", null);
    leader.apply(model, new Save("ada", ada));

    leader.apply(Old.model(STANDARD), MOVE);

    assertThat(leader.state().users().get("ada")).isEqualTo(new User("Bergen", ada.token()));
  }

  @Test
  void aComponentUnderItsAliasIsNotMissing() {
    record User(@JsonAlias("town") String city) {}
    record State(StateMap<String, User> users) {}
    record Save(User user) implements Write<Void> {}
    Leader<State> leader =
        new Leader<>(
            RaftModel.transactional(State.class)
                .writeVoid("save", Save.class, (s, w, ctx) -> s.users().put("ada", w.user())));

    leader.apply("save", "{\"user\":{\"city\":\"Oslo\"}}");
    leader.apply("save", "{\"user\":{\"town\":\"Bergen\"}}");

    assertThat(leader.state().users().get("ada")).isEqualTo(new User("Bergen"));
  }

  @Test
  void anUnwrappedComponentIsNotMissing() {
    assumeTrue(
        STANDARD.version().getMinorVersion() >= 19,
        "Jackson reads an unwrapped component of a record from version 2.19");
    record Name(String first) {}
    record User(@JsonAlias("town") String city, @JsonUnwrapped Name name) {}
    record State(StateMap<String, User> users) {}
    record Save(User user) implements Write<Void> {}
    Leader<State> leader =
        new Leader<>(
            RaftModel.transactional(State.class)
                .writeVoid("save", Save.class, (s, w, ctx) -> s.users().put("ada", w.user())));

    leader.apply("save", "{\"user\":{\"city\":\"Oslo\",\"first\":\"Ada\"}}");
    leader.apply("save", "{\"user\":{\"town\":\"Bergen\",\"first\":null}}");

    assertThat(leader.state().users().get("ada")).isEqualTo(new User("Bergen", new Name(null)));
  }

  @Test
  void aComputedPropertyIsNoFurtherComponent() {
    @JsonIgnoreProperties(ignoreUnknown = true)
    record User(String city) {
      @JsonProperty
      String address() {
        return "in " + city;
      }
    }
    record State(StateMap<String, User> users) {}
    record Save(User user) implements Write<Void> {}
    RaftModel<State> model =
        RaftModel.transactional(State.class)
            .writeVoid("save", Save.class, (s, w, ctx) -> s.users().put("ada", w.user()));
    Leader<State> leader = withAda(New.model(STANDARD)).then(model);

    leader.apply(model, new Save(new User("Bergen")));
    leader.apply("save", "{\"user\":{\"address\":\"at Rome\",\"city\":\"Rome\"}}");
    assertThatThrownBy(() -> leader.apply("save", "{\"user\":{\"address\":\"\",\"nick\":null}}"))
        .hasMessageContaining("may mean to unset");

    assertThat(leader.then(New.model(STANDARD)).state().users().get("ada"))
        .isEqualTo(new New.User("Rome", true, "ada"));
  }

  static final class ThroughCodec extends JsonDeserializer<New.User> {
    @Override
    public New.User deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return in.getCodec().treeToValue(in.readValueAsTree(), New.User.class);
    }
  }

  @Test
  void aRecordThatADeserializerPassesToTheCodecKeepsThemToo() {
    record Customer(@JsonDeserialize(using = ThroughCodec.class) New.User user) {}
    record State(StateMap<String, Customer> customers) {}
    record Save(Customer customer) implements Write<Void> {}
    RaftModel<State> model =
        RaftModel.transactional(State.class)
            .writeVoid("save", Save.class, (s, w, ctx) -> s.customers().put("ada", w.customer()));
    Leader<State> leader = new Leader<>(model);
    leader.apply(model, new Save(new Customer(ADA)));

    leader.apply("save", "{\"customer\":{\"user\":{\"city\":\"Bergen\"}}}\n");

    assertThat(leader.state().customers().get("ada").user())
        .isEqualTo(new New.User("Bergen", true, "ada"));
  }

  @Test
  void aFurtherComponentOfTheWriteItselfCountsByItsName() {
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Move(String city) implements Write<Void> {}
    Leader<Old.State> leader =
        withAda(New.model(STANDARD))
            .then(
                Old.model(STANDARD)
                    .writeVoid(
                        "move",
                        Move.class,
                        (s, w, ctx) -> s.users().put("ada", new Old.User(w.city()))));

    assertThatThrownBy(() -> leader.apply("move", "{\"city\":\"Rome\",\"is_admin\":false}"))
        .hasMessageContaining("the component isAdmin of User");
    leader.apply("move", "{\"city\":\"\\\"isAdmin\\\":\",\"reason\":null}");

    assertThat(leader.then(New.model(STANDARD)).state().users().get("ada"))
        .isEqualTo(new New.User("\"isAdmin\":", true, "ada"));
  }
}
