package io.vertxraft.compatibility.corpus;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Uses only records, strings and the most common collections. */
@SuppressWarnings("deprecation") // the JSON state
public final class ShortLinks implements Sample {
  record Link(String target, long clicks, Set<String> labels) {}

  record State(Map<String, Link> links, Map<String, List<String>> byOwner) {}

  record Shorten(String owner, String target, Set<String> labels) implements Write<String> {}

  record Click(String code) implements Write<Long> {}

  record Owned(String owner) implements Query<List<Link>> {}

  record Resolve(String code) implements Query<Optional<String>> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, () -> new State(new HashMap<>(), new HashMap<>()))
        .write(
            "shorten",
            Shorten.class,
            (state, shorten, ctx) -> {
              String code = Integer.toString(1_000 + state.links().size(), 36);
              state
                  .links()
                  .put(code, new Link(shorten.target(), 0, new TreeSet<>(shorten.labels())));
              state
                  .byOwner()
                  .computeIfAbsent(shorten.owner(), owner -> new ArrayList<>())
                  .add(code);
              return code;
            })
        .write(
            "click",
            Click.class,
            (state, click, ctx) ->
                state
                    .links()
                    .compute(
                        click.code(),
                        (code, link) -> new Link(link.target(), link.clicks() + 1, link.labels()))
                    .clicks())
        .query(
            "owned",
            Owned.class,
            (state, query) ->
                state.byOwner().getOrDefault(query.owner(), List.of()).stream()
                    .map(state.links()::get)
                    .toList())
        .query(
            "resolve",
            Resolve.class,
            (state, query) ->
                Optional.ofNullable(state.links().get(query.code())).map(Link::target));
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Shorten("ada", "/docs", Set.of("manual", "public")),
        new Click("rs"),
        new Shorten("bob", "/blog", Set.of()),
        new Click("rs"),
        new Shorten("ada", "/jobs", Set.of("hiring")),
        new Click("rt"),
        new Click("ru"),
        new Shorten("bob", "/shop", Set.of("sale", "new")));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Owned("ada"), new Owned("bob"), new Resolve("ru"));
  }
}
