package io.restante.platform.config;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A range of IP addresses that begin with the same bits. An IPv4 address in the form of an IPv6
 * address ({@code ::ffff:10.0.0.1}) counts as the IPv4 address.
 *
 * @param bytes an address of the range
 * @param bits how many bits all addresses have in common
 */
public record AddressRange(byte[] bytes, int bits) {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
  private static final Pattern IPV4 = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET);

  /** Requires a colon. For a text without one, the JDK might ask a name service. */
  private static final Pattern IPV6 = Pattern.compile("(?=.*:)[0-9a-fA-F:.]{2,45}");

  private static final int IPV6_CLIENT_BITS = 64;

  /**
   * Parses a range such as {@code 10.0.0.0/8}, or a single address. Never asks a name service.
   * Returns nothing if the text is neither.
   */
  public static Optional<AddressRange> parse(String text) {
    int slash = text.indexOf('/');
    Optional<InetAddress> address = address(slash < 0 ? text : text.substring(0, slash));
    if (slash < 0) {
      return address.map(AddressRange::single);
    }
    String bits = text.substring(slash + 1);
    return address
        .filter(
            a -> bits.matches("\\d{1,3}") && Integer.parseInt(bits) <= 8 * a.getAddress().length)
        .map(a -> new AddressRange(a.getAddress(), Integer.parseInt(bits)));
  }

  /** Parses an address. Returns nothing for a name, or an address with a zone or a port. */
  public static Optional<InetAddress> address(String text) {
    if (!IPV4.matcher(text).matches() && !IPV6.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(InetAddress.getByName(text));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the addresses that one client may use: one of IPv4, or a network of 64 bits of IPv6.
   */
  public static AddressRange ofClient(InetAddress address) {
    return address instanceof Inet4Address
        ? single(address)
        : new AddressRange(address.getAddress(), IPV6_CLIENT_BITS);
  }

  private static AddressRange single(InetAddress address) {
    return new AddressRange(address.getAddress(), 8 * address.getAddress().length);
  }

  public boolean contains(InetAddress address) {
    byte[] other = address.getAddress();
    return other.length == bytes.length && Arrays.equals(prefix(other), prefix(bytes));
  }

  private byte[] prefix(byte[] address) {
    byte[] prefix = Arrays.copyOf(address, (bits + 7) / 8);
    if (bits % 8 != 0) {
      prefix[bits / 8] &= (byte) (0xff00 >> bits % 8);
    }
    return prefix;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AddressRange range
        && bits == range.bits
        && Arrays.equals(bytes, range.bytes);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(bytes) + bits;
  }

  /** Returns the first address and the number of bits, such as {@code 10.0.0.0/8}. */
  @Override
  public String toString() {
    try {
      byte[] first = Arrays.copyOf(prefix(bytes), bytes.length);
      return InetAddress.getByAddress(first).getHostAddress() + "/" + bits;
    } catch (UnknownHostException e) {
      throw new IllegalStateException("The range has an address of a wrong length.", e);
    }
  }
}
