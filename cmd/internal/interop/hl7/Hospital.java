import ca.uhn.hl7v2.*;
import ca.uhn.hl7v2.llp.*;
import ca.uhn.hl7v2.model.*;
import ca.uhn.hl7v2.model.v251.message.*;
import ca.uhn.hl7v2.parser.*;
import ca.uhn.hl7v2.util.Terser;
import ca.uhn.hl7v2.util.idgenerator.InMemoryIDGenerator;
import java.io.*;
import java.net.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A hospital on HAPI's parser, 2.5.1 model and MLLP, on loopback. Its argument is the county's port. It prints its own
 * port, then answers each command on standard input with one line.
 */
public class Hospital {
    static final HapiContext hapi = new DefaultHapiContext();
    static final LowerLayerProtocol mllp = new MinLowerLayerProtocol(true);
    static final InetAddress loopback = InetAddress.getLoopbackAddress();
    /** Slot ID to "open", "reserved", "sold" or "booked". */
    static final Map<String, String> slots = new ConcurrentHashMap<>();
    static volatile String patient;
    static int countyPort;

    public static void main(String[] args) throws Exception {
        countyPort = Integer.parseInt(args[0]);
        hapi.getParserConfiguration().setIdGenerator(new InMemoryIDGenerator());
        var listener = new ServerSocket(0, 8, loopback);
        var server = new Thread(() -> serve(listener));
        server.setDaemon(true);
        server.start();
        System.out.println(listener.getLocalPort());
        for (var commands = new Scanner(System.in); commands.hasNextLine(); ) {
            try {
                System.out.println(run(commands.nextLine().split(" ")));
            } catch (HL7Exception e) {
                System.out.println(e.getMessage().replaceAll("\\s+", " "));
            }
        }
    }

    static String run(String[] words) throws Exception {
        return switch (words[0]) {
            case "validate" -> {
                validate(new String(Base64.getDecoder().decode(words[1]), StandardCharsets.UTF_8));
                yield "valid";
            }
            case "open" -> announce("S24", "open", words[1], words[2]);
            case "sell" -> announce("S12", "sold", words[1], words[2]);
            case "state" -> slots.get(words[1]);
            case "result" -> result();
            default -> throw new IllegalArgumentException(words[0]);
        };
    }

    /** The parser checks data types; the rest is checked against the definitions in HAPI's model. */
    static Message validate(String text) throws HL7Exception {
        Message message = hapi.getPipeParser().parse(text);
        require(!(message instanceof GenericMessage), "unknown message structure");
        checkGroup((AbstractGroup) message);
        return message;
    }

    static void require(boolean ok, String problem) throws HL7Exception {
        if (!ok) throw new HL7Exception(problem);
    }

    static void checkGroup(AbstractGroup group) throws HL7Exception {
        require(group.getNonStandardNames().isEmpty(), "out of place: " + group.getNonStandardNames());
        for (String name : group.getNames()) {
            boolean present = false;
            for (Structure child : group.getAll(name)) {
                if (child.isEmpty()) continue;
                present = true;
                if (child instanceof Segment segment) checkSegment(segment);
                else checkGroup((AbstractGroup) child);
            }
            require(present || !group.isRequired(name), name + " is required");
        }
    }

    static void checkSegment(Segment segment) throws HL7Exception {
        for (int n = segment.getName().equals("MSH") ? 3 : 1; n <= segment.numFields(); n++) {
            String where = segment.getName() + "-" + n;
            Type[] repeats = segment.getField(n);
            require(!segment.isRequired(n) || repeats.length > 0 && !repeats[0].isEmpty(), where + " is required");
            require(segment.getMaxCardinality(n) == 0 || repeats.length <= segment.getMaxCardinality(n), where + " repeats");
            for (Type value : repeats) {
                require(segment.getLength(n) == 0 || value.encode().length() <= segment.getLength(n), where + " is too long");
                require(value.getExtraComponents().numComponents() == 0, where + " has extra components");
            }
        }
    }

    static void serve(ServerSocket listener) {
        while (true) {
            try (Socket socket = listener.accept()) {
                HL7Reader reader = mllp.getReader(socket.getInputStream());
                HL7Writer writer = mllp.getWriter(socket.getOutputStream());
                for (String text; (text = reader.getMessage()) != null; ) {
                    writer.writeMessage(answer(validate(text)).encode());
                }
            } catch (IOException e) {
                // The county hung up.
            } catch (HL7Exception | LLPException e) {
                e.printStackTrace();
            }
        }
    }

    static Message answer(Message request) throws HL7Exception, IOException {
        var in = new Terser(request);
        String slot = in.get("/.AIG-3"), state = slots.get(slot);
        if (state == null || state.equals("sold") || state.equals("booked")) {
            var code = state == null ? ErrorCode.UNKNOWN_KEY_IDENTIFIER : ErrorCode.DUPLICATE_KEY_IDENTIFIER;
            return request.generateACK(AcknowledgmentCode.AE, new HL7Exception("slot is not available", code));
        }
        if (!(request instanceof SRM_S01 booking)) {
            slots.put(slot, "reserved");
            return request.generateACK();
        }
        require("XNK".equals(in.get("/.AIL-3")) && "1021".equals(in.get("/.AIP-3")), "not this hospital's codes");
        slots.put(slot, "booked");
        patient = booking.getPATIENT().getPID().encode();
        return build(new SRR_S01(), "SRR", "S01", "MSA-1=AA", "MSA-2=" + in.get("/MSH-10"),
            "SCH-1=" + in.get("/ARQ-1"), "SCH-2=YY-" + slot, "SCH-25=Booked");
    }

    static <M extends AbstractMessage> M build(M message, String type, String event, String... fields)
            throws HL7Exception, IOException {
        message.setParser(hapi.getPipeParser());
        message.initQuickstart(type, event, "P");
        var out = new Terser(message);
        out.set("/MSH-3", "HIS");
        out.set("/MSH-18", "UNICODE UTF-8");
        for (String field : fields) {
            String[] parts = field.split("=", 2);
            out.set("/." + parts[0], parts[1]);
        }
        return message;
    }

    static String announce(String event, String state, String slot, String start) throws Exception {
        slots.put(slot, state);
        return send(build(new SIU_S12(), "SIU", event, "SCH-2=GH-" + slot, "SCH-6=ROUTINE", "SCH-9=10", "SCH-10=min",
            "SCH-16=HIS", "SCH-20=HIS", "TQ1-7=" + start, "RGS-1=1", "AIG-1=1", "AIG-3=" + slot, "AIG-4=SLOT",
            "AIL-1=1", "AIL-3=XNK", "AIP-1=1", "AIP-3=1021"));
    }

    /** Reports a potassium for whoever booked last. */
    static String result() throws Exception {
        ORU_R01 report = build(new ORU_R01(), "ORU", "R01", "OBR-3=JY900", "OBR-4=K", "OBR-25=F", "OBR-32=0312",
            "OBX-2=NM", "OBX-3=2823-3", "OBX-5=4.1", "OBX-6=mmol/L", "OBX-7=3.5-5.3", "OBX-11=F");
        report.getPATIENT_RESULT().getPATIENT().getPID().parse(patient);
        return send(report);
    }

    static String send(Message message) throws Exception {
        try (var socket = new Socket(loopback, countyPort)) {
            mllp.getWriter(socket.getOutputStream()).writeMessage(validate(message.encode()).encode());
            return new Terser(validate(mllp.getReader(socket.getInputStream()).getMessage())).get("/MSA-1");
        }
    }
}
