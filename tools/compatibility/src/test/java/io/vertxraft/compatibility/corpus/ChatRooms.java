package io.vertxraft.compatibility.corpus;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;

/** Delivers one message object to the history of a room and to the inbox of each member. */
@SuppressWarnings("deprecation") // the JSON state
public final class ChatRooms implements Sample {
  static class Message {
    long id;
    String author;
    String text;
    final Set<String> likes = new LinkedHashSet<>();
  }

  static class Room {
    final Set<String> members = new CopyOnWriteArraySet<>();
    final List<Message> history = new CopyOnWriteArrayList<>();
  }

  static class State {
    final Map<String, Room> rooms = new ConcurrentHashMap<>();
    final Map<String, Queue<Message>> inboxes = new ConcurrentHashMap<>();
    long lastId;
  }

  record Join(String room, String user) implements Write<Boolean> {}

  record Post(String room, String user, String text) implements Write<Long> {}

  record Like(String room, int position, String user) implements Write<Integer> {}

  record Take(String user) implements Write<Optional<String>> {}

  record Inbox(String user) implements Query<List<String>> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "join",
            Join.class,
            (state, join, ctx) -> {
              state.inboxes.putIfAbsent(join.user(), new ConcurrentLinkedQueue<>());
              return state
                  .rooms
                  .computeIfAbsent(join.room(), name -> new Room())
                  .members
                  .add(join.user());
            })
        .write(
            "post",
            Post.class,
            (state, post, ctx) -> {
              Message message = new Message();
              message.id = ++state.lastId;
              message.author = post.user();
              message.text = post.text();
              Room room = state.rooms.get(post.room());
              room.history.add(message);
              room.members.forEach(member -> state.inboxes.get(member).add(message));
              return message.id;
            })
        .write(
            "like",
            Like.class,
            (state, like, ctx) -> {
              Message message = state.rooms.get(like.room()).history.get(like.position());
              message.likes.add(like.user());
              return message.likes.size();
            })
        .write(
            "take",
            Take.class,
            (state, take, ctx) ->
                Optional.ofNullable(state.inboxes.get(take.user()).poll()).map(ChatRooms::show))
        .query(
            "inbox",
            Inbox.class,
            (state, query) ->
                state.inboxes.getOrDefault(query.user(), new ArrayDeque<>()).stream()
                    .map(ChatRooms::show)
                    .toList());
  }

  private static String show(Message message) {
    return message.author + ": " + message.text + " " + message.likes;
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Join("dev", "ada"),
        new Join("dev", "bob"),
        new Post("dev", "ada", "Grüße 👋"),
        new Like("dev", 0, "bob"),
        new Post("dev", "bob", ""),
        new Join("dev", "cy"),
        new Like("dev", 0, "cy"),
        new Take("ada"),
        new Like("dev", 1, "ada"));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Inbox("ada"), new Inbox("bob"), new Inbox("cy"));
  }
}
