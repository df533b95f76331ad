import type { MessageOptions } from "./messages";

/** The members of the HTTP API's definition of a queue, in camel case. */
export interface QueueDefinition {
  partitions?: number;
  ordering?: "fifo" | "key";
  groupOrder?: boolean;
  singleActiveConsumer?: boolean;
  maxDeliveries?: number;
  deadLetterQueue?: string;
  deadLetterExpired?: boolean;
  retryImmediate?: number;
  retryDelayMs?: number;
  retryFactor?: number;
  retryDelayMaxMs?: number;
  retryJitterPercent?: number;
  visibilityMs?: number;
  timeLimitMs?: number;
  depthMax?: number;
  depthMaxBytes?: number;
  inFlightMax?: number;
  messageMaxBytes?: number;
  dedupWindowMs?: number;
  retentionMs?: number;
  jobRetentionMs?: number;
  resultMaxBytes?: number;
  rate?: number;
  rateWindowMs?: number;
  rateBurst?: number;
  keyRate?: number;
  keyRateWindowMs?: number;
  keyRateBurst?: number;
  keyInFlightMax?: number;
  keyTurns?: boolean;
}

/** The members of the HTTP API's definition of a schedule, in camel case. */
export interface ScheduleDefinition extends Pick<MessageOptions, "key" | "priority" | "ttlMs" | "properties"> {
  cron?: string;
  zone?: string;
  everyMs?: number;
  queue?: string;
  topic?: string;
  message: unknown;
  missed?: "once" | "all" | "skip";
  missedAfterMs?: number;
  skipWhileOpen?: boolean;
  /** Makes each run a job, with a state and a result. */
  job?: boolean;
  /** Skips a run while a job with this unique name is unfinished, and lets submitted ones join a run. Needs `job`. */
  uniqueName?: string;
  paused?: boolean;
}
