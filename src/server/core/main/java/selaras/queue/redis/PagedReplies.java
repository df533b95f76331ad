package selaras.queue.redis;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.async.Futures;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.Partition;
import selaras.queue.paging.ArchivePage;
import selaras.queue.paging.PageSlice;
import selaras.queue.paging.PageTexts;
import selaras.queue.paging.PagedTexts;
import selaras.store.redis.ScriptCall;
import selaras.store.redis.StoredText;

/** Understands what scripts say about paged messages, and gets the texts that they lack. */
public record PagedReplies(PagedTexts texts) {
  private static final String ARCHIVED = "archived ";
  private static final Pattern OLD_INDEX = Pattern.compile("OLDINDEX ([0-9a-f-]+);");

  /** See {@code pages/stand-in.lua}. */
  private static final Pattern REFERENCE =
      Pattern.compile("(?:!\\d,\\d*!)?@([0-9a-f-]+)(=?)(?:\\+JMSXGroupID)?");

  /** What the stand-in for the extras of a message says. */
  record Reference(PageName page, boolean keepsName) {
    /** Returns empty for real extras. */
    static Optional<Reference> in(String extras) {
      Matcher it = extras.indexOf('@') < 0 ? null : REFERENCE.matcher(extras);
      return it != null && it.matches()
          ? Optional.of(new Reference(new PageName(it.group(1)), !it.group(2).isEmpty()))
          : Optional.empty();
    }

    String extrasOf(PagedText text) {
      String extras = StoredText.text(text.extras());
      return keepsName ? extras : PackedMessage.withoutName(extras);
    }
  }

  /**
   * Makes a call that names a message by its id. If that is in a page of release 0.6, the index of
   * the page is completed first.
   */
  CompletableFuture<Object> byId(Partition partition, Supplier<CompletableFuture<Object>> call) {
    return byId(partition, call, new HashSet<>());
  }

  /** A call that names several messages may need several pages completed, each once. */
  private CompletableFuture<Object> byId(
      Partition partition, Supplier<CompletableFuture<Object>> call, Set<String> completed) {
    return call.get()
        .exceptionallyCompose(failure -> {
          Matcher old = OLD_INDEX.matcher(String.valueOf(Futures.causeOf(failure).getMessage()));
          return old.lookingAt() && completed.add(old.group(1))
              ? texts
                  .completeIndex(partition, new PageName(old.group(1)))
                  .thenCompose(done -> byId(partition, call, completed))
              : CompletableFuture.failedFuture(failure);
        });
  }

  /**
   * Does what an outcome of {@code pages/admission.lua} asks for, for the first of its pages.
   *
   * @return empty for another outcome. The future has the texts that the script has to be told of
   */
  Optional<CompletableFuture<List<PageTexts>>> prepare(Partition partition, String outcome) {
    String[] words = outcome.split(" ", 2);
    Supplier<PageSlice> first = () -> PageSlice.parseAll(words[1]).getFirst();
    return Optional.ofNullable(
        switch (words[0]) {
          case "complete-index" ->
              texts.completeIndex(partition, first.get().page()).thenApply(done -> List.of());
          case "read" -> texts.read(first.get().limitedTo(1)).thenApply(List::of);
          default -> null;
        });
  }

  /**
   * Turns each result of {@code produce.lua} that names an archived job into an ordinary duplicate.
   * Its message id is left unknown if the page cannot be read, so that a send never fails because
   * of history.
   *
   * @param jobIds returns the job id of the message at a position
   */
  CompletableFuture<String[]> resolveDuplicates(String[] results, IntFunction<String> jobIds) {
    Map<String, List<Integer>> byPage = new HashMap<>();
    for (int i = 0; i < results.length; i++) {
      if (results[i].startsWith(ARCHIVED)) {
        byPage
            .computeIfAbsent(results[i].substring(ARCHIVED.length()), any -> new ArrayList<>())
            .add(i);
        results[i] = "duplicate 0-0";
      }
    }
    if (byPage.isEmpty()) {
      return CompletableFuture.completedFuture(results);
    }
    return PartitionScripts.inTurn(
            byPage.entrySet(),
            its ->
                ArchivePage.read(texts, its.getKey())
                    .thenAccept(page ->
                        its.getValue()
                            .forEach(i -> results[i] = duplicateIn(page, jobIds.apply(i)))))
        .handle((done, failure) -> results);
  }

  private static String duplicateIn(ArchivePage page, String jobId) {
    return "duplicate "
        + page.job(PackedMessage.storedName(jobId))
            .map(it -> it.head().message())
            .filter(it -> Character.isDigit(it.charAt(0)))
            .orElse("0-0");
  }

  /** Tells a script which texts the caller has at hand. */
  static ScriptCall withHeld(ScriptCall call, List<PageTexts> held) {
    return call.with(
        "held_texts",
        held.stream()
            .map(it ->
                "%s:%d:%d"
                    .formatted(
                        it.page(), it.all().getFirst().sequence(), it.all().getLast().sequence()))
            .collect(joining(" ")));
  }

  /** Gives a script texts that were read from pages. */
  public static ScriptCall withTexts(ScriptCall call, List<PagedText> texts) {
    return call.data("seqs", texts, PagedText::sequence)
        .data("packed", texts, PagedText::packed)
        .data("extras", texts, PagedText::extras);
  }

  /** Returns whether one of the words of a listing is a reference to a page. */
  static boolean hasReference(List<?> listing) {
    return listing.stream().anyMatch(word -> Reference.in((String) word).isPresent());
  }

  /** Returns the real extras of a listed message. Blocks if they are in a page. */
  String extras(String sequence, String listed) {
    return Reference.in(listed)
        .map(it -> it.extrasOf(texts.readAndWait(it.page(), Long.parseLong(sequence))))
        .orElse(listed);
  }

  /** Returns a message as {@code message.lua} shows it. Blocks if its texts are in a page. */
  String shown(String shown) {
    String[] fields = shown.split(":", 5);
    String[] firstAndExtras = fields[3].split(" ", 2);
    Optional<Reference> paged = Reference.in(firstAndExtras.length == 1 ? "" : firstAndExtras[1]);
    if (paged.isEmpty()) {
      return shown;
    }
    PagedText text = texts.readAndWait(paged.get().page(), Long.parseLong(fields[0]));
    String firstWithExtras = firstAndExtras[0] + " " + paged.get().extrasOf(text);
    return String.join(
        ":", fields[0], fields[1], fields[2], firstWithExtras, StoredText.text(text.packed()));
  }
}
