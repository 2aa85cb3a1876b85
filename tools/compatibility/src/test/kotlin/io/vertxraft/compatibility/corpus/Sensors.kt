package io.vertxraft.compatibility.corpus

import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.Write

/** Keeps a window of readings per sensor, with pairs, ranges and primitive arrays. */
class Sensors : Sample {
  data class SensorId(internal val site: String, val number: Int)

  class Series {
    var allowed = 0..30
    var window = doubleArrayOf()
    var peak: Pair<Long, Double>? = null
    val alarms = mutableListOf<Triple<Long, Double, String>>()
  }

  class State {
    val series = mutableMapOf<SensorId, Series>()
  }

  data class Measure(val sensor: SensorId, val at: Long, val value: Double) : Write<Boolean>

  data class Limit(val sensor: SensorId, val low: Int = 0, val high: Int) : Write<Int>

  data object Summary : Query<List<String>>

  override fun model(): RaftModel<*> =
    RaftModel.json(State::class.java, ::State)
      .write("measure", Measure::class.java) { state, (sensor, at, value), _ ->
        with(state.series.getOrPut(sensor, ::Series)) {
          window = (window + value).takeLast(3).toDoubleArray()
          peak = listOfNotNull(peak, at to value).maxBy { it.second }
          value.toInt() !in allowed && alarms.add(Triple(at, value, "outside $allowed"))
        }
      }
      .write("limit", Limit::class.java) { state, limit, _ ->
        val series = state.series.getValue(limit.sensor)
        series.allowed = limit.low..limit.high
        series.alarms.size
      }
      .query("summary", Summary::class.java) { state, _ ->
        state.series.map { (id, it) -> "$id ${it.window.toList()} ${it.peak} ${it.alarms}" }
      }

  override fun writes(): List<Write<*>> {
    val roof = SensorId("roof", 2)
    val cellar = SensorId("cellar", 1)
    return listOf(
      Measure(roof, 1, 21.5),
      Measure(cellar, 2, -4.25),
      Limit(roof, high = 20),
      Measure(roof, 3, 21.0),
      Measure(roof, 4, -0.0),
      Limit(cellar, -10, 10),
      Measure(roof, 5, 35.125),
      Measure(cellar, 6, -4.5),
    )
  }

  override fun queries(): List<Query<*>> = listOf(Summary)
}
