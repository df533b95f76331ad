package selaras.client.memory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.resps.Tuple;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.redis.TestPages;

/**
 * A connection that shows a {@link StoredPartition} the texts of pages as if they were in Redis, so
 * that all its checks apply to paged messages too. It checks the catalog on the way.
 */
final class PagedView extends Jedis {
  private static final int OVERHEAD_BYTES = 100;

  PagedView(URI redis) {
    super(redis, 60_000);
  }

  @Override
  public Object eval(String script, int keyCount, String... params) {
    if (!params[0].startsWith("selaras:q:")) {
      return super.eval(script, keyCount, params);
    }
    String withoutCatalog =
        script.replace(
            "if kind == 'hash'", "if string.find(key, '}:pages') then elseif kind == 'hash'");
    Map<String, List<String>> keys = new TreeMap<>();
    for (String key : ((String) super.eval(withoutCatalog, keyCount, params)).split("\3", -1)) {
      List<String> words = List.of(key.split("\2", -1));
      keys.put(words.getFirst(), new ArrayList<>(words.subList(1, words.size())));
    }
    keys.remove("");
    addPagedTexts(params[0], Integer.parseInt(params[1]), keys);
    return keys.entrySet().stream()
        .map(it -> it.getKey() + "\2" + String.join("\2", it.getValue()))
        .collect(Collectors.joining("\3"));
  }

  private void addPagedTexts(String prefix, int maxBytes, Map<String, List<String>> keys) {
    List<String> names = new ArrayList<>();
    long count = 0;
    long bytes = 0;
    long last = 0;
    for (Tuple page : zrangeWithScores(prefix + "pages", 0, -1)) {
      names.add(page.getElement());
      List<PagedText> texts = textsOf(page.getElement());
      assertThat(texts.getFirst().sequence()).isEqualTo((long) page.getScore()).isGreaterThan(last);
      last = texts.getLast().sequence();
      List<PagedText> out = outOf(texts, hget(prefix + "pages:out", page.getElement()));
      assertThat(out).as("the texts that are only in %s", page).isNotEmpty();
      for (PagedText text : out) {
        add(keys, "body", text.sequence(), text.packed(), maxBytes);
        add(keys, "traces", text.sequence(), text.extras(), maxBytes);
        count++;
        bytes += OVERHEAD_BYTES + text.bytes();
      }
    }
    assertThat(hkeys(prefix + "pages:index")).containsExactlyInAnyOrderElementsOf(names);
    assertThat(hkeys(prefix + "pages:out")).isSubsetOf(names);
    assertThat(zrange(prefix + "pages:thin", 0, -1)).isSubsetOf(names);
    assertThat(hmget(prefix + "counts", "paged", "paged_bytes"))
        .containsExactly(count == 0 ? null : "" + count, count == 0 ? null : "" + bytes);
  }

  private static List<PagedText> textsOf(String page) {
    try {
      return TestPages.FILES.get(new PageName(page)).texts();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<PagedText> outOf(List<PagedText> texts, String entry) {
    if (entry == null) {
      return texts;
    }
    String flags = entry.substring(entry.indexOf(':') + 1);
    assertThat(flags).hasSize(texts.size());
    return texts.stream().filter(it -> flags.charAt(texts.indexOf(it)) == '1').toList();
  }

  private static void add(
      Map<String, List<String>> keys, String key, long sequence, byte[] value, int maxBytes) {
    if (value.length > 0) {
      List<String> entries = keys.computeIfAbsent(key, any -> new ArrayList<>());
      for (int i = 0; i < entries.size(); i += 2) {
        assertThat(entries.get(i)).as("a paged text in %s", key).isNotEqualTo("" + sequence);
      }
      String text = new String(value, 0, Math.min(value.length, maxBytes), UTF_8);
      entries.addAll(
          List.of("" + sequence, value.length > maxBytes ? text + " " + value.length : text));
    }
  }
}
