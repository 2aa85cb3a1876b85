package io.vertxraft.compatibility.corpus

import com.fasterxml.jackson.module.kotlin.jacksonObjectMapper
import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.Write

/** Uses only data classes with default values and Kotlin's mutable collections. */
class TaskBoard : Sample {
  data class Task(val id: Int, val title: String, val assignee: String? = null, val points: Int = 1)

  data class State(
    val columns: MutableMap<String, MutableList<Task>> =
      mutableMapOf("open" to mutableListOf(), "done" to mutableListOf()),
    var lastId: Int = 0,
  )

  data class Create(val title: String, val points: Int = 1) : Write<Task>

  data class Finish(val id: Int, val by: String?) : Write<Boolean>

  data class Column(val name: String) : Query<List<Task>>

  override fun model(): RaftModel<*> =
    RaftModel.json(jacksonObjectMapper(), State::class.java) { State() }
      .write("create", Create::class.java) { state, create, _ ->
        Task(++state.lastId, create.title, points = create.points).also {
          state.columns.getValue("open") += it
        }
      }
      .write("finish", Finish::class.java) { state, finish, _ ->
        val open = state.columns.getValue("open")
        val task = open.find { it.id == finish.id }
        task != null &&
          open.remove(task) &&
          state.columns.getValue("done").add(task.copy(assignee = finish.by))
      }
      .query("column", Column::class.java) { state, column -> state.columns.getValue(column.name) }

  override fun writes(): List<Write<*>> =
    listOf(
      Create("design", 3),
      Create("build"),
      Finish(1, "ada"),
      Create("test", 0),
      Finish(1, "bob"),
      Finish(3, null),
      Create("ship"),
      Finish(2, "cy"),
    )

  override fun queries(): List<Query<*>> = listOf(Column("open"), Column("done"))
}
