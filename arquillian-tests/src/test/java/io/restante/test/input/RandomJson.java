package io.restante.test.input;

import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Random JSON texts, with the spellings that a parser could change. */
record RandomJson(Random random) {
  private static final List<String> NUMBERS =
      List.of(
          "0", "-0", "1.50", "1e3", "-2.5E-7", "12345678901234567890123", "0.1000000000000000055");
  private static final List<String> CHARACTERS =
      List.of(
          "a",
          " ",
          "é",
          "€",
          "😀",
          "\u2028",
          "\u0085",
          "\\\"",
          "\\\\",
          "\\/",
          "\\n",
          "\\u0000",
          "\\ud83d\\ude00",
          "\\u00e9");

  String value(int levels) {
    return switch (random.nextInt(levels == 0 ? 3 : 6)) {
      case 0 -> pick(List.of("true", "false", "null"));
      case 1 -> pick(NUMBERS);
      case 2 -> string("");
      case 3 -> join("[", i -> value(levels - 1), "]");
      case 4 ->
          join("{", i -> string(Integer.toString(i)) + space() + ":" + value(levels - 1), "}");
      default -> {
        int deep = random.nextInt(levels) + 1;
        yield "[".repeat(deep) + value(0) + "]".repeat(deep);
      }
    };
  }

  String string(String prefix) {
    return Stream.generate(() -> pick(CHARACTERS))
        .limit(random.nextInt(6))
        .collect(Collectors.joining("", "\"" + prefix, "\""));
  }

  <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private String join(String open, IntFunction<String> part, String close) {
    return IntStream.range(0, random.nextInt(3))
        .mapToObj(part)
        .collect(Collectors.joining("," + space(), open + space(), close));
  }

  private String space() {
    return pick(List.of("", "", " ", "\r\n\t"));
  }
}
