package io.vertxraft.compatibility

import io.vertxraft.app.Index
import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.StateIndex
import io.vertxraft.app.StateMap
import io.vertxraft.app.StateValue
import io.vertxraft.app.Write
import io.vertxraft.app.testkit.TestModel
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test

/** Classes from Kotlin's compiler in a managed state. */
class ManagedKotlinTest {
  @JvmInline value class UserId(val text: String)

  sealed class Status(val label: String) {
    data object Open : Status("open")

    data class Closed(val reason: String?) : Status("closed")
  }

  data class Key(val owner: UserId, val number: Int)

  data class Ticket(
    val owner: UserId,
    internal val history: List<Status>,
    val range: Pair<Long, String>,
    var votes: Int = 5,
  ) {
    val isOpen
      get() = history.last() == Status.Open
  }

  data class Desk(val tickets: StateMap<Key, Ticket>, val byOwner: StateMap<UserId, Set<Int>>)

  data class Step(val number: Int) : Write<Int>

  private fun <S> test(type: Class<S>, step: (S) -> Unit) =
    TestModel.of(
      RaftModel.managed(type).write("step", Step::class.java) { state, write, _ ->
        step(state)
        write.number
      }
    )

  private val ada = UserId("ada")
  private val ticket = Ticket(ada, listOf(Status.Closed(null), Status.Open), 1L to "a", votes = 0)

  data class Post(val author: UserId, val readers: List<UserId>, val slug: String?)

  data class Posts(
    val posts: StateMap<Key, Post>,
    @Index(of = "posts", by = ["slug"], unique = true) val bySlug: StateIndex<Key, Post>,
    @Index(of = "posts", by = ["author", "key.number"]) val byAuthor: StateIndex<Key, Post>,
    @Index(of = "posts", by = ["readers"]) val byReader: StateIndex<Key, Post>,
  )

  @Test
  fun aDataClassDeclaresIndexes() {
    val post = Post(ada, listOf(UserId("bob")), "first")
    val posts =
      TestModel.of(
        RaftModel.transactional(Posts::class.java).write("step", Step::class.java) { s, step, _ ->
          s.posts.put(Key(ada, step.number), post)
          step.number
        }
      )
    posts.apply(Step(1))

    assertThatThrownBy { posts.apply(Step(2)) }.hasMessageContaining("unique index bySlug")
    assertThat(posts.state().byAuthor.find(ada, 1)).isEqualTo(post)
    assertThat(posts.state().byReader.find(UserId("bob"))).isEqualTo(post)
  }

  @Test
  fun dataClassesValueClassesAndObjectsAreStored() {
    val desk =
      test(Desk::class.java) {
        it.tickets.put(Key(ada, 1), ticket)
        it.byOwner.put(ada, setOf(1))
      }
    desk.apply(Step(1))

    val state = desk.restart().state()

    assertThat(state.tickets[Key(ada, 1)]).isEqualTo(ticket)
    assertThat(state.tickets[Key(ada, 1)].history.last()).isSameAs(Status.Open)
    assertThat(state.tickets.withPrefix(ada).map { (key, value) -> key.number to value.isOpen })
      .containsExactly(1 to true)
    assertThat(state.byOwner.first().key.text).isEqualTo("ada")
  }

  @Test
  fun aChangedPropertyMustBeStored() {
    val desk =
      test(Desk::class.java) {
        it.tickets.put(Key(ada, 1), ticket)
        it.tickets[Key(ada, 1)].votes++
      }

    assertThatThrownBy { desk.apply(Step(1)) }.hasMessageContaining("put the value after the change")
  }

  sealed interface Target

  @JvmInline value class RoomId(val number: Long) : Target

  @JvmInline value class Score(val points: Double)

  @JvmInline value class Owner(val user: UserId)

  @JvmInline value class Members(val users: List<UserId>)

  class Note(val author: UserId, val text: String)

  data class Room(
    val id: RoomId,
    val parent: RoomId?,
    val owner: Owner?,
    val members: Members,
    val muted: Set<UserId>,
    val scores: Map<UserId, Score>,
    val links: Map<RoomId, List<Target>>,
    val size: UInt,
  )

  data class Rank(val room: RoomId, val score: Score, val parent: RoomId?, val owner: Owner)

  data class Chat(
    val rooms: StateMap<RoomId, Room>,
    val ranks: StateMap<Rank, UserId>,
    val note: StateValue<Note>,
  )

  data class Create(val room: Room, val note: Note) : Write<RoomId>

  @JvmInline value class Find(val id: RoomId) : Query<Room>

  data class Muted(val id: RoomId = RoomId(1)) : Query<Set<UserId>>

  data class Created(val target: Target, val by: UserId?)

  @Test
  fun valueClassesWorkInRowsAndCallsWithThePlainMapper() {
    val id = RoomId(1)
    val model =
      RaftModel.managed(Chat::class.java)
        .event("created", Created::class.java)
        .write("create", Create::class.java) { chat, create, context ->
          chat.rooms.put(create.room.id, create.room)
          chat.ranks.put(Rank(id, Score(-0.5), id, Owner(ada)), ada)
          chat.note.set(create.note)
          context.emit(Created(create.room.id, ada))
          create.room.id
        }
        .query("find", Find::class.java) { chat, find -> chat.rooms[find.id] }
        .query("muted", Muted::class.java) { chat, query -> chat.rooms[query.id].muted }
    val room =
      Room(
        id,
        RoomId(0),
        Owner(ada),
        Members(listOf(ada)),
        hashSetOf(ada, UserId("bob")),
        hashMapOf(ada to Score(1.5), UserId("bob") to Score(0.0)),
        mapOf(id to listOf(RoomId(2))),
        UInt.MAX_VALUE,
      )
    val chat = TestModel.of(model)

    for (each in listOf(room.copy(parent = null, owner = null), room)) {
      assertThat(chat.apply(Create(each, Note(ada, "hello")))).isEqualTo(id)
      assertThat(chat.takeEvents()).containsExactly(Created(id, ada))
      assertThat(chat.restart().read(Find(id))).isEqualTo(each)
    }
    assertThat(chat.read(Muted())).isEqualTo(room.muted)
    assertThat(chat.state().note.get().text).isEqualTo("hello")
    assertThat(chat.state().ranks.withPrefix(id, Score(-0.5), id, Owner(ada)).size()).isEqualTo(1)
  }

  data class Cached(val name: String) {
    var hits = 0
  }

  object Counter {
    var count = 0
  }

  data class WithCache(val value: StateValue<Cached>)

  data class WithCounter(val value: StateValue<Counter>)

  @Test
  fun aPropertyThatWouldBeLostIsRefused() {
    assertThatThrownBy { test(WithCache::class.java) {} }.hasMessageContaining("the property hits")
    assertThatThrownBy { test(WithCounter::class.java) {} }
      .hasMessageContaining("the property count")
  }
}
