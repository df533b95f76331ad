package selaras.container.bank;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.SQLException;
import java.util.List;
import selaras.client.cdi.Locked;

/** An EJB, whose transaction begins before its interceptors run. */
@Stateless
public class Teller {
  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry registry;

  @Inject private Accounts accounts;

  /**
   * Makes an empty deposit.
   *
   * @param locked is told before the commit whether the account is locked
   */
  @Locked("account/{0}")
  public void deposit(String account, List<Boolean> locked) throws SQLException {
    accounts.deposit(account, 0);
    registry.registerInterposedSynchronization(
        new Synchronization() {
          @Override
          public void beforeCompletion() {
            locked.add(accounts.isLocked(account));
          }

          @Override
          public void afterCompletion(int status) {}
        });
  }
}
