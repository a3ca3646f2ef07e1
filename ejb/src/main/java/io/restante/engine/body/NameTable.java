package io.restante.engine.body;

import java.security.SecureRandom;
import java.util.Arrays;

/**
 * The names of one JSON object, numbered from 0. A payload can have millions of names. A {@code
 * HashSet} needs about 90 bytes for each, and this table its characters and about 16 bytes.
 */
public final class NameTable {
  /** Is secret, so that a sender cannot choose names that collide. */
  private static final long MULTIPLIER = new SecureRandom().nextLong() | 1;

  private final StringBuilder characters = new StringBuilder();

  /** Where each name begins in the characters, and where the last one ends. */
  private int[] starts = new int[5];

  /**
   * A hash table with linear probing, at most half full. A slot has the number of a name plus 1.
   */
  private int[] slots = new int[8];

  private int size;

  /** Adds a name. Returns false if the table has it already. */
  public boolean add(String name) {
    if (size == slots.length / 2) {
      grow();
    }
    int slot = slotOf(name);
    if (slots[slot] != 0) {
      return false;
    }
    slots[slot] = ++size;
    starts[size] = characters.append(name).length();
    return true;
  }

  /** Returns the number of a name, or -1. */
  int indexOf(String name) {
    return slots[slotOf(name)] - 1;
  }

  int size() {
    return size;
  }

  /** Returns the slot that has a name, or the free one where it belongs. */
  private int slotOf(String name) {
    int slot = home(name, 0, name.length());
    while (slots[slot] != 0 && !isAt(slots[slot] - 1, name)) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  private boolean isAt(int index, String name) {
    int start = starts[index];
    boolean isSame = starts[index + 1] - start == name.length();
    for (int i = 0; isSame && i < name.length(); i++) {
      isSame = characters.charAt(start + i) == name.charAt(i);
    }
    return isSame;
  }

  private int home(CharSequence text, int start, int end) {
    long hash = MULTIPLIER;
    for (int i = start; i < end; i++) {
      hash = (hash ^ text.charAt(i)) * MULTIPLIER;
      hash ^= hash >>> Integer.SIZE;
    }
    return (int) ((hash * MULTIPLIER) >>> Integer.SIZE) & (slots.length - 1);
  }

  private void grow() {
    starts = Arrays.copyOf(starts, slots.length + 1);
    slots = new int[2 * slots.length];
    for (int index = 0; index < size; index++) {
      int slot = home(characters, starts[index], starts[index + 1]);
      while (slots[slot] != 0) {
        slot = (slot + 1) & (slots.length - 1);
      }
      slots[slot] = index + 1;
    }
  }
}
