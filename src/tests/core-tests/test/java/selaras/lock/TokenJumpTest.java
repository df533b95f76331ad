package selaras.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import selaras.damage.Damage;
import selaras.damage.Damages;
import selaras.lock.table.LockCodec;
import selaras.lock.table.LockCommand;

final class TokenJumpTest {
  private final Damages damages = new Damages();
  private final ImmediateConsensus consensus =
      new ImmediateConsensus(new ReplicatedLocks(List.of()));
  private long now = 7_000;
  private final TokenJump jump = new TokenJump(damages, consensus, () -> now);

  private List<LockCommand> logAfterARun() {
    jump.run();
    return consensus.log.stream().map(LockCodec::decode).toList();
  }

  @Test
  void eachRollback_causesOneJump_andOtherDamageNone() {
    damages.report(Damage.of(Damage.Kind.RAFT_LOG, "repaired"));
    assertThat(logAfterARun()).isEmpty();

    damages.report(Damage.of(Damage.Kind.ROLLBACK, "first"));
    jump.run();
    assertThat(logAfterARun()).containsExactly(new LockCommand.SkipTokens(7_000_000));

    damages.report(Damage.of(Damage.Kind.ROLLBACK, "second"));
    assertThat(logAfterARun()).hasSize(2);
  }

  @Test
  void jump_waitsForTheTimeAndAMajority_evenAfterADismissal() throws Exception {
    Damage rollback = Damage.of(Damage.Kind.ROLLBACK, "lost");
    damages.report(rollback);
    now = 0;
    assertThat(logAfterARun()).isEmpty();

    damages.dismiss(rollback);
    assertThat(logAfterARun()).isEmpty();

    now = 9_000;
    consensus.cutOff = true;
    jump.run();
    consensus.cutOff = false;
    assertThat(logAfterARun()).containsExactly(new LockCommand.SkipTokens(9_000_000));
  }
}
