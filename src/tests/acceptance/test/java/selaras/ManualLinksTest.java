package selaras;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import selaras.testing.Modules;

/** Tests all links within the manual, and all that lead into it. */
final class ManualLinksTest {
  /** A Markdown link to a file, picture or heading in this repository. */
  private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#]*)#?([^)]*)\\)");

  /** The name of a page in a message, an alert, a comment or a test. */
  private static final Pattern MENTION =
      Pattern.compile(
          "(docs/[\\w/-]+\\.md|(?<![\\w/])(?:(?:jmeter/)?README|CHANGELOG)\\.md)#?([\\w-]*)");

  private static final List<ManualPage> PAGES = ManualPage.all();
  private static final Map<Path, Set<String>> ANCHORS =
      PAGES.stream().collect(Collectors.toMap(ManualPage::file, ManualPage::anchors));

  @Test
  void links_leadToFilesAndHeadings() {
    List<String> broken = new ArrayList<>();
    for (ManualPage page : PAGES) {
      LINK.matcher(page.sentences())
          .results()
          .filter(link -> !exists(target(page, link.group(1)), link.group(2)))
          .forEach(link -> broken.add(page.file() + ": " + link.group()));
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void mentionsInAnyFile_leadToPagesAndHeadings() {
    List<String> broken = new ArrayList<>();
    for (Path file : Modules.projectFiles()) {
      Modules.read(file)
          .lines()
          .filter(line -> line.contains(".md"))
          .flatMap(line -> MENTION.matcher(line.replaceAll("https://\\S+", "")).results())
          .filter(mention -> !exists(Path.of(mention.group(1)), mention.group(2)))
          .forEach(mention -> broken.add(file + ": " + mention.group()));
    }
    assertThat(broken).isEmpty();
  }

  /**
   * A node makes its navigation and its search from the links that begin these rows. A page that
   * only forwards the links in {@code released-links.txt} stays out of both.
   */
  @Test
  void frontPage_beginsOneRowWithEachPage() {
    ManualPage front = ManualPage.of("docs/README.md");
    List<Path> listed =
        front.rows().stream()
            .flatMap(row -> LINK.matcher(row.getFirst()).results())
            .map(link -> target(front, link.group(1)))
            .toList();
    List<Path> pages =
        PAGES.stream()
            .filter(page -> !page.text().startsWith("# Moved\n"))
            .map(ManualPage::file)
            .filter(file -> file.startsWith("docs") && !file.equals(front.file()))
            .toList();
    assertThat(listed).containsAll(pages).doesNotHaveDuplicates();
  }

  private static Path target(ManualPage page, String link) {
    return link.isEmpty() ? page.file() : page.file().resolveSibling(link).normalize();
  }

  private static boolean exists(Path file, String anchor) {
    return anchor.isEmpty()
        ? Files.exists(file)
        : ANCHORS.getOrDefault(file, Set.of()).contains(anchor);
  }
}
