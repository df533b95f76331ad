package selaras.queue.move.redis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import selaras.async.Futures;
import selaras.queue.paging.ArchivePage;
import selaras.queue.paging.ArchivedJob;
import selaras.queue.paging.PagedTexts;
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
   * Returns {@code <owner> <message>:<created>:<joins>} by escaped id, or an empty text for an
   * unknown job. Blocks.
   *
   * @param partition runs a script in the partition of the jobs
   */
  public static Map<String, String> read(
      List<String> ids, Function<ScriptCall, Object> partition, PagedTexts pages) {
    List<?> replies = (List<?>) partition.apply(HEADS.call().data("ids", ids));
    Map<String, String> heads = new HashMap<>();
    Map<String, List<String>> byPage = new HashMap<>();
    for (int i = 0; i < ids.size(); i++) {
      String reply = (String) replies.get(i);
      if (reply.startsWith("@")) {
        byPage.computeIfAbsent(reply.substring(1), any -> new ArrayList<>()).add(ids.get(i));
      } else {
        heads.put(ids.get(i), reply);
      }
    }
    byPage.forEach(
        (name, its) -> {
          ArchivePage page = Futures.await(ArchivePage.read(pages, name));
          its.forEach(id -> heads.put(id, page.job(id).map(JobHeads::headOf).orElse("")));
        });
    return heads;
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
