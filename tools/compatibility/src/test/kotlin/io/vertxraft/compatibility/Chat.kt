package io.vertxraft.compatibility

import io.vertxraft.CommandRefusedException
import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.StateMap
import io.vertxraft.app.StateValue
import io.vertxraft.app.Write
import java.time.Instant
import java.util.UUID

/** Rooms with members, messages and reactions. Every id is a value class. */
object Chat {
  @JvmInline
  value class UserId(val name: String) {
    init {
      require(name.isNotBlank()) { "a user needs a name" }
    }
  }

  @JvmInline value class RoomId(val value: UUID)

  @JvmInline value class MessageId(val value: Long)

  data class Room(val title: String, val owner: UserId, val members: Set<UserId>, val pinned: MessageId? = null)

  data class MessageKey(val room: RoomId, val id: MessageId)

  data class Message(
      val id: MessageId,
      val author: UserId,
      val text: String,
      val sentAt: Instant,
      val replyTo: MessageId? = null,
      val reactions: Map<UserId, String> = emptyMap(),
  )

  data class State(
      val rooms: StateMap<RoomId, Room>,
      val messages: StateMap<MessageKey, Message>,
      val lastId: StateValue<MessageId>,
  )

  data class Open(val room: RoomId, val title: String, val owner: UserId, val invited: Set<UserId>) : Write<Room>

  data class Post(
      val room: RoomId,
      val author: UserId,
      val text: String,
      val at: Instant,
      val replyTo: MessageId? = null,
  ) : Write<MessageId>

  data class React(val message: MessageKey, val user: UserId, val emoji: String) : Write<Void>

  data class Pin(val room: RoomId, val message: MessageId?) : Write<Room>

  data class Members(val room: RoomId) : Query<Set<UserId>>

  data class After(val room: RoomId, val seen: MessageId, val limit: Int = 50) : Query<List<Message>>

  data class Posted(val room: RoomId, val id: MessageId, val recipients: List<UserId>)

  /** Adds the service's writes, queries and events to a model. */
  fun define(base: RaftModel<State>): RaftModel<State> =
      base
          .write("open", Open::class.java) { state, open, _ ->
            Room(open.title, open.owner, open.invited + open.owner).also { state.rooms.put(open.room, it) }
          }
          .write("post", Post::class.java) { state, post, ctx ->
            val room = state.room(post.room)
            if (post.author !in room.members) throw CommandRefusedException("FORBIDDEN", "not a member")
            val id = MessageId((state.lastId.get()?.value ?: 0) + 1)
            state.lastId.set(id)
            state.messages.put(MessageKey(post.room, id), Message(id, post.author, post.text, post.at, post.replyTo))
            ctx.emit(Posted(post.room, id, room.members.filter { it != post.author }))
            id
          }
          .writeVoid("react", React::class.java) { state, react, _ ->
            val message = state.messages[react.message] ?: throw CommandRefusedException("NOT_FOUND", "no such message")
            state.messages.put(react.message, message.copy(reactions = message.reactions + (react.user to react.emoji)))
          }
          .write("pin", Pin::class.java) { state, pin, _ ->
            state.room(pin.room).copy(pinned = pin.message).also { state.rooms.put(pin.room, it) }
          }
          .query("members", Members::class.java) { state, query -> state.room(query.room).members }
          .query("after", After::class.java) { state, query ->
            state.messages
                .withPrefix(query.room)
                .abovePrefix(query.room, query.seen)
                .values()
                .limit(query.limit.toLong())
                .toList()
          }
          .event("posted", Posted::class.java)

  private fun State.room(id: RoomId): Room = rooms[id] ?: throw CommandRefusedException("NOT_FOUND", "no such room")
}
