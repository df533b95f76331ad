// The status of a schedule.
import { dateOf, type JobName, type JobRecord, type JobState } from "./jobs";

/** How a schedule's latest job is doing, or how it ended. */
export interface ScheduledJob extends JobName {
  readonly state: JobState | "unknown";
  readonly reason?: string;
  readonly error?: string;
  readonly endedAt?: Date;
}

/** The next and last runs of a schedule. */
export interface ScheduleStatus {
  readonly paused: boolean;
  readonly nextAt?: Date;
  readonly lastAt?: Date;
  /** Why its queue is refusing it. */
  readonly error?: string;
  readonly lastJob?: ScheduledJob;
}

/** @internal */
interface ScheduleRecord extends Pick<ScheduleStatus, "paused" | "error"> {
  next_at?: number;
  last_at?: number;
  last_job?: JobRecord;
}

/** @internal */
export function scheduleStatusOf(record: ScheduleRecord): ScheduleStatus {
  const { paused, error, last_job: job } = record;
  return { paused, nextAt: dateOf(record.next_at), lastAt: dateOf(record.last_at), error, lastJob: job && jobOf(job) };
}

function jobOf({ queue, job_id: id, state, reason, error, ended_at: endedAt }: JobRecord): ScheduledJob {
  return { queue, id, state, reason, error, endedAt: dateOf(endedAt) };
}
