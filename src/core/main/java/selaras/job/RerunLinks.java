package selaras.job;

/**
 * The ids of the other runs of a job, all in the same queue. An id is empty if there is no such
 * run.
 *
 * @param previous the job that this one reruns
 * @param next the rerun of this job
 * @param latest the newest run, if this job has been rerun
 */
public record RerunLinks(String previous, String next, String latest) {
  public static final RerunLinks NONE = new RerunLinks("", "", "");

  public boolean hasNext() {
    return !next.isEmpty();
  }
}
