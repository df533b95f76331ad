export type { Cache, Entry, FenceOption, WriteOptions } from "./cache/cache";
export { Selaras } from "./client";
export type { CallOptions, ClientOptions, SubscribeOptions } from "./client";
export type { QueueDefinition, ScheduleDefinition } from "./messages/definitions";
export {
  CancelRequestedError,
  JobFailedError,
  JobTimeoutError,
  LockLostError,
  LockTimeoutError,
  NotAllowedError,
  PartlySentError,
  ProblemError,
  QueueFullError,
  Reject,
  Retry,
  SelarasError,
  StaleFenceError,
  UnavailableError,
} from "./errors";
export type { Problem } from "./errors";
export type { JobFilter, RerunSummary } from "./jobs/history";
export type { Interceptor } from "./messages/interceptors";
export type { Job, JobName, JobState, JobStatus, WaitOptions } from "./jobs/jobs";
export type { Join, JoinOptions, JoinSource, JoinWork, Part, PartsOptions } from "./jobs/joins";
export type { DisposableLock, Lock, LockOptions } from "./locks/lock";
export type {
  BatchMessage,
  JobMessage,
  JobOptions,
  JoinOutcome,
  Message,
  MessageOptions,
  Outgoing,
  OutgoingJob,
  PropertyValue,
  ResumableMessage,
} from "./messages/messages";
export type { Pool, PoolOptions, PoolWorkerOptions } from "./workers/pool";
export type { ScheduledJob, ScheduleStatus } from "./jobs/schedules";
export type { Fence, Logger } from "./values";
export type {
  BatchHandler,
  BatchWorkerOptions,
  Handler,
  JobHandler,
  StopOptions,
  Worker,
  WorkerEvents,
  WorkerOptions,
} from "./workers/worker";
