package io.vertxraft.compatibility.corpus;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Holds users in each other's hash sets; a user's identity is the name. */
@SuppressWarnings("deprecation") // the JSON state
public final class SocialGraph implements Sample {
  static final class User {
    private String name;
    private String status = "new";
    private final Set<User> friends = new HashSet<>();

    @Override
    public boolean equals(Object other) {
      return other instanceof User user && Objects.equals(name, user.name);
    }

    @Override
    public int hashCode() {
      return Objects.hashCode(name);
    }
  }

  static class State {
    final Map<String, User> users = new HashMap<>();

    User user(String name) {
      return users.computeIfAbsent(
          name,
          absent -> {
            User user = new User();
            user.name = name;
            return user;
          });
    }
  }

  record Befriend(String one, String other) implements Write<Boolean> {}

  record Unfriend(String one, String other) implements Write<Boolean> {}

  record SetStatus(String name, String status) implements Write<Void> {}

  record Feed(String name) implements Query<List<String>> {}

  record Suggestions(String name) implements Query<SortedSet<String>> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "befriend",
            Befriend.class,
            (state, link, ctx) -> {
              state.user(link.one()).friends.add(state.user(link.other()));
              return state.user(link.other()).friends.add(state.user(link.one()));
            })
        .write(
            "unfriend",
            Unfriend.class,
            (state, link, ctx) -> {
              state.user(link.one()).friends.remove(state.user(link.other()));
              return state.user(link.other()).friends.remove(state.user(link.one()));
            })
        .writeVoid(
            "status",
            SetStatus.class,
            (state, set, ctx) -> state.user(set.name()).status = set.status())
        .query(
            "feed",
            Feed.class,
            (state, query) ->
                state.users.get(query.name()).friends.stream()
                    .map(friend -> friend.name + " is " + friend.status)
                    .sorted()
                    .toList())
        .query(
            "suggestions",
            Suggestions.class,
            (state, query) -> {
              User user = state.users.get(query.name());
              return user.friends.stream()
                  .flatMap(friend -> friend.friends.stream())
                  .filter(each -> !each.equals(user) && !user.friends.contains(each))
                  .map(each -> each.name)
                  .collect(Collectors.toCollection(TreeSet::new));
            });
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Befriend("ada", "bob"),
        new Befriend("bob", "cy"),
        new Befriend("cy", "dee"),
        new SetStatus("bob", "away"),
        new Befriend("bob", "ada"),
        new Befriend("dee", "ada"),
        new Unfriend("ada", "bob"),
        new SetStatus("dee", "busy"),
        new Befriend("ada", "cy"));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Feed("ada"), new Suggestions("ada"), new Suggestions("bob"));
  }
}
