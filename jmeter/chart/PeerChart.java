import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws the comparisons with other systems as one chart. Run it from the root of the project, after
 * a change of their tables: {@code java jmeter/chart/PeerChart.java}.
 *
 * <p>A table counts if it has a column "Selaras / X" and stands under a heading that ends with
 * "compared with X". If a heading has several, the bold words before each tell them apart.
 */
public final class PeerChart {
  private static final Path TABLES = Path.of("docs/reference/benchmarks.md");
  private static final Path CHART = Path.of("docs/pictures/peers.svg");

  private static final Pattern HEADING = Pattern.compile("#+ (.* compared with (.+))\\n");
  private static final Pattern TABLE = Pattern.compile("(?m)(?:^\\|.*\\n)+");
  private static final Pattern BOLD_OPENING = Pattern.compile("(?m)^\\*\\*(.+?)\\.?\\*\\*");
  private static final Pattern RATIO =
      Pattern.compile("([\\d.]+)(?: \\(([\\d.]+) to ([\\d.]+)\\))?");

  private static final int WIDTH = 760;
  private static final int LEFT = 330;
  private static final int RIGHT = 730;
  private static final int TOP = 92;
  private static final int LINE = 21;

  /** The chart has a background of its own, since a page may be dark where the system is light. */
  private static final String STYLE =
      """
      <style>
        text { font: 13px system-ui, sans-serif; fill: #1a2129 }
        .ground { fill: #fff } .grid { stroke: #dde2e7 } .range, .equal { stroke: #1a2129 }
        .ahead { fill: #3aa6aa } .behind { fill: #e0a040 }
        .title { font-weight: 600 } .note { fill: #56616d }
        @media (prefers-color-scheme: dark) {
          text { fill: #e3e8ed } .note { fill: #9ba8b5 }
          .ground { fill: #161b21 } .grid { stroke: #2a323b } .range, .equal { stroke: #e3e8ed }
          .ahead { fill: #23868a } .behind { fill: #a8701c }
        }
      </style>
      """;

  private record Row(String name, double ratio, double lowest, double highest) {}

  private record Group(String title, List<Row> rows) {}

  private final StringBuilder svg = new StringBuilder();
  private final List<Group> groups;

  /** The axis reaches this many doublings to each side of 1. */
  private final int doublings;

  private PeerChart(List<Group> groups) {
    this.groups = groups;
    double widest =
        groups.stream()
            .flatMap(group -> group.rows().stream())
            .mapToDouble(row -> Math.max(row.highest(), 1 / row.lowest()))
            .max()
            .orElseThrow(() -> new IllegalArgumentException(TABLES + " has no comparison"));
    doublings = Math.max(1, (int) Math.ceil(log2(widest)));
  }

  public static void main(String[] arguments) throws IOException {
    List<Group> groups = new ArrayList<>();
    for (String section : Files.readString(TABLES).split("(?m)^(?=#+ )")) {
      Matcher heading = HEADING.matcher(section);
      if (heading.lookingAt()) {
        groups.addAll(groups(section, heading.group(1), "Selaras / " + heading.group(2)));
      }
    }
    Files.writeString(CHART, new PeerChart(groups).draw());
    groups.forEach(
        group -> System.out.println(group.title() + ": " + group.rows().size() + " rows"));
  }

  private static List<Group> groups(String section, String heading, String column) {
    var tables =
        TABLE.matcher(section).results().filter(it -> it.group().contains(column)).toList();
    List<Group> groups = new ArrayList<>();
    for (var table : tables) {
      String variant =
          BOLD_OPENING
              .matcher(section.substring(0, table.start()))
              .results()
              .map(bold -> ", " + bold.group(1).toLowerCase(Locale.ROOT))
              .reduce("", (earlier, later) -> later);
      groups.add(
          new Group(heading + (tables.size() > 1 ? variant : ""), rows(table.group(), column)));
    }
    return groups;
  }

  private static List<Row> rows(String table, String column) {
    List<List<String>> lines =
        table.lines().map(it -> Stream.of(it.split("\\|")).map(String::strip).toList()).toList();
    int place = lines.get(0).indexOf(column);
    return lines.stream()
        .skip(2)
        .filter(cells -> !cells.get(place).equals("–"))
        .map(cells -> row(cells.get(1), cells.get(place)))
        .toList();
  }

  private static Row row(String name, String cell) {
    Matcher figures = RATIO.matcher(cell);
    if (!figures.matches()) {
      throw new IllegalArgumentException(name + ": not a ratio: " + cell);
    }
    double[] values =
        IntStream.rangeClosed(1, 3)
            .mapToDouble(i -> Double.parseDouble(figures.group(figures.group(i) == null ? 1 : i)))
            .toArray();
    return new Row(name, values[0], values[1], values[2]);
  }

  private String draw() {
    int height = TOP + groups.stream().mapToInt(group -> (group.rows().size() + 2) * LINE).sum();
    add(
        "<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' viewBox='0 0 %1$d %2$d'>",
        WIDTH, height);
    svg.append(STYLE);
    add("<rect class='ground' width='%d' height='%d' rx='8'/>", WIDTH, height);
    text("title", 16, 26, "start", "The rate of Selaras, divided by that of the other system");
    text("note", 16, 45, "start", "A bar is the median of the turns. A line spans all turns.");
    drawAxis(height - 12);
    int y = TOP + LINE;
    for (Group group : groups) {
      text("title", 16, y, "start", group.title());
      for (Row row : group.rows()) {
        y += LINE;
        drawRow(row, y);
      }
      y += 2 * LINE;
    }
    return svg + "</svg>\n";
  }

  private void drawAxis(int bottom) {
    text("note", x(1) - 12, TOP - 24, "end", "← Selaras is slower");
    text("note", x(1) + 12, TOP - 24, "start", "Selaras is faster →");
    for (int step = -doublings; step <= doublings; step++) {
      int x = x(Math.pow(2, step));
      text("note", x, TOP - 4, "middle", (step < 0 ? "1/" : "") + (1 << Math.abs(step)));
      add("<path class='%s' d='M%d %dV%d'/>", step == 0 ? "equal" : "grid", x, TOP + 2, bottom);
    }
  }

  private void drawRow(Row row, int y) {
    text("name", 16, y, "start", row.name());
    text("ratio", LEFT - 14, y, "end", String.format(Locale.ROOT, "%.2f", row.ratio()));
    add(
        "<path class='%s' d='M%d %dH%dv14H%2$dz'/>",
        row.ratio() < 1 ? "behind" : "ahead", x(1), y - 12, x(row.ratio()));
    add("<path class='range' d='M%d %dH%d'/>", x(row.lowest()), y - 5, x(row.highest()));
  }

  /** The axis is logarithmic, so that half the rate looks as large as twice the rate. */
  private int x(double ratio) {
    return (int) Math.round(LEFT + (RIGHT - LEFT) * (1 + log2(ratio) / doublings) / 2);
  }

  private static double log2(double value) {
    return Math.log(value) / Math.log(2);
  }

  private void text(String kind, int x, int y, String anchor, String words) {
    String escaped = words.replace("&", "&amp;").replace("<", "&lt;");
    add("<text class='%s' x='%d' y='%d' text-anchor='%s'>%s</text>", kind, x, y, anchor, escaped);
  }

  private void add(String element, Object... values) {
    svg.append(String.format(Locale.ROOT, element, values)).append('\n');
  }
}
