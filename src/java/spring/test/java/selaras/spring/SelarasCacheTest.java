package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;

/** Tests two processes of an application with cache annotations. */
final class SelarasCacheTest {
  private final InMemoryCluster cluster = new InMemoryCluster();
  private final Selaras other = cluster.connect();

  @AfterEach
  void close() {
    other.close();
  }

  record User(String name, int version) {}

  record Key(int id) {}

  /** A table that counts how often it was read. */
  static class Users {
    final AtomicInteger reads = new AtomicInteger();

    private Runnable meanwhile = () -> {};

    /** Sets what happens while a user is being read. */
    public void meanwhile(Runnable task) {
      meanwhile = task;
    }

    private User read(String name) {
      User user = new User(name, reads.incrementAndGet());
      meanwhile.run();
      return user;
    }

    @Cacheable("users")
    public User find(String name) {
      return read(name);
    }

    @Cacheable("optional")
    public Optional<User> search(String name) {
      return name.isEmpty() ? Optional.empty() : Optional.of(read(name));
    }

    @Cacheable(cacheNames = "lists", sync = true)
    public List<User> friends(Key of) {
      return List.of(read("friend of " + of.id()));
    }

    @Cacheable("objects")
    public User of(Object key) {
      return read(key.toString());
    }

    @CachePut(cacheNames = "users", key = "#user.name()")
    public User save(User user) {
      return user;
    }

    @CacheEvict("users")
    public void changed(String name) {}

    @CacheEvict(cacheNames = "users", allEntries = true)
    public void allChanged() {}
  }

  /** Has no {@code @Configuration}, by which other tests in this package would find it. */
  @EnableCaching
  static class Application {
    @Bean
    Users users() {
      return new Users();
    }
  }

  private void run(Consumer<Users> test) {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
        .withUserConfiguration(Application.class)
        .withBean(Selaras.class, cluster::connect)
        .withPropertyValues("selaras.cache.time-to-live=1m")
        .run(context -> test.accept(context.getBean(Users.class)));
  }

  @Test
  void values_haveTheTypesOfTheirMethods() {
    run(users -> {
      User ann = users.find("ann");
      assertThat(users.find("ann")).isEqualTo(ann);
      assertThat(users.search("bob")).isEqualTo(users.search("bob"));
      assertThat(users.search("")).isEmpty();
      assertThat(users.friends(new Key(7))).isEqualTo(users.friends(new Key(7)));
      run(same -> assertThat(same.find("ann")).as("in another process").isEqualTo(ann));
    });
  }

  @Test
  void evictions_reachOtherProcesses() {
    run(users -> {
      User ann = users.find("ann");
      other.cache("users").evict("ann");
      User next = users.find("ann");
      assertThat(next).isNotEqualTo(ann);
      run(same -> same.changed("ann"));
      User last = users.find("ann");
      assertThat(last).isNotEqualTo(next);
      run(Users::allChanged);
      assertThat(users.find("ann")).isNotEqualTo(last);
    });
  }

  @Test
  void valueThatChangesWhileItIsRead_isNotCached() {
    run(users -> {
      users.meanwhile(() -> other.cache("users").evict("ann"));
      User outdated = users.find("ann");
      users.meanwhile(() -> {});
      assertThat(users.find("ann")).isNotEqualTo(outdated);
    });
  }

  @Test
  void savedValue_isReadAgain() {
    run(users -> {
      User ann = users.find("ann");
      users.save(new User("ann", 100));
      assertThat(users.find("ann")).isNotEqualTo(ann);
    });
  }

  @Test
  void keyWithoutText_isRefused() {
    run(users -> assertThatThrownBy(() -> users.of(new Object())).hasMessageContaining("toString"));
  }

  @Test
  void withoutTimeToLive_noCaches() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(SelarasAutoConfiguration.class))
        .run(context -> assertThat(context).doesNotHaveBean(CacheManager.class));
  }
}
