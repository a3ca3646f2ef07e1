package io.restante.engine.body;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.apache.qpid.proton.amqp.Decimal128;
import org.apache.qpid.proton.amqp.Decimal32;
import org.apache.qpid.proton.amqp.Decimal64;
import org.apache.qpid.proton.amqp.DescribedType;

/**
 * Reads the decimals of AMQP, of which the decoder has only the bits. They are those of IEEE
 * 754-2008 with a binary coefficient: a sign, an exponent and the coefficient.
 */
public final class AmqpDecimals {
  private static final Format DECIMAL_32 = new Format(32, 8, 101, 7);
  private static final Format DECIMAL_64 = new Format(64, 10, 398, 16);
  private static final Format DECIMAL_128 = new Format(128, 14, 6176, 34);

  private AmqpDecimals() {}

  /**
   * Returns a decimal as a {@link BigDecimal}, or as a {@link Double} if it is not finite. Returns
   * any other value as it is.
   */
  public static Object decode(Object value) {
    return switch (value) {
      case Decimal32 decimal -> DECIMAL_32.read(BigInteger.valueOf(decimal.getBits()));
      case Decimal64 decimal -> DECIMAL_64.read(BigInteger.valueOf(decimal.getBits()));
      case Decimal128 decimal -> DECIMAL_128.read(new BigInteger(decimal.asBytes()));
      case null, default -> value;
    };
  }

  /** Also decodes a decimal that has a descriptor, which JSON and headers leave out. */
  static Object decodeDescribed(Object value) {
    return value instanceof DescribedType described
        ? decodeDescribed(described.getDescribed())
        : decode(value);
  }

  private record Format(int width, int exponentBits, int bias, int digits) {
    private static final int INFINITY = 0b11110;
    private static final int NOT_A_NUMBER = 0b11111;

    Number read(BigInteger bits) {
      boolean isNegative = bits.testBit(width - 1);
      int kind = field(bits, width - 6, 5).intValue();
      if (kind == NOT_A_NUMBER) {
        return Double.NaN;
      } else if (kind == INFINITY) {
        return isNegative ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
      }
      // After the bits 11, the exponent begins two bits later, and the coefficient begins with 100.
      boolean isLarge = kind >> 3 == 0b11;
      int stored = width - 1 - exponentBits - (isLarge ? 2 : 0);
      BigInteger coefficient = field(bits, 0, stored);
      if (isLarge) {
        coefficient = coefficient.setBit(stored + 2);
      }
      // The standard reads a coefficient with too many digits as 0.
      if (coefficient.compareTo(BigInteger.TEN.pow(digits)) >= 0) {
        return BigDecimal.ZERO;
      }
      int scale = bias - field(bits, stored, exponentBits).intValue();
      return new BigDecimal(isNegative ? coefficient.negate() : coefficient, scale);
    }

    private static BigInteger field(BigInteger bits, int lowest, int length) {
      return bits.shiftRight(lowest).and(BigInteger.ONE.shiftLeft(length).subtract(BigInteger.ONE));
    }
  }
}
