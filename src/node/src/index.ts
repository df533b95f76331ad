export type { Cache, Entry, FenceOption, WriteOptions } from "./cache";
export { Selaras } from "./client";
export type { CallOptions, ClientOptions, SubscribeOptions } from "./client";
export type { QueueDefinition, ScheduleDefinition } from "./definitions";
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
export type { JobFilter, RerunSummary } from "./history";
export type { Interceptor } from "./interceptors";
export type { Job, JobName, JobState, JobStatus, WaitOptions } from "./jobs";
export type { Join, JoinOptions, JoinSource, JoinWork, Part, PartsOptions } from "./joins";
export type { DisposableLock, Lock, LockOptions } from "./lock";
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
} from "./messages";
export type { Pool, PoolOptions, PoolWorkerOptions } from "./pool";
export type { ScheduledJob, ScheduleStatus } from "./schedules";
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
} from "./worker";
