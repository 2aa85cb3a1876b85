package io.vertxraft.compatibility.corpus

import io.vertxraft.CommandRefusedException
import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.Write

/** Keeps the status of each door as an object or a data class of a sealed class. */
class DoorLocks : Sample {
  sealed class Status(val label: String) {
    object Open : Status("open")

    object Closed : Status("closed")

    data class Locked(val code: Int) : Status("locked")
  }

  class State {
    val doors = sortedMapOf<String, Status>()
  }

  data class Push(val door: String) : Write<String>

  data class Turn(val door: String, val code: Int) : Write<String>

  object OpenDoors : Query<List<String>>

  override fun model(): RaftModel<*> =
    RaftModel.json(State::class.java, ::State)
      .write("push", Push::class.java) { state, push, _ ->
        val next =
          when (state.doors[push.door]) {
            null, Status.Closed -> Status.Open
            Status.Open -> Status.Closed
            is Status.Locked -> throw CommandRefusedException("LOCKED", push.door)
          }
        state.doors[push.door] = next
        next.label
      }
      .write("turn", Turn::class.java) { state, turn, _ ->
        when (state.doors[turn.door]) {
          Status.Closed -> state.doors[turn.door] = Status.Locked(turn.code)
          Status.Locked(turn.code) -> state.doors[turn.door] = Status.Closed
          else -> Unit
        }
        state.doors.getValue(turn.door).label
      }
      .query("open", OpenDoors::class.java) { state, _ ->
        state.doors.filterValues { it == Status.Open }.keys.toList()
      }

  override fun writes(): List<Write<*>> =
    listOf(
      Push("front"),
      Push("back"),
      Push("back"),
      Turn("back", 7),
      Push("back"),
      Push("front"),
      Turn("back", 8),
      Turn("back", 7),
      Push("back"),
    )

  override fun queries(): List<Query<*>> = listOf(OpenDoors)
}
