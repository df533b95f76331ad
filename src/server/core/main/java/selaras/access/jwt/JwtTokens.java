package selaras.access.jwt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import selaras.access.Caller;
import selaras.access.Role;
import selaras.access.Sha256;
import selaras.access.Tokens;
import selaras.access.TokensUnavailableException;
import selaras.async.Throttle;

/**
 * JWTs that are signed with RS256 or ES256, and contain the issuer, an expiry and the claims of a
 * {@link ClaimMapping}. By default, they follow MicroProfile JWT 2.1.
 *
 * <p>Thread-safe. Each call verifies a signature. The first call blocks until the keys of the
 * issuer are fetched. Later they are refreshed in the background, and stay in use for up to an hour
 * if the issuer is down.
 */
public final class JwtTokens implements Tokens, AutoCloseable {
  private static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(JWSAlgorithm.RS256, JWSAlgorithm.ES256);

  private static final System.Logger LOG = System.getLogger(JwtTokens.class.getName());
  private static final int LONGEST_REASON = 200;

  private final Throttle logLines = new Throttle(Duration.ofMinutes(1), System.nanoTime());
  private final Throttle keyLogLines = new Throttle(Duration.ofMinutes(1), System.nanoTime());
  private final JwtSettings settings;
  private final JWKSource<SecurityContext> keys;
  private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();

  /**
   * Reads a key from the configuration or a file, and throws if it is invalid. A key set at a URL
   * is fetched later.
   */
  public JwtTokens(JwtSettings settings) {
    this(settings, System::currentTimeMillis);
  }

  /**
   * @param wallMillis the clock by which tokens expire
   */
  public JwtTokens(JwtSettings settings, LongSupplier wallMillis) {
    this.settings = settings;
    this.keys = PublicKeys.of(settings);
    processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, keys));
    processor.setJWSTypeVerifier(
        new DefaultJOSEObjectTypeVerifier<>(
            JOSEObjectType.JWT,
            new JOSEObjectType("at+jwt"),
            new JOSEObjectType("application/at+jwt"),
            null));
    DefaultJWTClaimsVerifier<SecurityContext> claims =
        new DefaultJWTClaimsVerifier<>(
            new JWTClaimsSet.Builder().issuer(settings.issuer()).build(), Set.of("exp")) {
          @Override
          protected Date currentTime() {
            return Date.from(Instant.ofEpochMilli(wallMillis.getAsLong()));
          }
        };
    claims.setMaxClockSkew((int) settings.skew().toSeconds());
    processor.setJWTClaimsSetVerifier(claims);
  }

  @Override
  public Optional<Proof> find(String token) {
    try {
      return Optional.of(verify(SignedJWT.parse(token)));
    } catch (KeySourceException e) {
      if (e instanceof RateLimitReachedException && haveKeys()) {
        return Optional.empty(); // no key matches, and the issuer has been asked twice
      }
      logMissingKeys(e);
      throw new TokensUnavailableException("the keys of the issuer are not available", e);
    } catch (ParseException | BadJOSEException | JOSEException | IllegalArgumentException e) {
      logRefusal(e);
      return Optional.empty();
    }
  }

  private Proof verify(SignedJWT token) throws ParseException, BadJOSEException, JOSEException {
    JWTClaimsSet verified = processor.process(token, null);
    if (verified.getExpirationTime() == null) { // the verifier accepts "exp": null
      throw new BadJOSEException("the claim exp has no value");
    }
    Map<String, Object> claims = verified.getClaims();
    ClaimMapping mapping = settings.claims();
    if (!settings.audiences().isEmpty()
        && Collections.disjoint(settings.audiences(), mapping.audiencesIn(claims))) {
      throw new BadJOSEException("the claim " + mapping.audience() + " has no accepted audience");
    }
    Set<String> groups = new HashSet<>(mapping.rolesIn(claims));
    Caller caller = new Caller(mapping.principalIn(claims), roleOf(groups));
    groups.addAll(mapping.extraGroupsIn(claims));
    // without the signature, because anybody can turn a valid one into a different valid one
    String id = Sha256.of(new String(token.getSigningInput(), UTF_8));
    long until = verified.getExpirationTime().getTime() + settings.skew().toMillis();
    return new Proof(id, caller, until, Set.copyOf(groups));
  }

  @Override
  public String digest() {
    Stream<String> roles =
        settings.groups().entrySet().stream()
            .map(it -> it.getKey() + " " + new TreeSet<>(it.getValue()));
    return Sha256.ofSet(
        Stream.concat(
            roles,
            Stream.of(
                settings.issuer(), settings.claims() + " " + new TreeSet<>(settings.audiences()))));
  }

  /** Logs the cause, such as a certificate that is not trusted, which callers are not told. */
  private void logMissingKeys(KeySourceException reason) {
    if (!(reason instanceof RateLimitReachedException) && keyLogLines.allows(System.nanoTime())) {
      LOG.log(Level.WARNING, "the keys of the issuer are not available: {0}", reason.getMessage());
    }
  }

  /**
   * Logs why a token is invalid, for the operator, since the response does not tell the caller.
   * There is one line a minute at most.
   */
  private void logRefusal(Exception reason) {
    if (logLines.allows(System.nanoTime())) {
      // the reason can contain values of the token
      String text = ("" + reason.getMessage()).replaceAll("\\p{Cntrl}", " ");
      LOG.log(
          Level.INFO,
          "a JWT was refused: {0}",
          text.substring(0, Math.min(text.length(), LONGEST_REASON)));
    }
  }

  private boolean haveKeys() {
    try {
      return !keys.get(new JWKSelector(new JWKMatcher.Builder().build()), null).isEmpty();
    } catch (KeySourceException e) {
      return false;
    }
  }

  /** Stops fetching keys. */
  @Override
  public void close() {
    if (keys instanceof Closeable fetched) {
      try {
        fetched.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * Returns {@code limited} if a group has that role, or else the role with the most permissions.
   */
  @Override
  public Role roleOf(Set<String> groups) {
    return Stream.of(Role.LIMITED, Role.OPERATOR, Role.CLIENT, Role.READER)
        .filter(role ->
            groups.stream().anyMatch(settings.groups().getOrDefault(role, Set.of())::contains))
        .findFirst()
        .orElse(Role.NONE);
  }
}
