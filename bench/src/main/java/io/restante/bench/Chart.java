package io.restante.bench;

import java.util.List;
import java.util.Locale;

/** A bar chart in SVG, with groups of bars. The first bar of each group is highlighted. */
final class Chart {
  private static final int LINE = 16;
  private static final int LONGEST = 240;

  private final String title;
  private final StringBuilder drawn = new StringBuilder();
  private int height = 44;

  record Bar(String title, double rate) {}

  Chart(String title) {
    this.title = title;
  }

  /** Adds a group. Its highest rate gets the full width. */
  void add(String group, List<Bar> bars) {
    double highest = bars.stream().mapToDouble(Bar::rate).max().orElseThrow();
    drawn.append("<text x=\"12\" y=\"%d\">%s</text>\n".formatted(height + 11, group));
    for (Bar bar : bars) {
      String colour = bar.equals(bars.get(0)) ? "#1d5fa8" : "#9aa5b1";
      long width = Math.round(LONGEST * bar.rate() / highest);
      drawn.append(
          String.format(
              Locale.ROOT,
              """
      <g transform="translate(450 %d)"><text x="-8" y="11" text-anchor="end">%s</text>
      <rect width="%d" height="13" fill="%s"/><text x="%3$d" dx="6" y="11">%5$,.0f</text></g>
      """,
              height,
              bar.title(),
              width,
              colour,
              bar.rate()));
      height += LINE;
    }
    height += LINE;
  }

  String svg() {
    return """
      <svg xmlns="http://www.w3.org/2000/svg" width="750" height="%d" font-family="sans-serif" font-size="12" role="img">
      <title>%2$s</title>
      <rect width="100%%" height="100%%" fill="#fff"/>
      <text x="12" y="24" font-size="14" font-weight="bold">%2$s</text>
      %3$s</svg>
      """
        .formatted(height, title, drawn);
  }
}
