package io.vertxraft.compatibility.corpus;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Gives users the constant permissions of a role, and copies these to change them. */
@SuppressWarnings("deprecation") // the JSON state
public final class AccessControl implements Sample {
  enum Permission {
    READ,
    WRITE,
    SHARE,
    DELETE
  }

  private static final Set<Permission> VIEWER =
      Collections.unmodifiableSet(EnumSet.of(Permission.READ));
  private static final EnumSet<Permission> OWNER = EnumSet.allOf(Permission.class);
  private static final EnumSet<Permission> NONE = EnumSet.noneOf(Permission.class);

  static class State {
    final Map<String, Set<Permission>> users = new LinkedHashMap<>();
    final EnumMap<Permission, Integer> revocations = new EnumMap<>(Permission.class);
    final List<Pattern> reserved =
        new ArrayList<>(List.of(Pattern.compile("root|admin.*", Pattern.CASE_INSENSITIVE)));
  }

  record Assign(String user, String role) implements Write<Set<Permission>> {}

  record Revoke(String user, EnumSet<Permission> permissions) implements Write<Integer> {}

  record Report() implements Query<String> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "assign",
            Assign.class,
            (state, assign, ctx) -> {
              if (state.reserved.stream()
                  .anyMatch(pattern -> pattern.matcher(assign.user()).matches())) {
                throw new CommandRefusedException("RESERVED", assign.user());
              }
              state.users.put(
                  assign.user(),
                  Map.of("owner", OWNER, "viewer", VIEWER).getOrDefault(assign.role(), NONE));
              return state.users.get(assign.user());
            })
        .write(
            "revoke",
            Revoke.class,
            (state, revoke, ctx) -> {
              Set<Permission> rest = EnumSet.copyOf(state.users.get(revoke.user()));
              rest.removeAll(revoke.permissions());
              state.users.put(revoke.user(), rest);
              revoke.permissions().forEach(each -> state.revocations.merge(each, 1, Integer::sum));
              return rest.size();
            })
        .query("report", Report.class, (state, query) -> state.users + " " + state.revocations);
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Assign("zoe", "owner"),
        new Assign("ada", "owner"),
        new Assign("bob", "guest"),
        new Assign("cy", "viewer"),
        new Revoke("zoe", EnumSet.of(Permission.DELETE, Permission.WRITE)),
        new Assign("dee", "viewer"),
        new Assign("Administrator", "owner"),
        new Revoke("bob", EnumSet.of(Permission.READ)),
        new Revoke("ada", EnumSet.of(Permission.WRITE)));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Report());
  }
}
