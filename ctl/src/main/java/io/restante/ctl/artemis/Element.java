package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Input;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An element of an XML file. Names have no namespace, because it changes with each version of
 * WildFly.
 *
 * @param where the file and the line
 */
record Element(
    String name,
    String namespace,
    String where,
    Map<String, String> attributes,
    List<Element> children,
    String text) {
  static final int LARGEST_FILE = 16 << 20;

  private static final int DEEPEST = 100;
  private static final int MAX_ELEMENTS = 200_000;
  private static final Pattern DECLARATION = Pattern.compile("\\A(\\s*+)<\\?xml\\s[^>]*>");
  private static final Pattern ENCODING =
      Pattern.compile("encoding\\s*=\\s*[\"']([A-Za-z][\\w.-]*)");

  /** Returns the root element. Loads no DTD and no entity. */
  static Element read(Input file) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    // The JDK has the same limit, but would call the file malformed.
    factory.setProperty("jdk.xml.maxElementDepth", Integer.toString(DEEPEST + 1));
    try {
      // An editor may have changed the encoding, but not its name.
      XMLStreamReader xml =
          factory.createXMLStreamReader(
              new StringReader(DECLARATION.matcher(decoded(file)).replaceFirst("$1")));
      Element root = null;
      while (xml.hasNext()) {
        int event = xml.next();
        if (event == XMLStreamConstants.DTD && xml.getText().contains("<!ENTITY")) {
          throw Failure.invalid(
              file.name()
                  + " declares entities, which are not loaded. Write their values into the file.");
        }
        root =
            event == XMLStreamConstants.START_ELEMENT
                ? read(xml, file.name(), 1, new AtomicInteger())
                : root;
      }
      return root;
    } catch (XMLStreamException | MissingResourceException malformed) {
      // The JDK lacks the texts of some errors in a DTD.
      int line =
          malformed instanceof XMLStreamException at && at.getLocation() != null
              ? at.getLocation().getLineNumber()
              : 1;
      throw Failure.invalid(
          "%s:%s: This is no well-formed XML. %s"
              .formatted(
                  file.name(),
                  Math.max(1, line),
                  Failure.reason(malformed).replaceFirst("(?s).*Message: ", "")));
    }
  }

  private static Element read(XMLStreamReader xml, String file, int depth, AtomicInteger count)
      throws XMLStreamException {
    String where = file + ":" + xml.getLocation().getLineNumber();
    if (depth > DEEPEST || count.incrementAndGet() > MAX_ELEMENTS) {
      throw Failure.invalid(where + ": The file has more than 100 levels or 200,000 elements.");
    }
    Map<String, String> attributes = new LinkedHashMap<>();
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      attributes.put(xml.getAttributeLocalName(i), xml.getAttributeValue(i).strip());
    }
    List<Element> children = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    while (xml.next() != XMLStreamConstants.END_ELEMENT) {
      if (xml.isStartElement()) {
        children.add(read(xml, file, depth + 1, count));
      } else if (xml.isCharacters()) {
        text.append(xml.getText());
      }
    }
    return new Element(
        xml.getLocalName(),
        Objects.toString(xml.getNamespaceURI(), ""),
        where,
        attributes,
        children,
        text.toString().strip());
  }

  /** A file that is not Unicode has the encoding that it declares, or that of Windows. */
  private static String decoded(Input file) {
    try {
      return file.text();
    } catch (Failure notUnicode) {
      String western = new String(file.bytes(), Charset.forName("windows-1252"));
      Matcher declared = ENCODING.matcher(western).region(0, Math.min(100, western.length()));
      return declared.find()
              && !declared.group(1).regionMatches(true, 0, "UTF", 0, 3)
              && Charset.isSupported(declared.group(1))
          ? new String(file.bytes(), Charset.forName(declared.group(1)))
          : western;
    }
  }

  /** Returns the elements with a name, at any level below this one. */
  List<Element> all(String wanted) {
    return children.stream()
        .flatMap(child -> child.name.equals(wanted) ? Stream.of(child) : child.all(wanted).stream())
        .toList();
  }

  /** Returns an attribute, or else the text of a child with this name. It may be an expression. */
  Optional<String> raw(String wanted) {
    return Optional.ofNullable(attributes.get(wanted))
        .or(
            () ->
                children.stream()
                    .filter(child -> child.name.equals(wanted))
                    .map(Element::text)
                    .findFirst());
  }
}
