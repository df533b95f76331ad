package selaras.container.bank;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import javax.sql.DataSource;
import selaras.client.HeldLock;
import selaras.client.Selaras;
import selaras.client.cdi.Locked;

/** Reads a balance and writes it back. This loses updates unless only one call runs at a time. */
@ApplicationScoped
public class Accounts {
  @Resource(lookup = "java:comp/DefaultDataSource")
  private DataSource database;

  @Inject private Selaras selaras;

  void createTable(@Observes Startup event) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("create table account (id varchar(20) primary key, balance int)");
    }
  }

  @Transactional
  public void open(String account) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("insert into account values ('" + account + "', 0)");
    }
  }

  @Locked(value = "account/{0}", atMost = "PT60S")
  @Transactional
  public void deposit(String account, int amount) throws SQLException {
    int before = balance(account);
    try (Connection connection = database.getConnection();
        PreparedStatement update =
            connection.prepareStatement("update account set balance = ? where id = ?")) {
      update.setInt(1, before + amount);
      update.setString(2, account);
      update.executeUpdate();
    }
  }

  public boolean isLocked(String account) {
    Optional<HeldLock> free = selaras.tryLock("account/" + account);
    free.ifPresent(HeldLock::close);
    return free.isEmpty();
  }

  @Transactional
  public int balance(String account) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement query =
            connection.prepareStatement("select balance from account where id = ?")) {
      query.setString(1, account);
      try (ResultSet found = query.executeQuery()) {
        return found.next() ? found.getInt(1) : 0;
      }
    }
  }
}
