import ca.uhn.fhir.context.FhirContext;
import ca.uhn.fhir.context.support.DefaultProfileValidationSupport;
import ca.uhn.fhir.parser.StrictErrorHandler;
import ca.uhn.fhir.rest.client.api.IGenericClient;
import ca.uhn.fhir.rest.client.interceptor.BearerTokenAuthInterceptor;
import ca.uhn.fhir.validation.FhirValidator;
import ca.uhn.fhir.validation.ResultSeverityEnum;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.*;
import java.nio.file.*;
import java.security.KeyFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.*;
import org.hl7.fhir.common.hapi.validation.support.*;
import org.hl7.fhir.common.hapi.validation.validator.FhirInstanceValidator;
import org.hl7.fhir.r4.model.*;

/** Drives the county with HAPI's client and validator. Arguments: base URL, folder, server time, endpoint. */
public class Check {
  static final FhirContext fhir = FhirContext.forR4();
  static final ObjectMapper json = new ObjectMapper();
  static final HttpClient http = HttpClient.newHttpClient();
  static final List<String> documents = new ArrayList<>();
  static String token = "none";

  public static void main(String[] args) throws Exception {
    String base = args[0];
    token = signIn(base, Path.of(args[1], "key.der"), Long.parseLong(args[2]));
    fhir.setParserErrorHandler(new StrictErrorHandler());
    IGenericClient client = fhir.newRestfulGenericClient(base);
    client.registerInterceptor(new BearerTokenAuthInterceptor(token));

    List<String> paged = page(client), exported = export(client);
    if (!paged.equals(exported)) throw new AssertionError("paged " + paged + ", exported " + exported);
    System.out.println("paged and exported " + paged.size() + " resources");

    var subscription = new Subscription().setStatus(Subscription.SubscriptionStatus.REQUESTED);
    subscription.setReason("interop").setCriteria("Encounter?status=finished");
    subscription.getChannel().setType(Subscription.SubscriptionChannelType.RESTHOOK).setEndpoint(args[3]);
    client.create().resource(subscription).execute();
    for (String path : List.of("metadata", "Subscription", "Encounter?_count=2", "_history?_count=12")) {
      documents.add(get(base + "/" + path));
    }
    documents.addAll(Files.readAllLines(Path.of(args[1], "other.ndjson")));
    System.exit(validate() ? 0 : 1);
  }

  static List<String> page(IGenericClient client) {
    var ids = new ArrayList<String>();
    var statement = client.capabilities().ofType(CapabilityStatement.class).execute();
    for (var type : statement.getRestFirstRep().getResource()) {
      if (type.getType().equals("Subscription")) continue;
      Bundle page = client.search().forResource(type.getType()).count(2).returnBundle(Bundle.class).execute();
      client.read().resource(type.getType()).withId(page.getEntryFirstRep().getResource().getIdElement()).execute();
      while (page != null) {
        page.getEntry().forEach(e -> ids.add(e.getResource().getIdPart()));
        page = page.getLink("next") == null ? null : client.loadPage().next(page).execute();
      }
    }
    return ids;
  }

  /** HAPI starts the job and parses its files. It has no client for the manifest. */
  static List<String> export(IGenericClient client) throws Exception {
    var started = client.operation().onServer().named("$export")
        .withParameter(Parameters.class, "_since", new InstantType("2020-01-01T00:00:00Z"))
        .returnMethodOutcome().withAdditionalHeader("Prefer", "respond-async").execute();
    var manifest = json.readTree(get(started.getResponseHeaders().get("content-location").get(0)));
    var ids = new ArrayList<String>();
    for (var file : manifest.get("output")) {
      for (String line : get(file.get("url").asText()).lines().toList()) {
        ids.add(fhir.newJsonParser().parseResource(line).getIdElement().getIdPart());
        documents.add(line);
      }
    }
    for (var file : manifest.get("deleted")) get(file.get("url").asText()).lines().forEach(documents::add);
    return ids;
  }

  static boolean validate() {
    var support = new ValidationSupportChain(
        new DefaultProfileValidationSupport(fhir),
        new InMemoryTerminologyServerValidationSupport(fhir),
        new CommonCodeSystemsTerminologyService(fhir),
        new SnapshotGeneratingValidationSupport(fhir));
    FhirValidator validator = fhir.newValidator().registerValidatorModule(new FhirInstanceValidator(support));
    if (validator.validateWithResult("{\"resourceType\":\"Patient\",\"gender\":\"x\"}").isSuccessful()) {
      throw new AssertionError("the validator accepts a wrong code");
    }
    var errors = new TreeSet<String>();
    for (String document : new LinkedHashSet<>(documents)) {
      for (var m : validator.validateWithResult(document).getMessages()) {
        if (m.getSeverity().compareTo(ResultSeverityEnum.ERROR) >= 0) {
          errors.add(m.getLocationString() + ": " + m.getMessage());
        }
      }
    }
    errors.forEach(System.out::println);
    System.out.println("validated " + documents.size() + " documents, " + errors.size() + " errors");
    return errors.isEmpty();
  }

  static String signIn(String base, Path key, long now) throws Exception {
    String endpoint = json.readTree(get(base + "/.well-known/smart-configuration")).get("token_endpoint").asText();
    var encoder = Base64.getUrlEncoder().withoutPadding();
    var claims = Map.of("iss", "demo", "sub", "demo", "aud", endpoint, "exp", now + 300, "jti", UUID.randomUUID());
    String signed = encoder.encodeToString(json.writeValueAsBytes(Map.of("alg", "RS384", "kid", "1", "typ", "JWT")))
        + "." + encoder.encodeToString(json.writeValueAsBytes(claims));
    var signer = java.security.Signature.getInstance("SHA384withRSA");
    signer.initSign(KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(Files.readAllBytes(key))));
    signer.update(signed.getBytes());
    String form = "grant_type=client_credentials&scope=system/*.read+system/Subscription.write"
        + "&client_assertion_type=urn:ietf:params:oauth:client-assertion-type:jwt-bearer"
        + "&client_assertion=" + signed + "." + encoder.encodeToString(signer.sign());
    var request = HttpRequest.newBuilder(URI.create(endpoint))
        .header("Content-Type", "application/x-www-form-urlencoded").POST(HttpRequest.BodyPublishers.ofString(form));
    return json.readTree(send(request)).get("access_token").asText();
  }

  static String get(String url) throws Exception {
    return send(HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Bearer " + token));
  }

  static String send(HttpRequest.Builder request) throws Exception {
    var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) throw new AssertionError(response.uri() + ": " + response.body());
    return response.body();
  }
}
