package io.vertxraft.examples.guide;

record Deposit(String account, long amount, String memo) {
  Deposit {
    if (account == null || account.contains("\n")) {
      throw new IllegalArgumentException("an account has a name, of one line");
    }
  }
}
