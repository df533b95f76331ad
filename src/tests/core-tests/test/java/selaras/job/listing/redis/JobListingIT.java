package selaras.job.listing.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static selaras.queue.redis.JobNode.job;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import selaras.async.Futures;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.listing.ErrorGroup;
import selaras.job.listing.ErrorSummary;
import selaras.job.listing.JobCursor;
import selaras.job.listing.JobFilter;
import selaras.job.listing.JobListing;
import selaras.job.listing.JobMerge;
import selaras.job.listing.JobPage;
import selaras.job.listing.JobSource;
import selaras.queue.Partition;
import selaras.queue.redis.JobNode;
import selaras.queue.redis.TestPages;

/** Listings across Redis and pages. */
class JobListingIT extends ListingFixture {
  private static final JobFilter ALL = JobFilter.of(JobState.values());
  private static final Duration MOMENT = Duration.ofMillis(2);

  private List<Job> walk(JobListing with, JobFilter filter, int max, Runnable betweenPages) {
    List<Job> all = new ArrayList<>();
    Optional<JobCursor> next = Optional.of(JobCursor.START);
    while (next.isPresent()) {
      JobPage page = with.list(List.of(pages, reports), filter, next.get(), max);
      assertThat(page.jobs()).hasSizeLessThanOrEqualTo(max);
      assertThat(page.next()).isNotEqualTo(next);
      all.addAll(page.jobs());
      next = page.next().map(it -> JobCursor.parse(it.text()).orElseThrow());
      betweenPages.run();
    }
    return all;
  }

  private List<Job> lookUp(int count, JobName... others) {
    List<JobName> names =
        Stream.concat(
                IntStream.range(0, count).mapToObj(i -> new JobName(pages, "" + i)),
                Stream.of(others))
            .toList();
    return Futures.inGroups(names, it -> paged.jobs.read(it, false))
        .map(it -> it.orElseThrow().withoutResult())
        .sorted(Comparator.comparing(JobCursor::of, JobCursor.ORDER))
        .toList();
  }

  @Test
  void everyFilter_findsWhatLookupsDo_evenIfEachSearchRunsOutOfTime() {
    runFailing(0, 300, 20);
    archive(250);
    submit(300, 1_000);
    paged.admin.purge(pages, true, false, Optional.empty());
    pass(MOMENT);
    runFailing(1_000, 1_200, 10);
    paged.tend(pages, 1); // closes the rest of the purged jobs, out of order
    runFailing(1_200, 1_250, 5);
    paged.send(reports, job("1:ü;"));
    paged.reject(reports, paged.take(reports), "disk full");
    submit(1_250, 1_500);
    paged.report(pages, paged.take(pages), "1");
    paged.take(pages, 3);
    List<Job> all = lookUp(1_500, new JobName(reports, "1:ü;"));
    long since = paged.read(pages, "10").times().ended();
    long until = paged.read(pages, "1100").times().ended();

    Map<JobFilter, Integer> counts =
        Map.of(
            ALL,
            1_501,
            FAILED,
            36,
            JobFilter.of(JobState.SUCCEEDED),
            515,
            JobFilter.of(JobState.RUNNING),
            4,
            new JobFilter(Set.of(JobState.CANCELLED), since, until, "", "", ""),
            700,
            new JobFilter(ALL.states(), 0, Long.MAX_VALUE, "1:", "", ""),
            1,
            new JobFilter(ALL.states(), 0, Long.MAX_VALUE, "", "no ORDER 12", ""),
            6);
    counts.forEach((filter, count) -> {
      List<Job> expected = all.stream().filter(filter::matches).toList();
      assertThat(walk(listing, filter, count / 4 + 1, () -> {}))
          .as("%s", filter)
          .hasSize(count)
          .isEqualTo(expected);
      assertThat(walk(searchingFor(Duration.ZERO), filter, 400, () -> {})).isEqualTo(expected);
    });
    assertThat(walk(listing, ALL, 400, () -> archive(300))).isEqualTo(all);
    assertThat(listing.totals(pages).values()).containsExactly(515L, 35L, 700L, 0L);
  }

  @Test
  void jobsThatMoveToAPageDuringASearch_areFound() {
    runFailing(0, 10, 3);
    var scope =
        new ListingScope(paged.calls, new Partition(pages, 0), FAILED, JobCursor.START.time());
    List<JobSource> planned =
        new ResidentSources(scope, new ArchiveSources(scope, paged.jobs))
            .all()
            .reader()
            .apply(0)
            .rest();

    archive(100);

    assertThat(ids(new JobMerge(FAILED, JobCursor.START, 10).run(planned, JobNode.HOUR)))
        .containsExactlyInAnyOrder("0", "1", "2");
  }

  @Test
  void failures_areFoundWithoutReadingOtherPages() {
    runJobs(0, 10, 10);
    archive(100);
    historyPages(pages).forEach(TestPages.FILES::remove);
    runFailing(10, 20, 1);
    archive(100);
    paged.read(pages, "10"); // replaces the cached page

    assertThat(ids(firstPage(FAILED, 10))).containsExactly("10");
  }

  @Test
  void replacedRecordInAPage_isNotListed() {
    submit(0, 2);
    paged.admin.purge(pages, true, false, Optional.empty());
    archive(100);
    runJobs(0, 1, 10);

    for (int round = 0; round < 2; round++) {
      assertThat(ids(firstPage(JobFilter.of(JobState.CANCELLED), 10))).containsExactly("1");
      archive(100);
    }
    expectNothingLeftAfterRetention(pages);
  }

  @Test
  void failuresFromBeforeTheUpgrade_areListedWithoutAnIndex() {
    runJobs(0, 1, 10);
    redis.hdel(key(pages, "counts"), "indexed_after");
    runFailing(1, 700, 1);
    assertThat(redis.exists(key(pages, "jobs:index"))).isFalse();
    assertThat(ids(firstPage(FAILED, 10))).containsExactly("1");

    paged.tend(pages, 1);
    pass(MOMENT);
    runFailing(700, 710, 1);

    assertThat(ids(firstPage(FAILED, 10))).containsExactly("700", "1");
  }

  @Test
  void failuresWithOneCause_areOneGroup_whichAFilterFindsAgain() {
    runFailing(0, 20, 15);
    archive(100);
    runFailing(20, 30, 5);
    paged.send(pages, job("odd"));
    paged.reject(pages, paged.take(pages), "disk full");

    ErrorSummary summary = ErrorSummary.of(listing, List.of(pages), FAILED, JobCursor.START);

    assertThat(summary.next()).isEmpty();
    assertThat(summary.groups())
        .extracting(ErrorGroup::count, ErrorGroup::firstAt)
        .containsExactly(
            tuple(20L, paged.read(pages, "0").times().ended()),
            tuple(1L, paged.read(pages, "odd").times().ended()));
    String key = summary.groups().getFirst().key();
    assertThat(ids(firstPage(new JobFilter(FAILED.states(), 0, Long.MAX_VALUE, "", "", key), 50)))
        .hasSize(20)
        .doesNotContain("odd");
  }
}
