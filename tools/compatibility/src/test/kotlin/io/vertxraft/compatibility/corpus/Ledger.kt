package io.vertxraft.compatibility.corpus

import com.fasterxml.jackson.module.kotlin.jacksonObjectMapper
import io.vertxraft.CommandRefusedException
import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.Write

/** Books transfers between accounts with value classes, and with Kotlin's Jackson module. */
class Ledger : Sample {
  @JvmInline value class Cents(val value: Long)

  class Account(val owner: String, var balance: Cents, val overdraft: Cents = Cents(500))

  data class Entry(val from: String, val to: String, val amount: Cents, val memo: String? = null)

  data class State(
    val accounts: MutableMap<String, Account> = linkedMapOf(),
    val entries: MutableList<Entry> = mutableListOf(),
  )

  data class Open(val owner: String, val deposit: Long = 0) : Write<Int>

  data class Transfer(val entry: Entry) : Write<Long>

  data class Statement(val owner: String) : Query<List<Entry>>

  override fun model(): RaftModel<*> =
    RaftModel.json(jacksonObjectMapper(), State::class.java) { State() }
      .write("open", Open::class.java) { state, open, _ ->
        state.accounts[open.owner] = Account(open.owner, Cents(open.deposit))
        state.accounts.size
      }
      .write("transfer", Transfer::class.java) { state, (entry), _ ->
        val from = state.accounts.getValue(entry.from)
        val to = state.accounts.getValue(entry.to)
        if (from.balance.value + from.overdraft.value < entry.amount.value) {
          throw CommandRefusedException("OVERDRAWN", from.owner)
        }
        from.balance = Cents(from.balance.value - entry.amount.value)
        to.balance = Cents(to.balance.value + entry.amount.value)
        state.entries += entry
        from.balance.value
      }
      .query("statement", Statement::class.java) { state, (owner) ->
        state.entries.filter { owner in listOf(it.from, it.to) }
      }

  override fun writes(): List<Write<*>> =
    listOf(
      Open("ada", 1_000),
      Open("bob"),
      Transfer(Entry("ada", "bob", Cents(250), "lunch")),
      Transfer(Entry("bob", "ada", Cents(700))),
      Transfer(Entry("bob", "ada", Cents(100))),
      Open("cy", 5),
      Transfer(Entry("cy", "bob", Cents(505), "")),
      Transfer(Entry("ada", "cy", Cents(1))),
    )

  override fun queries(): List<Query<*>> = listOf(Statement("ada"), Statement("cy"))
}
