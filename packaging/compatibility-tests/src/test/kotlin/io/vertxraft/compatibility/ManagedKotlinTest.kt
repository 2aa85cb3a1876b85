package io.vertxraft.compatibility

import io.vertxraft.app.RaftModel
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
