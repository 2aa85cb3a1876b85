package bank;

import static org.hamcrest.Matchers.is;
import static org.mockito.Mockito.when;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;

import bank.BankApplication.Accounts;
import bank.BankApplication.Deposit;
import io.vertx.core.Future;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.RaftApp;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.web.servlet.WebMvcTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;

@WebMvcTest(properties = "server.error.include-message=always")
class SliceTest {
  @MockitoBean private RaftApp<Accounts> bank;
  @Autowired private MockMvc mvc;

  // paste app-frameworks.md: @PostMapping

  @Test
  void theSliceHasTheStartersExceptionHandlers() throws Exception {
    when(bank.apply(new Deposit("ada", 1)))
        .thenReturn(Future.failedFuture(new CommandRefusedException("HANDLER_FAILED", "why")));

    mvc.perform(post("/accounts/ada/1")).andExpect(jsonPath("$.detail", is("why")));
  }
}
