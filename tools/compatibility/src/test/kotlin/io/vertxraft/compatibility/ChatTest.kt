package io.vertxraft.compatibility

import io.vertxraft.app.RaftModel
import io.vertxraft.app.testkit.TestModel
import io.vertxraft.compatibility.Chat.After
import io.vertxraft.compatibility.Chat.Members
import io.vertxraft.compatibility.Chat.Message
import io.vertxraft.compatibility.Chat.MessageId
import io.vertxraft.compatibility.Chat.MessageKey
import io.vertxraft.compatibility.Chat.Open
import io.vertxraft.compatibility.Chat.Pin
import io.vertxraft.compatibility.Chat.Post
import io.vertxraft.compatibility.Chat.Posted
import io.vertxraft.compatibility.Chat.React
import io.vertxraft.compatibility.Chat.Room
import io.vertxraft.compatibility.Chat.RoomId
import io.vertxraft.compatibility.Chat.UserId
import java.time.Instant
import java.util.UUID
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedClass
import org.junit.jupiter.params.provider.ValueSource

/** A Kotlin service that uses only what the manual describes. */
@ParameterizedClass(name = "transactional: {0}")
@ValueSource(booleans = [false, true])
class ChatTest(isTransactional: Boolean) {
  private val state = Chat.State::class.java
  private val chat =
      TestModel.of(Chat.define(if (isTransactional) RaftModel.transactional(state) else RaftModel.managed(state)))
  private val now = Instant.parse("2027-01-02T08:00:00Z")
  private val lobby = RoomId(UUID(-1, 1))
  private val office = RoomId(UUID(1, 1))
  private val ada = UserId("ada")
  private val bob = UserId("bob")
  private val eve = UserId("eve")

  @Test
  fun roomsKeepTheirMembers() {
    val room = Room("Lobby", eve, setOf(ada, bob, eve))
    assertThat(chat.apply(Open(lobby, "Lobby", eve, setOf(bob, ada)))).isEqualTo(room)
    assertThat(chat.apply(Pin(lobby, MessageId(0)))).isEqualTo(room.copy(pinned = MessageId(0)))

    chat.restart()

    assertThat(chat.read(Members(lobby))).containsExactly(ada, bob, eve)
    assertThat(chat.apply(Pin(lobby, null))).isEqualTo(room)
    assertThatThrownBy { chat.apply(Post(lobby, UserId("zoe"), "hi", now)) }.hasMessage("not a member")
  }

  @Test
  fun messagesAreReadInOrderWithTheirReactions() {
    chat.apply(Open(lobby, "Lobby", ada, setOf(bob)))
    chat.apply(Open(office, "Office", ada, emptySet()))
    val question = chat.apply(Post(lobby, ada, "Lunch?", now))
    assertThat(chat.takeEvents()).containsExactly(Posted(lobby, question, listOf(bob)))
    chat.apply(Post(office, ada, "Back at one", now))
    chat.apply(React(MessageKey(lobby, question), bob, "👍"))

    chat.restart()

    val answer = chat.apply(Post(lobby, bob, "Yes", now, replyTo = question))
    assertThat(answer).isEqualTo(MessageId(3))
    assertThat(chat.read(After(lobby, MessageId(0))))
        .containsExactly(
            Message(question, ada, "Lunch?", now, reactions = mapOf(bob to "👍")),
            Message(answer, bob, "Yes", now, replyTo = question),
        )
    assertThat(chat.read(After(lobby, question)).map { it.id }).containsExactly(answer)
    assertThat(chat.read(After(lobby, MessageId(0), limit = 1)).map { it.id }).containsExactly(question)
  }
}
