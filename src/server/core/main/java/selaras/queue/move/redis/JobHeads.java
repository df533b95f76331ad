package selaras.queue.move.redis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import selaras.async.Futures;
import selaras.queue.paging.ArchivePage;
import selaras.queue.paging.ArchivedJob;
import selaras.queue.paging.PagedTexts;
import selaras.queue.paging.RunNotes;
import selaras.store.redis.LuaScript;
import selaras.store.redis.ScriptCall;

/**
 * Reads the sender and the message of jobs for scripts, which cannot see a record that is in a
 * page.
 */
public final class JobHeads {
  private static final LuaScript HEADS = LuaScript.load("rerun/heads").alsoWhenFull().expendable();

  private JobHeads() {}

  /**
   * Returns the heads by escaped id. Blocks.
   *
   * @param partition runs a script in the partition of the jobs
   */
  public static Map<String, JobHead> read(
      List<String> ids, Function<ScriptCall, Object> partition, PagedTexts pages) {
    List<?> replies = (List<?>) partition.apply(HEADS.call().data("ids", ids));
    Map<String, Map<String, List<?>>> byPage = new HashMap<>();
    for (int i = 0; i < ids.size(); i++) {
      List<?> reply = (List<?>) replies.get(i);
      byPage.computeIfAbsent((String) reply.get(1), any -> new HashMap<>()).put(ids.get(i), reply);
    }
    Map<String, JobHead> heads = new HashMap<>();
    byPage.forEach((name, its) -> {
      if (name.isEmpty()) {
        its.forEach((id, reply) -> heads.put(id, resident(reply)));
      } else {
        ArchivePage page = Futures.await(ArchivePage.read(pages, name));
        its.forEach((id, reply) -> heads.put(id, archived(page, id, reply)));
      }
    });
    return heads;
  }

  private static JobHead resident(List<?> reply) {
    return new JobHead(
        (String) reply.get(0), RunNotes.parse((String) reply.get(2)), reply.get(3).equals(1L));
  }

  private static JobHead archived(ArchivePage page, String asked, List<?> reply) {
    String id = reply.size() > 4 ? (String) reply.get(4) : asked;
    JobHead rest = resident(reply);
    RunNotes notes = page.notes(id).plus(rest.notes());
    return new JobHead(
        page.job(id).map(it -> headOf(it) + notes.joins()).orElse(""), notes, rest.isWithdrawn());
  }

  private static String headOf(ArchivedJob job) {
    return job.head().owner()
        + " "
        + job.head().message()
        + ":"
        + job.head().created()
        + ":"
        + job.more().getOrDefault("joins", "");
  }
}
