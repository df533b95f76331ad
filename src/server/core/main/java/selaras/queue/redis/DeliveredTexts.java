package selaras.queue.redis;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import selaras.async.Futures;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.Delivery;
import selaras.queue.Partition;
import selaras.queue.paging.PageSlice;
import selaras.queue.paging.PageTexts;
import selaras.queue.paging.PagedTexts;
import selaras.queue.redis.PackedMessage.Columns;
import selaras.queue.redis.PagedReplies.Reference;
import selaras.store.redis.LuaScript;
import selaras.store.redis.ScriptCall;
import selaras.store.redis.StoredText;

/**
 * Makes deliveries of one answer of {@code consume.lua}, and puts in the texts that are in pages.
 * If a page cannot be read, its first message and all after it are given back uncounted, so that
 * none of them passes it.
 */
final class DeliveredTexts {
  private static final LuaScript GIVE_BACK = LuaScript.load("pages/give-back").alsoWhenFull();

  private final PartitionScripts scripts;
  private final Partition partition;
  private final Columns answer;
  private final Duration maxWait;
  private final Reference[] references;

  /** By place in the answer. Each is written once, before the future of its page ends. */
  private final PagedText[] texts;

  private volatile Throwable failure;

  private DeliveredTexts(
      PartitionScripts scripts, Partition partition, Columns answer, Duration maxWait) {
    this.scripts = scripts;
    this.partition = partition;
    this.answer = answer;
    this.maxWait = maxWait;
    this.references = new Reference[answer.size()];
    this.texts = new PagedText[answer.size()];
  }

  /**
   * @param isWhole false if messages were given back
   */
  record Result(List<Delivery> deliveries, boolean isWhole) {}

  /**
   * Fails if not even the first message can be read.
   *
   * @param held the texts that the script has been told of
   * @param maxWait for a page; short enough that the leases can still be given back
   */
  static CompletableFuture<Result> of(
      PartitionScripts scripts,
      Partition partition,
      Columns answer,
      List<PageTexts> held,
      Duration maxWait) {
    return new DeliveredTexts(scripts, partition, answer, maxWait).read(held);
  }

  private CompletableFuture<Result> read(List<PageTexts> held) {
    Map<PageName, List<Integer>> places = placesByPage();
    if (places.isEmpty()) {
      return result();
    }
    List<CompletableFuture<Void>> reads = new ArrayList<>();
    places.forEach((page, its) -> reads.add(read(page, its, held)));
    return Futures.all(reads).thenCompose(done -> result());
  }

  private Map<PageName, List<Integer>> placesByPage() {
    Map<PageName, List<Integer>> places = new LinkedHashMap<>();
    Map<String, Optional<Reference>> parsed = new HashMap<>(); // most of a page have the same
    for (int place = 0; place < answer.size(); place++) {
      String extras = answer.extras(place);
      if (extras.indexOf('@') >= 0) {
        references[place] = parsed.computeIfAbsent(extras, Reference::in).orElse(null);
      }
      if (references[place] != null) {
        places.computeIfAbsent(references[place].page(), any -> new ArrayList<>()).add(place);
      }
    }
    return places;
  }

  /** Keeps only the texts that it needs, since a batch may have a page for each message. */
  private CompletableFuture<Void> read(PageName page, List<Integer> places, List<PageTexts> held) {
    var slice = new PageSlice(page, places.stream().map(answer::sequence).toList());
    PagedTexts pages = scripts.paged().texts();
    return held.stream()
        .filter(it -> it.page().equals(page) && it.hasAll(slice.sequences()))
        .findFirst()
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> pages.read(slice, maxWait))
        .handle((found, thrown) -> {
          if (thrown == null) {
            pages.noteDelivered(partition, slice);
            places.forEach(at -> texts[at] = found.find(answer.sequence(at)).orElseThrow());
          } else {
            failure = Futures.causeOf(thrown);
          }
          return null;
        });
  }

  private CompletableFuture<Result> result() {
    List<Delivery> deliveries = new ArrayList<>(answer.size());
    for (int place = 0; place < answer.size(); place++) {
      if (references[place] == null) {
        deliveries.add(answer.delivery(partition, place));
      } else if (texts[place] != null) {
        String extras = references[place].extrasOf(texts[place]);
        Object packed = StoredText.keepingBytes(texts[place].packed());
        deliveries.add(answer.delivery(partition, place, extras, packed));
      } else {
        return giveBackFrom(place).thenApply(done -> partial(deliveries));
      }
    }
    return completedFuture(new Result(deliveries, true));
  }

  private Result partial(List<Delivery> deliveries) {
    if (deliveries.isEmpty()) {
      throw new CompletionException(failure);
    }
    return new Result(deliveries, false);
  }

  /** If this fails too, the messages return when their leases end. */
  private CompletableFuture<Object> giveBackFrom(int first) {
    List<Integer> places = IntStream.range(first, answer.size()).boxed().toList();
    RequestId request = RequestId.ofNode();
    ScriptCall call =
        GIVE_BACK
            .call()
            .data("seqs", places, answer::sequence)
            .data("deliveries", places, answer::deliveryNumber)
            .data("token", answer.token())
            .rememberedIn(
                PartitionKeys.answer(partition, "give-back", request.id()), request.rememberFor());
    return scripts.run(partition, call).exceptionally(thrown -> 0L);
  }
}
