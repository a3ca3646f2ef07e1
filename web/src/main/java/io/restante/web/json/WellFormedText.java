package io.restante.web.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.restante.identifier.UnicodeText;
import java.io.IOException;

/**
 * The module that refuses strings and names with lone surrogates. Neither a response nor a row can
 * contain them.
 */
final class WellFormedText extends SimpleModule {
  private static final long serialVersionUID = 1L;

  WellFormedText() {
    addDeserializer(String.class, new Value());
    addKeyDeserializer(String.class, new Name());
  }

  static String require(JsonParser json, String text) throws BrokenRule {
    if (text != null && !UnicodeText.isWellFormed(text)) {
      throw new BrokenRule(json, UnicodeText.RULE);
    }
    return text;
  }

  private static final class Value extends StringDeserializer {
    private static final long serialVersionUID = 1L;

    @Override
    public String deserialize(JsonParser json, DeserializationContext context) throws IOException {
      return require(json, super.deserialize(json, context));
    }
  }

  private static final class Name extends KeyDeserializer {
    @Override
    public Object deserializeKey(String name, DeserializationContext context) throws IOException {
      return require(context.getParser(), name);
    }
  }
}
