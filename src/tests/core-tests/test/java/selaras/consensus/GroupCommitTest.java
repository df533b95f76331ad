package selaras.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.async.Background;
import selaras.testing.Pause;

final class GroupCommitTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  private final Background timer = Background.serial();
  private final BlockingQueue<Proposal> proposals = new LinkedBlockingQueue<>();
  private GroupCommit groupCommit = groupCommit(LONG, LONG, 100);

  @AfterEach
  void close() {
    groupCommit.close();
    timer.close();
  }

  @Test
  void submit_whileABatchIsInFlight_sharesTheNextOne() throws Exception {
    CompletableFuture<byte[]> first = submit(1);
    Proposal alone = proposals.poll(10, TimeUnit.SECONDS);
    CompletableFuture<byte[]> second = submit(2);
    CompletableFuture<byte[]> third = submit(3);
    assertThat(proposals).isEmpty();
    alone.answer();
    Proposal together = proposals.poll(10, TimeUnit.SECONDS);
    together.answer();
    assertThat(alone.batch.sequence()).isEqualTo(1);
    assertThat(together.batch.sequence()).isEqualTo(2);
    assertThat(first.get(10, TimeUnit.SECONDS)).containsExactly(1);
    assertThat(second.get(10, TimeUnit.SECONDS)).containsExactly(2);
    assertThat(third.get(10, TimeUnit.SECONDS)).containsExactly(3);
  }

  @Test
  void submitUrgent_queueIsFull_isInTheNextBatch() throws Exception {
    for (int i = 0; i <= 100; i++) {
      submit(i);
    }
    assertThat(submit(101)).isCompletedExceptionally();

    CompletableFuture<byte[]> renewal = groupCommit.submitUrgent(new byte[] {102});
    proposals.poll(10, TimeUnit.SECONDS).answer();
    proposals.poll(10, TimeUnit.SECONDS).answer();

    assertThat(renewal.get(10, TimeUnit.SECONDS)).containsExactly(102);
    assertThat(groupCommit.waiting()).isPositive();
  }

  @Test
  void submit_attemptFails_isProposedAgainUnderTheSameNumber() throws Exception {
    CompletableFuture<byte[]> answer = submit(1);
    proposals.poll(10, TimeUnit.SECONDS).reply.completeExceptionally(new IOException("reset"));
    Proposal again = proposals.poll(10, TimeUnit.SECONDS);
    assertThat(again.batch.sequence()).isEqualTo(1);
    again.answer();
    assertThat(answer.get(10, TimeUnit.SECONDS)).containsExactly(1);
  }

  @Test
  void leaderChanged_duringAnUnansweredAttempt_proposesAgainAndTakesTheFirstReply()
      throws Exception {
    CompletableFuture<byte[]> answer = submit(1);
    Proposal hanging = proposals.poll(10, TimeUnit.SECONDS);
    groupCommit.leaderChanged();
    Proposal again = proposals.poll(10, TimeUnit.SECONDS);
    assertThat(again.batch.sequence()).isEqualTo(hanging.batch.sequence());
    hanging.answer();
    assertThat(answer.get(10, TimeUnit.SECONDS)).containsExactly(1);
    again.answer();
    assertThat(proposals).isEmpty();
  }

  @Test
  void submit_neverAnswered_isIndeterminateAndTheNextBatchGoesOn() throws Exception {
    groupCommit.close();
    groupCommit =
        new GroupCommit(
            this::answerAllButTheFirst,
            new GroupCommit.Limits(Duration.ofMillis(100), LONG, 10, 1010, 100, 1000),
            1,
            timer,
            Runnable::run);
    CompletableFuture<byte[]> lost = submit(1);
    proposals.poll(10, TimeUnit.SECONDS);
    assertThatThrownBy(() -> lost.get(10, TimeUnit.SECONDS))
        .hasCauseInstanceOf(ConsensusException.Indeterminate.class);
    CompletableFuture<byte[]> next = submit(2);
    Proposal proposal = proposals.poll(10, TimeUnit.SECONDS);
    assertThat(proposal.batch.sequence()).isEqualTo(2);
    assertThat(next.get(10, TimeUnit.SECONDS)).containsExactly(2);
  }

  private CompletableFuture<ByteBuffer> answerAllButTheFirst(byte[] bytes) {
    Proposal proposal = new Proposal(Batch.decode(ByteBuffer.wrap(bytes)));
    proposals.add(proposal);
    if (proposal.batch.sequence() > 1) {
      proposal.answer();
    }
    return proposal.reply;
  }

  @Test
  void submit_nobodyLeads_isNoQuorum() {
    groupCommit.close();
    groupCommit =
        new GroupCommit(
            batch -> CompletableFuture.failedFuture(new ConsensusException.NoQuorum("none")),
            new GroupCommit.Limits(Duration.ofMillis(100), LONG, 10, 1000, 100, 1000),
            1,
            timer,
            Runnable::run);
    assertThatThrownBy(() -> submit(1).get(10, TimeUnit.SECONDS))
        .hasCauseInstanceOf(ConsensusException.NoQuorum.class);
  }

  @Test
  void submit_toldThatNobodyLeads_isNotProposedLaterWithOthers() throws Exception {
    AtomicBoolean isLed = new AtomicBoolean();
    groupCommit.close();
    groupCommit =
        new GroupCommit(
            bytes ->
                isLed.get()
                    ? propose(bytes)
                    : CompletableFuture.failedFuture(new ConsensusException.NoQuorum("none")),
            new GroupCommit.Limits(Duration.ofMillis(2_900), LONG, 10, 1000, 100, 1000),
            1,
            timer,
            Runnable::run);
    submit(1);
    Pause.millis(100);
    CompletableFuture<byte[]> early = submit(2);
    Pause.millis(2_400);
    CompletableFuture<byte[]> late = submit(3);

    assertThatThrownBy(() -> early.get(10, TimeUnit.SECONDS))
        .hasCauseInstanceOf(ConsensusException.NoQuorum.class);
    isLed.set(true);
    Proposal proposal = proposals.poll(10, TimeUnit.SECONDS);
    proposal.answer();

    assertThat(late.get(10, TimeUnit.SECONDS)).containsExactly(3);
    assertThat(proposal.batch.commands()).containsExactly(new byte[] {3});
  }

  @Test
  void submit_queueFull_isOverloadedAtOnce() {
    groupCommit.close();
    groupCommit = groupCommit(LONG, LONG, 1);
    submit(1);
    submit(2);
    assertThat(submit(3))
        .failsWithin(Duration.ofSeconds(10))
        .withThrowableThat()
        .withCauseInstanceOf(ConsensusException.Overloaded.class);
  }

  @Test
  void submit_bytesOfTheQueueUsedUp_isOverloadedUntilThereIsRoom() throws Exception {
    submit(1);
    CompletableFuture<byte[]> large = groupCommit.submit(new byte[999]);
    CompletableFuture<byte[]> small = submit(3);
    assertThat(submit(4))
        .failsWithin(Duration.ofSeconds(10))
        .withThrowableThat()
        .withCauseInstanceOf(ConsensusException.Overloaded.class);

    proposals.poll(10, TimeUnit.SECONDS).answer();
    proposals.poll(10, TimeUnit.SECONDS).answer();
    assertThat(large.get(10, TimeUnit.SECONDS)).hasSize(999);
    assertThat(small.get(10, TimeUnit.SECONDS)).containsExactly(3);
    CompletableFuture<byte[]> next = groupCommit.submit(new byte[1001]);
    proposals.poll(10, TimeUnit.SECONDS).answer();
    assertThat(next.get(10, TimeUnit.SECONDS)).as("of any size when none waits").hasSize(1001);
  }

  @Test
  void submit_attemptHangs_isProposedAgainAfterTheAttemptTimeout() throws Exception {
    groupCommit.close();
    groupCommit = groupCommit(LONG, Duration.ofMillis(50), 100);
    CompletableFuture<byte[]> answer = submit(1);
    proposals.poll(10, TimeUnit.SECONDS);
    Proposal again = proposals.poll(10, TimeUnit.SECONDS);
    again.answer();
    assertThat(answer.get(10, TimeUnit.SECONDS)).containsExactly(1);
  }

  private CompletableFuture<byte[]> submit(int command) {
    return groupCommit.submit(new byte[] {(byte) command});
  }

  /** A leader that appended a larger batch would step down, and so would the next leader. */
  @Test
  void limits_batchOverTheLimitOfAnEntry_isRefusedWithTheMaximum() {
    new GroupCommit.Limits(LONG, LONG, 10, 4_193_280, 100, 1000);
    assertThatThrownBy(() -> new GroupCommit.Limits(LONG, LONG, 10, 8 << 20, 100, 1000))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("raft.batch.max_bytes must be from 1 to 4193280: 8388608");
  }

  private GroupCommit groupCommit(Duration command, Duration attempt, int queue) {
    return new GroupCommit(
        this::propose,
        new GroupCommit.Limits(command, attempt, 10, 1010, queue, 1000),
        1,
        timer,
        Runnable::run);
  }

  private CompletableFuture<ByteBuffer> propose(byte[] bytes) {
    Proposal proposal = new Proposal(Batch.decode(ByteBuffer.wrap(bytes)));
    proposals.add(proposal);
    return proposal.reply;
  }

  /** A proposed batch. The test responds to its commands with the commands themselves. */
  private static final class Proposal {
    private final Batch batch;
    private final CompletableFuture<ByteBuffer> reply = new CompletableFuture<>();

    Proposal(Batch batch) {
      this.batch = batch;
    }

    void answer() {
      List<byte[]> echoes = batch.commands();
      reply.complete(ByteBuffer.wrap(new Batch.Reply.Answered(echoes).encode()));
    }
  }
}
