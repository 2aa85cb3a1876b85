package io.vertxraft.compatibility

import com.fasterxml.jackson.annotation.JsonInclude
import com.fasterxml.jackson.module.kotlin.jacksonObjectMapper
import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.Write
import io.vertxraft.app.testkit.TestModel
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource

/** Classes from Kotlin's compiler, with and without Kotlin's Jackson module. */
class KotlinTest {
  private inline fun <reified S> model(withModule: Boolean, noinline initial: () -> S) =
    if (withModule) RaftModel.json(jacksonObjectMapper(), S::class.java, initial)
    else RaftModel.json(S::class.java, initial)

  sealed class Status(val label: String) {
    object Open : Status("open"), Write<Status>

    object Closed : Status("closed"), Query<Status>
  }

  class Door(var status: Status = Status.Closed)

  @ParameterizedTest
  @ValueSource(booleans = [false, true])
  fun anObjectStaysSingle(withModule: Boolean) {
    val door =
      TestModel.of(
        model(withModule) { Door() }
          .write("open", Status.Open::class.java) { state, open, _ ->
            open.also { state.status = it }
          }
          .query("closed", Status.Closed::class.java) { _, closed -> closed }
      )

    assertThat(door.apply(Status.Open)).isSameAs(Status.Open)
    assertThat(door.read(Status.Closed)).isSameAs(Status.Closed)
    assertThat(door.restart().state().status).isSameAs(Status.Open)
  }

  @ConsistentCopyVisibility
  data class Key internal constructor(val text: String) : Write<Key>

  data class Secret(internal val text: String) : Query<Secret>

  class Safe(val secrets: MutableMap<Key, Secret> = mutableMapOf())

  @ParameterizedTest
  @ValueSource(booleans = [false, true])
  fun aDataClassMayHaveInternalMembers(withModule: Boolean) {
    val safe =
      TestModel.of(
        model(withModule) { Safe() }
          .write("put", Key::class.java) { state, key, _ ->
            key.also { state.secrets[it] = Secret("hidden") }
          }
          .query("echo", Secret::class.java) { _, secret -> secret }
      )

    assertThat(safe.apply(Key("a"))).isEqualTo(Key("a"))
    assertThat(safe.read(Secret("b"))).isEqualTo(Secret("b"))
    assertThat(safe.restart().state().secrets).isEqualTo(mapOf(Key("a") to Secret("hidden")))
  }

  data class OldCard(val owner: String)

  data class Card(val owner: String, val limit: Int = 100, val label: String = "$owner's")

  class OldWallet(val card: OldCard = OldCard("Ada"))

  class Wallet(val card: Card? = null)

  @ParameterizedTest
  @ValueSource(booleans = [false, true])
  fun aPropertyThatASnapshotLacksGetsItsDefaultValue(withModule: Boolean) {
    val old = TestModel.of(model(withModule) { OldWallet() })

    val wallet = old.upgradeTo(model(withModule) { Wallet() }.version(1)).state()

    assertThat(wallet.card).isEqualTo(Card("Ada", 100, "Ada's"))
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  data class Note(val id: Int, val text: String? = "none") : Query<Note>

  @Test
  fun aNullThatTheJsonOmitsDoesNotBecomeTheDefaultValue() {
    val model = model(false) { Door() }.query("echo", Note::class.java) { _, note -> note }

    assertThat(TestModel.of(model).read(Note(1, null))).isEqualTo(Note(1, null))
  }

  class Computed(var side: Int = 2) {
    val area by lazy { side * side }
  }

  class Excluded(var side: Int = 2) {
    @delegate:Transient val area by lazy { side * side }
  }

  @Test
  fun aLazyPropertyIsRefusedWithARemedyThatWorks() {
    assertThatThrownBy { model(false) { Computed() } }.hasMessageContaining("@delegate:Transient")

    assertThat(TestModel.of(model(false) { Excluded(3) }).restart().state().area).isEqualTo(9)
  }

  class Built {
    var map = mapOf<Int, Int>()
    var set = setOf<Int>()
    val counts = mutableMapOf<String, Int>().withDefault { 7 }
  }

  @Test
  fun builtContainersKeepTheirOrderAndAMapItsDefault() {
    val built = TestModel.of(model(false) { Built() })
    built.state().map = buildMap { putAll(listOf(2 to 0, 1 to 0)) }
    built.state().set = buildSet { addAll(listOf(2, 1)) }
    val state = built.restart().restart().state()

    assertThat(state.map.keys).containsExactly(2, 1)
    assertThat(state.set).containsExactly(2, 1)
    assertThat(state.counts.getValue("absent")).isEqualTo(7)
  }
}
