package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.testkit.TestModel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Stored classes whose annotations hide components from an application's HTTP responses. */
class IgnoredComponentsTest {
  record User(String name, @JsonIgnore String passwordHash) {}

  record Users(StateMap<String, User> users) {}

  record Save(User user) implements Write<User> {}

  record Later(User user) implements Write<Void> {}

  record All() implements Query<List<User>> {}

  record Saved(User user) {}

  private static final User ADA = new User("ada", "hash");

  private static RaftModel<Users> saving(RaftModel<Users> model) {
    return model
        .event("saved", Saved.class)
        .write(
            "save",
            Save.class,
            (s, w, ctx) -> {
              s.users().put(w.user().name(), w.user());
              ctx.emit(new Saved(w.user()));
              return w.user();
            })
        .writeVoid(
            "later", Later.class, (s, w, ctx) -> ctx.schedule(Duration.ZERO, new Save(w.user())))
        .query("all", All.class, (s, q) -> s.users().values().toList());
  }

  private static final RaftModel<Users> MODEL = saving(RaftModel.transactional(Users.class));

  @Test
  void theValueArrivesInWritesTimersRepliesAndEvents() {
    TestModel<Users> test = TestModel.of(MODEL);
    User bob = new User("bob", "other");

    assertThat(test.apply(new Save(ADA))).isEqualTo(ADA);
    test.apply(new Later(bob));
    test.advance(Duration.ofSeconds(1));

    assertThat(test.read(new All())).containsExactly(ADA, bob);
    assertThat(test.takeEvents()).containsExactly(new Saved(ADA), new Saved(bob));
    assertThat(test.apply(new Save(new User("ada", null))).passwordHash()).isNull();
    assertThat(test.state().users().get("ada").passwordHash()).isNull();
  }

  @JsonIgnoreProperties("listed")
  record Hidden(
      String listed,
      @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String writeOnly,
      @JsonProperty(access = JsonProperty.Access.READ_ONLY) long readOnly,
      @JsonIgnore OptionalInt withoutMapping,
      String mixedIn,
      String configured) {
    @JsonIgnore
    @JsonProperty
    boolean isDerived() {
      throw new AssertionError("a method that is no component stays ignored");
    }
  }

  interface HiddenMixIn {
    @JsonIgnore
    String mixedIn();
  }

  @Test
  void soItDoesWithOtherWaysToHideAComponentAndInAKey() throws IOException {
    record Key(String id, @JsonIgnore String tenant) {}
    record State(StateMap<Key, Hidden> rows) {}
    record Put(Key key, Hidden value) implements Write<Hidden> {}
    ObjectMapper mapper = new ObjectMapper().addMixIn(Hidden.class, HiddenMixIn.class);
    mapper
        .configOverride(Hidden.class)
        .setIgnorals(JsonIgnoreProperties.Value.forIgnoredProperties("configured"));
    TestModel<State> test =
        TestModel.of(
            RaftModel.transactional(mapper, State.class)
                .write(
                    "put", Put.class, (s, w, ctx) -> s.rows().update(w.key(), old -> w.value())));
    Put put = new Put(new Key("a", "b"), new Hidden("a", "b", 3, OptionalInt.of(4), "e", "f"));

    assertThat(test.apply(put)).isEqualTo(put.value());
    assertThat(test.state().rows().get(put.key())).isEqualTo(put.value());
    assertThat(mapper.writeValueAsString(put.value())).isEqualTo("{\"readOnly\":3}");
  }

  @Test
  void aClassThatIsNotStoredKeepsItsAnnotations() {
    record Login(String name, @JsonIgnore String password, User as) implements Write<String> {}
    TestModel<Users> test =
        TestModel.of(MODEL.write("login", Login.class, (s, w, ctx) -> w.password()));

    assertThat(test.apply(new Login("ada", "secret", ADA))).isNull();
  }

  @Test
  void aCallFailsIfTheApplicationsSerializerOmitsASetValue() {
    JsonSerializer<User> onlyName =
        new JsonSerializer<>() {
          @Override
          public void serialize(User user, JsonGenerator out, SerializerProvider provider)
              throws IOException {
            out.writeStartObject();
            out.writeStringField("name", user.name());
            out.writeEndObject();
          }
        };
    ObjectMapper mapper =
        new ObjectMapper().registerModule(new SimpleModule().addSerializer(User.class, onlyName));
    TestModel<Users> test = TestModel.of(saving(RaftModel.transactional(mapper, Users.class)));

    assertThatThrownBy(() -> test.apply(new Save(ADA)))
        .hasMessageContainingAll("user.passwordHash", "serializer that omits")
        .hasMessageNotContaining("@JsonIgnore");
    assertThat(test.apply(new Save(new User("bob", null))).name()).isEqualTo("bob");
  }

  /** That release takes the whole label for the tag, which it does not know. */
  @Test
  void aMemberOfRelease007RejectsOnlyTheCallsWhoseValueItWouldLose() {
    Frame set = Leader.frameOf(MODEL, new Save(ADA));
    Frame unset = Leader.frameOf(MODEL, new Save(new User("ada", null)));

    assertThat(set.toBuffer().toString())
        .contains("save that keeps the ignored User.passwordHash{");
    assertThat(unset.toBuffer().toString()).contains("save{");
    assertThat(Frame.parse(set.toBuffer())).isEqualTo(set);
  }

  @Test
  void aCallerOfRelease007StoresWhatItStoresUnderALeaderOfThatRelease() {
    Leader<Users> leader = new Leader<>(MODEL);
    leader.apply(MODEL, new Save(ADA));

    leader.apply("save", "{\"user\":{\"name\":\"ada\"}}");

    assertThat(leader.state().users().get("ada")).isEqualTo(new User("ada", null));
  }

  @Test
  void noFailureAdvisesToIgnoreAStoredComponent() {
    @JsonIncludeProperties("name")
    record Account(String name, @JsonIgnore String hash) {}
    record State(StateMap<String, Account> accounts) {}
    record Put(Account account) implements Write<Void> {}
    record Get() implements Query<Account> {}
    Account ada = new Account("ada", "hash");
    TestModel<State> test =
        TestModel.of(
            RaftModel.transactional(State.class)
                .writeVoid("put", Put.class, (s, w, ctx) -> s.accounts().put("ada", w.account()))
                .query("get", Get.class, (s, q) -> ada));

    assertThatThrownBy(() -> test.apply(new Put(ada)))
        .hasMessageContainingAll("account.hash", "changing the annotation")
        .hasMessageNotContaining("@JsonIgnore");
    assertThatThrownBy(() -> test.read(new Get()))
        .hasMessageContainingAll(".hash", "changing the annotation")
        .hasMessageNotContaining("@JsonIgnore");
  }

  @Test
  void theCallWaitsForTheSwitchFromAManagedModel() {
    TestModel<Users> test =
        TestModel.of(MODEL.version(1).after(saving(RaftModel.managed(Users.class)))).version(0);

    assertThatThrownBy(() -> test.apply(new Save(ADA))).hasMessageContaining("needs version 1");
    test.apply(new Save(new User("bob", null)));
    assertThat(test.version(1).apply(new Save(ADA))).isEqualTo(ADA);
  }

  @Test
  void aManagedModelIsRefusedForTheLoss() {
    assertThatThrownBy(() -> TestModel.of(saving(RaftModel.managed(Users.class))))
        .hasMessageContaining("User.passwordHash is stored, but a Jackson annotation hides it");
  }
}
