package selaras.access.jwt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import java.io.Closeable;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import selaras.access.Role;
import selaras.access.TokensUnavailableException;
import selaras.testing.Issuer;
import selaras.testing.Pause;

/** Tests tokens whose keys are fetched from their issuer. */
final class JwtKeysIT {
  /**
   * A caller that sends many tokens with unknown keys neither causes as many fetches nor blocks
   * other callers.
   */
  @Test
  void find_keysThatTheIssuerDoesNotKnow_areNoneHoweverMany() {
    try (Issuer issuer = new Issuer()) {
      JwtTokens tokens = tokens(issuer.keys());
      var claims = Issuer.claims("alice", "reader").build();
      for (int i = 0; i < 5; i++) {
        assertThat(tokens.find(issuer.sign("another-" + i, claims))).isEmpty();
      }
      assertThat(tokens.find(issuer.sign(claims))).isPresent();
    }
  }

  @Test
  void find_issuerSilent_isToldFromNoToken() {
    try (Issuer issuer = new Issuer()) {
      JwtTokens tokens = tokens("http://127.0.0.1:1/keys");
      for (int i = 0; i < 5; i++) {
        assertThatThrownBy(() -> tokens.find(issuer.token("alice", "reader")))
            .isInstanceOf(TokensUnavailableException.class);
      }
    }
  }

  @Test
  void find_issuerIsSlow_callersWaitForIt() {
    try (Issuer issuer = new Issuer();
        JwtTokens tokens = tokens(issuer.keys())) {
      issuer.answerAfter(Duration.ofMillis(1500));
      assertThat(tokens.find(issuer.token("alice", "reader"))).isPresent();
    }
  }

  @Test
  void keys_issuerDownAtRenewal_stayValidAndNobodyWaits() throws Exception {
    JWKSelector any = new JWKSelector(new JWKMatcher.Builder().build());
    JWKSource<SecurityContext> keys;
    try (Issuer issuer = new Issuer()) {
      keys = PublicKeys.fetched(issuer.keys(), Duration.ofMillis(300), Duration.ofHours(1));
      assertThat(keys.get(any, null)).hasSize(1);
      issuer.serve(new JWKSet());
      stayGood(keys, any);
    }
    stayGood(keys, any);
    ((Closeable) keys).close();
  }

  private static void stayGood(JWKSource<SecurityContext> keys, JWKSelector any) throws Exception {
    for (int i = 0; i < 10; i++) {
      Pause.millis(100);
      long start = System.nanoTime();
      assertThat(keys.get(any, null)).hasSize(1);
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(2));
    }
  }

  private static JwtTokens tokens(String keys) {
    Map<Role, Set<String>> groups =
        Map.of(Role.READER, Set.of("reader"), Role.CLIENT, Set.of(), Role.OPERATOR, Set.of());
    return new JwtTokens(
        new JwtSettings(
            Issuer.NAME,
            Optional.empty(),
            Optional.of(keys),
            Set.of(),
            Duration.ofSeconds(5),
            groups));
  }
}
