import java.io.File;
import java.net.URI;
import java.util.HashMap;
import javax.xml.XMLConstants;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.Schema;
import javax.xml.validation.SchemaFactory;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** Takes pairs of schema URL and file, and prints "file: message" for each violation. */
public class Validate {
    public static void main(String[] args) throws Exception {
        var factory = SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI);
        factory.setProperty(XMLConstants.ACCESS_EXTERNAL_SCHEMA, "file,jar:file");
        factory.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
        var schemas = new HashMap<String, Schema>();
        for (int i = 0; i < args.length; i += 2) {
            if (!schemas.containsKey(args[i])) {
                schemas.put(args[i], factory.newSchema(URI.create(args[i]).toURL()));
            }
            var file = new File(args[i + 1]);
            var validator = schemas.get(args[i]).newValidator();
            validator.setErrorHandler(new DefaultHandler() {
                @Override
                public void error(SAXParseException e) {
                    System.out.println(file.getName() + ": " + e.getMessage().replace('\n', ' '));
                }
            });
            validator.validate(new StreamSource(file));
        }
    }
}
