package io.restante.engine.resource;

/**
 * The position of an item in a list, for keyset pagination. A list is sorted by number, the highest
 * first, and then by name.
 *
 * @param number 0 for all items if the list is sorted by name only
 */
record SortPosition(long number, String name) {
  static final SortPosition BEFORE_ALL = new SortPosition(Long.MAX_VALUE, "");

  /** Returns the position with this {@link #text}. */
  static SortPosition parse(String text) {
    int space = text.indexOf(' ');
    return new SortPosition(Long.parseLong(text.substring(0, space)), text.substring(space + 1));
  }

  String text() {
    return number + " " + name;
  }
}
