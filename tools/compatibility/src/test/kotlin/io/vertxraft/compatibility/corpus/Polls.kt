package io.vertxraft.compatibility.corpus

import com.fasterxml.jackson.module.kotlin.jacksonObjectMapper
import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.Write

/** Counts votes, with objects in the state and as calls, and with Kotlin's Jackson module. */
class Polls : Sample {
  sealed interface Phase

  data object Running : Phase

  data class Decided(val winner: String, val tally: List<Pair<String, Int>>) : Phase

  class Poll(val options: List<String>, var phase: Phase = Running) {
    val votes = hashMapOf<String, String>()
  }

  class State {
    val polls = mutableListOf<Poll>()
  }

  data class Start(val options: List<String> = listOf("yes", "no")) : Write<Int>

  data class Vote(val voter: String, val option: String) : Write<Boolean>

  object Close : Write<Phase>

  object Phases : Query<List<Phase>>

  override fun model(): RaftModel<*> =
    RaftModel.json(jacksonObjectMapper(), State::class.java, ::State)
      .write("start", Start::class.java) { state, start, _ ->
        state.polls += Poll(start.options)
        state.polls.size
      }
      .write("vote", Vote::class.java) { state, vote, _ ->
        val poll = state.polls.last()
        poll.phase === Running && poll.votes.putIfAbsent(vote.voter, vote.option) == null
      }
      .write("close", Close::class.java) { state, _, _ ->
        val poll = state.polls.last()
        val tally = poll.options.map { option -> option to poll.votes.count { it.value == option } }
        Decided(tally.maxBy { it.second }.first, tally).also { poll.phase = it }
      }
      .query("phases", Phases::class.java) { state, _ -> state.polls.map { it.phase } }

  override fun writes(): List<Write<*>> =
    listOf(
      Start(),
      Vote("ada", "no"),
      Vote("ada", "yes"),
      Close,
      Vote("bob", "yes"),
      Start(listOf("tea", "coffee")),
      Vote("bob", "coffee"),
      Close,
    )

  override fun queries(): List<Query<*>> = listOf(Phases)
}
