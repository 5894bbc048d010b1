package dev.ariadne.sim.effects.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.io.StringReader;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.Text;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Splits forms and XML documents into their members. It recognizes a format by its syntax, because columns and messages declare no content type, and
 * some HTTP clients declare a wrong one.
 */
final class Formats {
    /** The value cannot begin with an equals sign, because the field would then be padded Base64. */
    private static final Pattern FIELD = Pattern.compile("[\\p{L}\\d_.%+*\\[\\]-]+=(?!=).*");

    private @Nullable DocumentBuilder xmlParser;

    /** Returns the values by their paths, or none if the text has another format. A repeated name gets a number, as in {@code item[2]}. */
    Map<String, String> membersOf(String text, int fieldsMin) {
        String trimmed = text.replace("\uFEFF", "").strip();
        return trimmed.startsWith("<") && trimmed.endsWith(">") ? ofXml(trimmed) : ofForm(trimmed, fieldsMin);
    }

    /** @param fieldsMin a text with fewer fields is not treated as a form */
    static Map<String, String> ofForm(String text, int fieldsMin) {
        Map<String, String> members = new TreeMap<>();
        if (text.indexOf('=') < 0 || text.indexOf('=') == text.length() - 1) {
            return members;
        }
        List<String> fields = Splitter.on('&').omitEmptyStrings().splitToList(text);
        if (fields.size() < fieldsMin || !fields.stream().allMatch(FIELD.asMatchPredicate())) {
            return members;
        }
        Multiset<String> names = HashMultiset.create();
        try {
            for (String field : fields) {
                int equals = field.indexOf('=');
                members.put(
                        numbered(URLDecoder.decode(field.substring(0, equals), UTF_8), names),
                        URLDecoder.decode(field.substring(equals + 1), UTF_8));
            }
        } catch (IllegalArgumentException invalidEscape) {
            members.clear();
        }
        return members;
    }

    private static String numbered(String name, Multiset<String> earlier) {
        int copies = earlier.add(name, 1);
        return copies == 0 ? name : name + "[" + (copies + 1) + "]";
    }

    private Map<String, String> ofXml(String text) {
        Map<String, String> members = new LinkedHashMap<>();
        try {
            Element root =
                    xmlParser().parse(new InputSource(new StringReader(text))).getDocumentElement();
            addElement(root.getLocalName(), root, members);
        } catch (SAXException | IOException notXml) {
            // The caller compares the whole text.
        }
        return members;
    }

    /** Omits the prefixes of namespaces, which some libraries generate. */
    private static void addElement(String path, Element element, Map<String, String> members) {
        for (int i = 0; i < element.getAttributes().getLength(); i++) {
            Node attribute = element.getAttributes().item(i);
            if (!XMLConstants.XMLNS_ATTRIBUTE_NS_URI.equals(attribute.getNamespaceURI())) {
                members.put(path + "/@" + attribute.getLocalName(), attribute.getNodeValue());
            }
        }
        Multiset<String> names = HashMultiset.create();
        StringBuilder text = new StringBuilder();
        for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element inner) {
                addElement(path + "/" + numbered(inner.getLocalName(), names), inner, members);
            } else if (child instanceof Text part) {
                text.append(part.getData());
            }
        }
        if (names.isEmpty() || !text.toString().isBlank()) {
            members.put(path, text.toString().strip());
        }
    }

    /** The parser never reads a file or an address that a document names. */
    private DocumentBuilder xmlParser() {
        if (xmlParser == null) {
            try {
                DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
                factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
                factory.setFeature("http://xml.org/sax/features/external-general-entities", false);
                factory.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
                factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
                factory.setAttribute("http://www.oracle.com/xml/jaxp/properties/maxElementDepth", "100");
                xmlParser = factory.newDocumentBuilder();
                xmlParser.setErrorHandler(new DefaultHandler()); // the default handler prints each error
            } catch (ParserConfigurationException e) {
                throw new AssertionError("The JDK's parser has these features.", e);
            }
        }
        return xmlParser;
    }
}
