package io.vertxraft.compatibility

import com.fasterxml.jackson.annotation.JsonIgnore
import com.fasterxml.jackson.annotation.JsonIgnoreProperties
import com.fasterxml.jackson.annotation.JsonInclude
import com.fasterxml.jackson.annotation.JsonProperty
import com.fasterxml.jackson.databind.ObjectMapper
import com.fasterxml.jackson.module.kotlin.jacksonObjectMapper
import io.vertx.core.buffer.Buffer
import io.vertxraft.CommandRefusedException
import io.vertxraft.app.RaftModel
import io.vertxraft.app.StateMap
import io.vertxraft.app.Write
import io.vertxraft.app.impl.model.Frame
import io.vertxraft.app.impl.model.Model
import io.vertxraft.app.impl.model.ModelStateMachine
import io.vertxraft.app.impl.model.Registered.Kind
import io.vertxraft.app.impl.model.Worker
import io.vertxraft.app.testkit.impl.RecordedCall
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/** With one release of a Kotlin application, the rule for callers changes no row and no reply. */
class OneReleaseKotlinTest {
  /** A stored class that is also the write that stores it. */
  interface Shape : Write<String>

  data class Plain(val name: String, val note: String?) : Shape

  data class Defaulted(val name: String = "nobody", val note: String? = null) : Shape

  data class Ignored(val name: String, @JsonIgnore val note: String?) : Shape

  data class IgnoredGetter(val name: String, @get:JsonIgnore val note: String?) : Shape

  data class Derived(val name: String, @field:JsonIgnore val note: String? = "of $name") : Shape

  @JsonInclude(JsonInclude.Include.NON_NULL)
  data class NonNull(val name: String, val note: String?) : Shape

  data class Internal(val name: String, internal val note: String?, val isSet: Boolean) : Shape

  @JsonIgnoreProperties(ignoreUnknown = true)
  data class Computed(val name: String, val note: String?) : Shape {
    @get:JsonProperty
    val title
      get() = "$name: $note"
  }

  @JvmInline value class Name(val text: String)

  data class WithValue(val name: Name, val note: String?) : Shape

  sealed interface Status {
    data object Open : Status

    data class Closed(val note: String?) : Status
  }

  data class Sealed(val first: Status, val last: Status) : Shape

  data class PerProperty(val whole: Plain, @field:JsonIgnoreProperties("note") val part: Plain) :
    Shape

  data class State(
    val plain: StateMap<String, Plain>,
    val defaulted: StateMap<String, Defaulted>,
    val ignored: StateMap<String, Ignored>,
    val ignoredGetter: StateMap<String, IgnoredGetter>,
    val derived: StateMap<String, Derived>,
    val nonNull: StateMap<String, NonNull>,
    val internal: StateMap<String, Internal>,
    val computed: StateMap<String, Computed>,
    val withValue: StateMap<String, WithValue>,
    val sealed: StateMap<String, Sealed>,
    val perProperty: StateMap<String, PerProperty>,
  )

  /** Switches the rule off: the leader sees no stored class, because the handler decodes it. */
  data class Opaque(val tag: String, val json: String) : Write<String>

  private fun shapes(name: String, note: String?) =
    listOf(
      Plain(name, note),
      Defaulted(name, note),
      Ignored(name, note),
      IgnoredGetter(name, note),
      if (note == null) Derived(name) else Derived(name, note),
      NonNull(name, note),
      Internal(name, note, note != null),
      Computed(name, note),
      WithValue(Name(name), note),
      Sealed(Status.Open, Status.Closed(note)),
      PerProperty(Plain(name, note), Plain(name, null)),
    )

  @Test fun everyShapeIsStoredAsWithoutTheRule() = compare(ObjectMapper())

  @Test fun soItIsWithJacksonsKotlinModule() = compare(jacksonObjectMapper())

  private fun compare(mapper: ObjectMapper) {
    val model = saving(RaftModel.transactional(mapper, State::class.java))
    // A managed model encodes a write as release 0.0.7 does.
    val earlier = saving(RaftModel.managed(mapper, State::class.java))
    val reference =
      model.write("opaque", Opaque::class.java) { state, write, _ ->
        save(state, Model.of(model).tagged(Kind.WRITE, write.tag).decode(Buffer.buffer(write.json)))
      }
    val with = Leader(Model.of(model))
    val without = Leader(Model.of(reference))

    for ((set, unset) in shapes("ada", "note").zip(shapes("grace", null))) {
      val writes = listOf(set, unset, set).map { frameOf(model, it) } + unchecked(earlier, unset)
      for (frame in writes) {
        val opaque = Opaque(frame.tag(), frame.payload().toString())
        val write = Model.of(model).tagged(Kind.WRITE, frame.tag())
        val caller =
          write.encoding().stored().callerOf(frame.payload(), write.decode(frame.payload()))

        assertThat(with.apply(frame)).isEqualTo(without.apply(frameOf(reference, opaque)))
        assertThat(rowsOf(with.machine.state(), set).get("key"))
          .isEqualTo(rowsOf(without.machine.state(), set).get("key"))
        assertThat(caller.hasFurther() || caller.lacksAny()).describedAs("%s", opaque).isFalse()
      }
    }
  }

  private class Leader(val model: Model<State>) {
    val machine = ModelStateMachine(model, Worker.INLINE)
    private var index = 0L

    fun apply(write: Frame): String {
      val call = RecordedCall(++index, 0, 0, 1, 0, machine.formatVersion(), write, null, listOf())
      val reply = call.applyTo(model, machine).reply()
      CommandRefusedException.`in`(reply)?.let { throw it }
      return reply.toString()
    }
  }

  private fun frameOf(caller: RaftModel<State>, write: Write<*>) =
    Frame.of(Model.of(caller).registered(Kind.WRITE, write), write)

  /** The frame may omit a hidden property, which a caller of this release refuses. */
  private fun unchecked(caller: RaftModel<State>, shape: Shape): Frame {
    val write = Model.completed(caller).registered(Kind.WRITE, shape)
    return Frame(write.since(), write.tag(), write.encode(shape), null)
  }

  private fun saving(empty: RaftModel<State>) =
    shapes("ada", null).fold(empty) { model, sample ->
      model.write(sample.javaClass.simpleName, sample.javaClass) { state, write, _ ->
        save(state, write)
      }
    }

  private fun save(state: State, value: Any): String {
    rowsOf(state, value).put("key", value)
    return rowsOf(state, value).get("key").toString()
  }

  @Suppress("UNCHECKED_CAST") // each map has the name of its values' class
  private fun rowsOf(state: State, value: Any) =
    State::class.java.getMethod("get" + value.javaClass.simpleName).invoke(state)
      as StateMap<String, Any>
}
