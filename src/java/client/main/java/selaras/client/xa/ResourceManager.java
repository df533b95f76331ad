package selaras.client.xa;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import selaras.client.http.Answer;
import selaras.client.messaging.TransactionalQueues;

/**
 * The XA resources that share their branches outside of a container. Thread-safe.
 *
 * <p>Recovery may end a prepared branch through another client, and nobody tells this one. The
 * branch would keep its messages in memory and its client open forever. So a branch that stays
 * prepared is dropped once the service no longer lists it.
 */
public final class ResourceManager {
  private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(5);

  private final ConcurrentMap<String, Branch> branches = new ConcurrentHashMap<>();
  private final AtomicBoolean isChecking = new AtomicBoolean();
  private final TransactedCalls calls;

  public ResourceManager(TransactedCalls calls) {
    this.calls = calls;
  }

  /** Returns the resource for a new session. */
  public BranchResource newResource() {
    return new BranchResource(branches, () -> calls, Container.NONE) {
      @Override
      public int prepare(Xid xid) throws XAException {
        int vote = super.prepare(xid);
        scheduleCheck();
        return vote;
      }
    };
  }

  private void scheduleCheck() {
    if (isChecking.compareAndSet(false, true)) {
      List<String> ids =
          branches.values().stream().filter(Branch::isPrepared).map(Branch::id).toList();
      calls.after(BETWEEN_CHECKS, () -> check(ids));
    }
  }

  private void check(List<String> ids) {
    // chosen before the call, whose response may lack a branch that is prepared in the meantime
    List<Branch> waiting =
        ids.stream().map(branches::get).filter(it -> it != null && it.isPrepared()).toList();
    if (waiting.isEmpty()) {
      finishCheck();
    } else {
      calls
          .queues()
          .list()
          .thenAccept(listed -> dropEnded(waiting, listed))
          .whenComplete((done, failure) -> finishCheck());
    }
  }

  private void dropEnded(List<Branch> waiting, Answer listed) {
    if (!listed.isSuccess()) {
      return;
    }
    Set<String> known = Set.copyOf(TransactionalQueues.ids(listed));
    for (Branch branch : waiting) {
      if (!known.contains(branch.id()) && branches.remove(branch.id(), branch)) {
        branch.leaveToService();
      }
    }
  }

  private void finishCheck() {
    isChecking.set(false);
    if (branches.values().stream().anyMatch(Branch::isPrepared)) {
      scheduleCheck();
    }
  }
}
