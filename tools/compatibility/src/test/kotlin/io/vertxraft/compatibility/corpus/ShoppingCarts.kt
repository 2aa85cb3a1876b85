package io.vertxraft.compatibility.corpus

import io.vertxraft.app.Query
import io.vertxraft.app.RaftModel
import io.vertxraft.app.Write
import java.math.BigDecimal

/** Replaces an immutable cart by a changed copy, and keeps the earlier ones for an undo. */
class ShoppingCarts : Sample {
  data class Line(val sku: String, val quantity: Int = 1, val price: BigDecimal)

  data class Cart(
    val owner: String,
    val lines: List<Line> = emptyList(),
    val coupons: Set<String> = emptySet(),
  )

  class State {
    val carts = mutableMapOf<String, Cart>()
    val undo = ArrayDeque<Cart>()

    fun change(owner: String, edit: Cart.() -> Cart): Cart {
      val before = carts[owner] ?: Cart(owner)
      undo.addLast(before)
      return before.edit().also { carts[owner] = it }
    }
  }

  data class Add(val owner: String, val line: Line) : Write<Cart>

  data class Redeem(val owner: String, val coupon: String) : Write<Cart>

  data object Undo : Write<Cart>

  data object Totals : Query<Map<String, BigDecimal>>

  override fun model(): RaftModel<*> =
    RaftModel.json(State::class.java, ::State)
      .write("add", Add::class.java) { state, add, _ ->
        state.change(add.owner) { copy(lines = lines + add.line) }
      }
      .write("redeem", Redeem::class.java) { state, redeem, _ ->
        state.change(redeem.owner) { copy(coupons = coupons + redeem.coupon) }
      }
      .write("undo", Undo::class.java) { state, _, _ ->
        state.undo.removeLast().also { state.carts[it.owner] = it }
      }
      .query("totals", Totals::class.java) { state, _ ->
        state.carts.mapValues { (_, cart) ->
          cart.lines.sumOf { it.price * BigDecimal(it.quantity) }
        }
      }

  override fun writes(): List<Write<*>> =
    listOf(
      Add("zoe", Line("tea", price = BigDecimal("3.50"))),
      Redeem("zoe", "WELCOME"),
      Add("ada", Line("cup", 2, BigDecimal("8.00"))),
      Add("zoe", Line("pot", price = BigDecimal("24.90"))),
      Undo,
      Redeem("zoe", "AUTUMN"),
      Undo,
      Undo,
    )

  override fun queries(): List<Query<*>> = listOf(Totals)
}
