package selaras.consensus.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommitsTest {
  private final Commits commits =
      Commits.NONE
          .with(new LogPosition(3, 10))
          .with(new LogPosition(3, 50))
          .withFirstCommand(Fingerprint.parse("3 11 7"));

  @Test
  void entries_thatAreReplayedAfterARestart_changeNothing() {
    assertThat(commits.with(new LogPosition(3, 10))).isEqualTo(commits);
    assertThat(commits.withFirstCommand(Fingerprint.parse("3 11 7"))).isEqualTo(commits);
  }

  @Test
  void manyTerms_leaveTheLatestTen() {
    Commits all = Commits.NONE;
    for (int term = 1; term <= 12; term++) {
      var start = new LogPosition(term, 10L * term);
      all = all.with(start).withFirstCommand(new Fingerprint(start, 7));
    }

    assertThat(all.termStarts()).hasSize(10).startsWith(new LogPosition(3, 30));
    assertThat(all.firstCommands()).map(Fingerprint::position).isEqualTo(all.termStarts());
  }

  @Test
  void history_knowsTheChecksumOfItsLastEntry_andContradictsAnother() {
    var history =
        new History(commits, index -> Optional.of(new Fingerprint(new LogPosition(3, index), 7)));

    assertThat(history.last()).isEqualTo(Fingerprint.parse("3 50 7"));
    assertThat(history.contradicts(Fingerprint.parse("3 50 7"))).isFalse();
    assertThat(history.contradicts(Fingerprint.parse("3 50 8"))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"2, 9, false", "2, 10, true", "3, 9, false", "4, 10, true", "4, 11, false"})
  void position_excludesThoseThatWouldMakeTermsDecrease(long term, long index, boolean excludes) {
    assertThat(new LogPosition(3, 10).excludes(new LogPosition(term, index))).isEqualTo(excludes);
  }

  @Test
  void position_beforeTheFirstTerm_isNone() {
    assertThat(LogPosition.of(0, 0)).isEqualTo(LogPosition.NONE);
    assertThat(LogPosition.of(1, 0)).isEqualTo(new LogPosition(1, 0));
  }
}
