import io.vertxraft.app.*
import io.vertxraft.app.testkit.TestModel
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

// paste app-frameworks.md: data class

class BankTest {
  @Test
  fun aBalanceSurvivesASnapshot() {
    val bank = TestModel.of(model)
    val account = AccountId("a")
    assertEquals(0L, bank.read(Balance(account)))
    assertEquals(5L, bank.apply(Deposit(account, 5)))

    assertEquals(12L, bank.restart().apply(Deposit(account, 7)))
  }
}
