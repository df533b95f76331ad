package selaras.boot;

import java.time.Duration;
import selaras.access.Capacity;
import selaras.job.JobWaits;
import selaras.job.listing.JobDetails;
import selaras.job.listing.JobListing;
import selaras.job.listing.redis.RedisJobDetails;
import selaras.job.listing.redis.RedisJobListing;
import selaras.job.redis.FormerQueues;
import selaras.job.redis.RedisJobs;
import selaras.join.NoticeCarrier;
import selaras.join.redis.RedisJoins;
import selaras.join.redis.RedisNotices;
import selaras.queue.redis.PartitionCalls;
import selaras.rerun.BulkReruns;
import selaras.rerun.redis.RedisReruns;

/** The parts of this node for jobs and joins. They are made after those of the queues. */
final class JobParts {
  private static final Duration READ_AGAIN = Duration.ofSeconds(1);

  final RedisJobs jobs;
  final RedisJoins joins;
  final RedisReruns reruns;
  final BulkReruns bulkReruns;
  final JobListing listing;
  final JobDetails.Reader details;
  final JobWaits waits;
  final FormerQueues former;
  private final Parts parts;
  private final NoticeCarrier carrier;

  JobParts(Parts parts, PartitionCalls calls) {
    this.parts = parts;
    former = new FormerQueues(parts.store, parts.queueCatalog, parts.workQueue);
    jobs = new RedisJobs(parts.queueCatalog, calls, former);
    listing = new RedisJobListing(parts.queueCatalog, calls, jobs, JobListing.SEARCH_TIME);
    details = new RedisJobDetails(jobs, calls, parts.recentConsumers);
    joins =
        new RedisJoins(parts.queueCatalog, parts.workQueue, calls, jobs, RedisJoins.USUAL_QUIET);
    Capacity waiters =
        Capacity.ofNode("waiters", parts.consumerLimits.waitersOfNode(), parts.share);
    waits =
        new JobWaits(
            jobs, waiters, READ_AGAIN, parts.callbacks, parts.queueNotifications.address());
    reruns =
        new RedisReruns(jobs, joins, calls, parts.workQueue, parts.queueAdmin, parts.queueControls);
    var notices = new RedisNotices(calls, joins, reruns);
    bulkReruns = reruns.inBulk(listing, notices);
    carrier = new NoticeCarrier(notices::carry);
  }

  /** To be called before the notifications of the queues are started. */
  void start(Duration interval) {
    parts.workQueue.onNotices(carrier::wake);
    parts.queueNotifications.onJobEnded(waits::ended);
    parts.queueNotifications.onNotices(partition -> {
      if (parts.partitionOwners.isOwnedHere(partition)) {
        carrier.wake(partition);
      }
    });
    former.start(interval, parts.partitionOwners::isOwnedHere, parts.background);
  }

  void close() {
    waits.close();
    carrier.close();
  }
}
