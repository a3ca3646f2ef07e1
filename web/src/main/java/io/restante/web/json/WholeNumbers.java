package io.restante.web.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.function.Function;

/**
 * The module that reads whole numbers in any spelling of JSON, such as {@code 30.0} or {@code 3e1}.
 */
final class WholeNumbers extends SimpleModule {
  private static final long serialVersionUID = 1L;

  WholeNumbers() {
    addDeserializer(Integer.class, new Deserializer<>(BigDecimal::intValueExact, Integer.SIZE));
    addDeserializer(Long.class, new Deserializer<>(BigDecimal::longValueExact, Long.SIZE));
  }

  private static final class Deserializer<N> extends JsonDeserializer<N> {
    private final Function<BigDecimal, N> exact;
    private final int bits;

    Deserializer(Function<BigDecimal, N> exact, int bits) {
      this.exact = exact;
      this.bits = bits;
    }

    @Override
    public N deserialize(JsonParser json, DeserializationContext context) throws IOException {
      if (!json.currentToken().isNumeric()) {
        throw new BrokenRule(json, "must be a whole number, without quotes");
      }
      try {
        return exact.apply(new BigDecimal(json.getText()));
      } catch (ArithmeticException | NumberFormatException notWhole) {
        throw new BrokenRule(
            json, "must be a whole number, without a fraction, that fits in " + bits + " bits");
      }
    }
  }
}
