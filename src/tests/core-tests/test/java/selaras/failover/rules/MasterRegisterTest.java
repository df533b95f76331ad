package selaras.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import selaras.cluster.NodeId;
import selaras.consensus.Replicated;
import selaras.failover.Position;
import selaras.lock.ReplicatedLocks;
import selaras.lock.table.LockCodec;
import selaras.lock.table.LockCommand;

final class MasterRegisterTest {
  private static final MasterRecord FIRST =
      new MasterRecord(
          1,
          new TreeMap<>(Map.of(new NodeId("n"), "h:1")),
          new TreeMap<>(Map.of("h:1", new Position(2, 3))),
          MasterRecord.Phase.SERVING,
          new MasterRecord.Reign(2, "h:1", "r", "l"),
          new Position(4, 5),
          "w");

  private final ReplicatedLocks locks = new ReplicatedLocks(List.of());
  private final AtomicInteger announced = new AtomicInteger();
  private final MasterRegister register = new MasterRegister(locks, announced::incrementAndGet);

  private boolean write(MasterRecord record) {
    return MasterRegister.isWritten(register.apply(1, MasterRegister.command(record)));
  }

  private static byte[] snapshot(Replicated machine) throws IOException {
    var bytes = new ByteArrayOutputStream();
    machine.snapshot(bytes);
    return bytes.toByteArray();
  }

  @Test
  void command_hasTheStoredFormat() {
    assertThat(HexFormat.of().formatHex(MasterRegister.command(FIRST)))
        .isEqualTo(
            "7f01"
                + "0000000000000001"
                + "00000001"
                + "00016e"
                + "0003683a31"
                + "00000001"
                + "0003683a31"
                + "0000000000000002"
                + "0000000000000003"
                + "03"
                + "0000000000000002"
                + "0003683a31"
                + "000172"
                + "00016c"
                + "0000000000000004"
                + "0000000000000005"
                + "000177");
  }

  @Test
  void apply_recordMadeFromAnOutdatedOne_doesNothing() {
    assertThat(write(FIRST)).isTrue();
    assertThat(write(FIRST.electing("one"))).isTrue();
    assertThat(write(FIRST.electing("two"))).isFalse();
    assertThat(register.record().reason()).isEqualTo("one");
  }

  @Test
  void apply_commandOfAnotherLength_throws() {
    byte[] command = MasterRegister.command(FIRST);
    for (int more : new int[] {-1, 1}) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> register.apply(1, Arrays.copyOf(command, command.length + more)));
    }
  }

  @Test
  void snapshot_withoutARecord_isThatOfTheLocks() throws IOException {
    assertThat(snapshot(register)).isEqualTo(snapshot(locks));
  }

  @Test
  void restore_replacesTheRecordAndReadsAllBytes() throws IOException {
    byte[] without = snapshot(register);
    write(FIRST);
    byte[] with = snapshot(register);
    for (byte[] snapshot : List.of(without, with)) {
      var in = new DataInputStream(new ByteArrayInputStream(snapshot));
      register.restore(1, in);
      assertThat(register.record()).isEqualTo(snapshot == with ? FIRST : MasterRecord.EMPTY);
      assertThat(in.available()).isZero();
    }
    assertThat(announced).as("one write and two restores").hasValue(3);
  }

  @Test
  void afterLoss_dropsTheRecord() throws IOException {
    write(FIRST);
    assertThat(register.afterLoss(snapshot(register), 9))
        .isEqualTo(locks.afterLoss(snapshot(locks), 9));
  }

  @Test
  void apply_everyKindOfChange_isWrittenAndAnnounced() {
    List<UnaryOperator<MasterRecord>> changes =
        List.of(
            it -> it.withServer(new NodeId("m"), "h:2"),
            it -> it.recovering(Position.NONE),
            it -> it.chosen(FIRST.reign(), FIRST.voters()),
            it -> it.serving(FIRST.voters()),
            it -> it.withoutServer(new NodeId("m")));
    for (UnaryOperator<MasterRecord> change : changes) {
      assertThat(write(change.apply(register.record()))).isTrue();
    }
    assertThat(announced).hasValue(changes.size());
  }

  @Test
  void apply_commandOfTheLocks_isPassedOn() throws IOException {
    byte[] tick = LockCodec.encode(new LockCommand.Tick());
    var alone = new ReplicatedLocks(List.of());
    alone.advance(1, 500);
    register.advance(1, 500);

    assertThat(register.apply(1, tick)).isEqualTo(alone.apply(1, tick));
    assertThat(snapshot(register)).isEqualTo(snapshot(alone));
  }
}
