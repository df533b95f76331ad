package selaras.memory;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import selaras.access.Owner;

/**
 * The measured size of each account, on all masters together.
 *
 * @param usedBytes what Redis reported as used at that time
 * @param cacheByWriter empty unless principals have shares
 */
public record MemoryCensus(
    long usedBytes, Map<Account, Long> accounts, Map<Owner, Long> cacheByWriter) {
  public static final MemoryCensus NONE = new MemoryCensus(0, Map.of(), Map.of());

  public long bytesOf(Account account) {
    return accounts.getOrDefault(account, 0L);
  }

  /** Returns the used memory that is in no account. It is negative if estimates are too high. */
  public long residualBytes() {
    return usedBytes - accounts.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the total of every kind, including what is unexplained. */
  public Map<Account.Kind, Long> byKind() {
    Map<Account.Kind, Long> totals = new EnumMap<>(Account.Kind.class);
    Stream.of(Account.Kind.values()).forEach(kind -> totals.put(kind, 0L));
    accounts.forEach((account, bytes) -> totals.merge(account.kind(), bytes, Long::sum));
    totals.put(Account.Kind.UNEXPLAINED, Math.max(0, residualBytes()));
    return totals;
  }

  /** Returns sentences that name what uses the most memory, and what to do about it. */
  public String advice() {
    if (usedBytes == 0) {
      return "Consume messages, or raise maxmemory.";
    }
    var largest = Collections.max(byKind().entrySet(), Map.Entry.comparingByValue());
    Account.Kind kind = largest.getKey();
    String leader =
        "The largest part, %s, is taken by %s."
            .formatted(ByteText.of(largest.getValue()), kind.label());
    return leader + " " + kind.advice() + ", or raise maxmemory.";
  }
}
