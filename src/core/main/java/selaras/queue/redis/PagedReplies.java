package selaras.queue.redis;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.async.Futures;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.queue.paging.PageSlice;
import selaras.queue.paging.PagedTexts;
import selaras.store.redis.StoredText;

/** Understands what scripts say about paged messages, and gets the texts that they lack. */
record PagedReplies(PagedTexts texts) {
  /** A text may leave again before the call is repeated, but hardly so often. */
  private static final int MAX_FETCHES = 10;

  private static final String OUTCOME = "paged ";
  private static final Pattern ERROR = Pattern.compile("PAGED ([0-9a-f -]+);");

  /** See {@code pages/stand-in.lua}. */
  private static final Pattern REFERENCE = Pattern.compile("(?:!\\d,\\d*!)?@([0-9a-f-]+)");

  /** Makes a call again after it has met a paged message in {@code texts.find}. */
  CompletableFuture<Object> fetching(
      Partition partition, Supplier<CompletableFuture<Object>> call) {
    return fetching(partition, call, 0);
  }

  private CompletableFuture<Object> fetching(
      Partition partition, Supplier<CompletableFuture<Object>> call, int fetches) {
    return call.get()
        .exceptionallyCompose(
            failure -> {
              Matcher paged = ERROR.matcher(String.valueOf(Futures.causeOf(failure).getMessage()));
              return paged.lookingAt()
                  ? bringIn(partition, paged.group(1), false, fetches < MAX_FETCHES)
                      .thenCompose(done -> fetching(partition, call, fetches + 1))
                  : CompletableFuture.failedFuture(failure);
            });
  }

  /** Returns the messages that an outcome of {@code consume.lua} asks for, if it does. */
  static Optional<String> wantedBy(String outcome) {
    return outcome.startsWith(OUTCOME)
        ? Optional.of(outcome.substring(OUTCOME.length()))
        : Optional.empty();
  }

  CompletableFuture<Void> bringIn(
      Partition partition, String wanted, boolean isForConsumer, boolean mayGoOn) {
    return mayGoOn
        ? texts.bringIn(partition, PageSlice.parseAll(wanted), isForConsumer)
        : CompletableFuture.failedFuture(
            new QueueBusyException(
                "other calls take the messages as fast as their pages are read"));
  }

  /** Returns whether one of the words of a listing is a reference to a page. */
  static boolean hasReference(List<?> listing) {
    return listing.stream().anyMatch(word -> pageIn((String) word).isPresent());
  }

  private static Optional<PageName> pageIn(String extras) {
    Matcher reference = extras.indexOf('@') < 0 ? null : REFERENCE.matcher(extras);
    return reference != null && reference.matches()
        ? Optional.of(new PageName(reference.group(1)))
        : Optional.empty();
  }

  /** Returns the real extras of a listed message. Blocks if they are in a page. */
  String extras(String sequence, String listed) {
    return pageIn(listed)
        .map(page -> StoredText.text(texts.read(page, Long.parseLong(sequence)).extras()))
        .orElse(listed);
  }

  /** Returns a message as {@code message.lua} shows it. Blocks if its texts are in a page. */
  String shown(String shown) {
    String[] fields = shown.split(":", 5);
    String[] firstAndExtras = fields[3].split(" ", 2);
    Optional<PageName> page = pageIn(firstAndExtras.length == 1 ? "" : firstAndExtras[1]);
    if (page.isEmpty()) {
      return shown;
    }
    PagedText text = texts.read(page.get(), Long.parseLong(fields[0]));
    String firstWithExtras = firstAndExtras[0] + " " + StoredText.text(text.extras());
    return String.join(
        ":", fields[0], fields[1], fields[2], firstWithExtras, StoredText.text(text.packed()));
  }
}
