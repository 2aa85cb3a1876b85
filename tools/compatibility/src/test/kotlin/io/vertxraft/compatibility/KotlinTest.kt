package io.vertxraft.compatibility

import com.fasterxml.jackson.annotation.JsonInclude
import com.fasterxml.jackson.module.kotlin.jacksonObjectMapper
import io.vertx.core.buffer.Buffer
import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.StateValue
import io.vertxraft.app.Write
import io.vertxraft.app.impl.model.Model
import io.vertxraft.app.impl.model.Registered.Kind
import io.vertxraft.app.testkit.TestModel
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource

/** Calls with classes from Kotlin's compiler, with and without Kotlin's Jackson module. */
class KotlinTest {
  data class State(val unused: StateValue<String>)

  private fun model(withModule: Boolean) =
    if (withModule) RaftModel.managed(jacksonObjectMapper(), State::class.java)
    else RaftModel.managed(State::class.java)

  sealed class Status(val label: String) {
    object Open : Status("open"), Write<Status>

    object Closed : Status("closed"), Query<Status>
  }

  @ParameterizedTest
  @ValueSource(booleans = [false, true])
  fun anObjectStaysSingle(withModule: Boolean) {
    val door =
      TestModel.of(
        model(withModule)
          .write("open", Status.Open::class.java) { _, open, _ -> open }
          .query("closed", Status.Closed::class.java) { _, closed -> closed }
      )

    assertThat(door.apply(Status.Open)).isSameAs(Status.Open)
    assertThat(door.read(Status.Closed)).isSameAs(Status.Closed)
  }

  data class Seat(val row: String, val number: Int)

  data class Book(val guests: Map<Seat, String>, val status: Status.Open, val note: String? = null) :
    Write<Int>

  /** Logs and timers hold these bytes. Others need a new format version. */
  @ParameterizedTest
  @ValueSource(booleans = [false, true])
  fun aWriteHasTheJsonOfThePreviousRelease(withModule: Boolean) {
    val book =
      Model.of(model(withModule).write("book", Book::class.java) { _, _, _ -> 0 })
        .tagged(Kind.WRITE, "book")
    val write = Book(mapOf(Seat("B", 2) to "Bob", Seat("A", 1) to "Ada"), Status.Open)
    val json =
      """{"guests":{"{\"row\":\"B\",\"number\":2}":"Bob","{\"row\":\"A\",\"number\":1}":"Ada"},""" +
        """"status":{"label":"open"},"note":null}"""

    assertThat(book.encode(write).toString()).isEqualTo(json)
    assertThat(book.decode(Buffer.buffer(json))).isEqualTo(write)
  }

  @ConsistentCopyVisibility
  data class Key internal constructor(val text: String) : Write<Key>

  data class Secret(internal val text: String) : Query<Secret>

  @ParameterizedTest
  @ValueSource(booleans = [false, true])
  fun aDataClassMayHaveInternalMembers(withModule: Boolean) {
    val safe =
      TestModel.of(
        model(withModule)
          .write("put", Key::class.java) { _, key, _ -> key }
          .query("echo", Secret::class.java) { _, secret -> secret }
      )

    assertThat(safe.apply(Key("a"))).isEqualTo(Key("a"))
    assertThat(safe.read(Secret("b"))).isEqualTo(Secret("b"))
  }

  data class OldCard(val owner: String)

  data class Card(val owner: String, val limit: Int = 100, val label: String = "$owner's")

  @ParameterizedTest
  @ValueSource(booleans = [false, true])
  fun aPropertyThatAnEventLacksGetsItsDefaultValue(withModule: Boolean) {
    fun event(type: Class<*>) =
      Model.of(model(withModule).event("card", type)).tagged(Kind.EVENT, "card")

    val older = event(OldCard::class.java).encode(OldCard("Ada"))

    assertThat(event(Card::class.java).decode(older)).isEqualTo(Card("Ada", 100, "Ada's"))
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  data class Note(val id: Int, val text: String? = "none") : Query<Note>

  @Test
  fun aNullThatTheJsonOmitsDoesNotBecomeTheDefaultValue() {
    val model = model(false).query("echo", Note::class.java) { _, note -> note }

    assertThat(TestModel.of(model).read(Note(1, null))).isEqualTo(Note(1, null))
  }

  class Computed(var side: Int = 2) {
    val area by lazy { side * side }
  }

  class Excluded(var side: Int = 2) : Query<Int> {
    @delegate:Transient val area by lazy { side * side }
  }

  @Test
  fun aLazyPropertyIsRefusedWithARemedyThatWorks() {
    val model = model(false).query("area", Excluded::class.java) { _, square -> square.area }

    assertThatThrownBy { model.event("computed", Computed::class.java) }
      .hasMessageContaining("@delegate:Transient")
    assertThat(TestModel.of(model).read(Excluded(3))).isEqualTo(9)
  }
}
