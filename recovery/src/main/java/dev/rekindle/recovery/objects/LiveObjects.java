package dev.rekindle.recovery.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;

/** Reads and writes the living cluster's objects. It cannot delete. Thread-safe. */
final class LiveObjects {
    private static final String JSON = "application/json";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final String METADATA = JSON + ";g=meta.k8s.io;v=v1;as=PartialObjectMetadata";
    private static final String DISCOVERY = JSON + ";g=apidiscovery.k8s.io;as=APIGroupDiscoveryList;v=";
    private static final String WRITE = "?fieldManager=rekindle-recover";
    private static final String DRY_RUN = WRITE + "&dryRun=All";
    private static final int PARALLEL_REQUESTS = 4;
    private static final int MAX_ATTEMPTS = 20;

    private final ApiTransport transport;
    private final ResourceTypes types = new ResourceTypes();

    interface Edit {
        KubeObject apply(KubeObject current) throws RefusedException;
    }

    LiveObjects(ApiTransport transport) throws CommandFailedException {
        this.transport = transport;
        try {
            for (String path : List.of("/api", "/apis")) {
                types.addServed(read("", path, DISCOVERY + "v2," + DISCOVERY + "v2beta1")
                        .tree());
            }
        } catch (RefusedException e) {
            throw new ErrorReport(
                            ExitCode.ENVIRONMENT,
                            "Unexpected",
                            "the API server does not list its resources: " + e.getMessage(),
                            "",
                            "",
                            "check kubectl api-resources; this command needs Kubernetes 1.27 or newer")
                    .asException();
        }
    }

    /** Runs a task that makes requests for each input, a few at a time. */
    static <T, R> List<R> inParallel(Collection<T> inputs, Function<T, R> task) {
        return inputs.stream()
                .gather(Gatherers.mapConcurrent(PARALLEL_REQUESTS, task))
                .toList();
    }

    ResourceTypes types() {
        return types;
    }

    /** Reads the living counterpart of an object, in its version and encoding. */
    Optional<KubeObject> get(KubeObject like) throws RefusedException {
        return get(like.name(), like.apiVersion(), encoding(like));
    }

    Optional<KubeObject> json(ObjectName name, String apiVersion) throws RefusedException {
        return get(name, apiVersion, JSON);
    }

    Optional<KubeObject> metadata(ObjectName name) throws RefusedException {
        return get(name, types.get(name.resource()).apiVersions().getFirst(), METADATA + "," + JSON);
    }

    private Optional<KubeObject> get(ObjectName name, String apiVersion, String accept) throws RefusedException {
        try {
            return Optional.of(read(name.resource(), path(name, apiVersion), accept));
        } catch (RefusedException e) {
            if (e.isNotFound()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Lists the names of the objects whose metadata passes a test. */
    List<ObjectName> list(ResourceTypes.Type type, String namespace, Predicate<KubeObject> wanted)
            throws RefusedException {
        String path = collection(
                new ObjectName(type.resource(), type.namespaced() ? namespace : "", ""),
                type.apiVersions().getFirst());
        var names = new ArrayList<ObjectName>();
        String next = "";
        do {
            KubeObject page = read("", path + "?limit=250&continue=" + escape(next), METADATA + "List," + JSON);
            page.at("/items")
                    .valueStream()
                    .map(item -> new KubeObject(type.resource(), (ObjectNode) item, false))
                    .filter(wanted)
                    .forEach(item -> names.add(item.name()));
            next = page.text("/metadata/continue");
        } while (!next.isEmpty());
        return names;
    }

    /** Returns what the server stored, or would store, as JSON. */
    KubeObject create(KubeObject object, boolean dryRun) throws RefusedException {
        return write("POST", collection(object.name(), object.apiVersion()) + (dryRun ? DRY_RUN : WRITE), object);
    }

    /** Returns what the server stored, or would store, as JSON. The object has the resource version that it replaces. */
    private KubeObject update(KubeObject object, boolean dryRun) throws RefusedException {
        return write("PUT", path(object.name(), object.apiVersion()) + (dryRun ? DRY_RUN : WRITE), object);
    }

    /** Updates the living counterpart of an object. If a controller writes in between, it reads and edits it again. */
    KubeObject edit(KubeObject like, boolean dryRun, Edit edit) throws RefusedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return update(
                        edit.apply(get(like).orElseThrow(() -> new RefusedException("it was deleted meanwhile"))),
                        dryRun);
            } catch (RefusedException e) {
                if (!e.isConflict() || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private KubeObject read(String resource, String path, String accept) throws RefusedException {
        return parse(resource, transport.send("GET", path, accept, "", new byte[0]), UnaryOperator.identity());
    }

    private KubeObject write(String method, String path, KubeObject object) throws RefusedException {
        return parse(
                object.resource(),
                transport.send(method, path, JSON, encoding(object), object.encode()),
                message -> withoutValues(message, object));
    }

    private static KubeObject parse(String resource, ApiTransport.Answer answer, UnaryOperator<String> redact)
            throws RefusedException {
        if (answer.status() / 100 == 2) {
            return KubeObject.decode(resource, answer.body());
        }
        String message;
        try {
            message = redact.apply(KubeObject.decode(resource, answer.body()).text("/message"));
        } catch (RefusedException _) {
            message = "the API server answered with status " + answer.status();
        }
        // Without the object's name, equal causes are reported once.
        message = message.replaceFirst("^\\S+ (\"[^\"]*\" )?is (forbidden|invalid): ", "")
                .replaceAll("\\s+", " ");
        // A long message quotes a value between the field and the cause.
        throw new RefusedException(answer.status(), message.replaceFirst("^(.{250}).+(.{150})$", "$1…$2"));
    }

    /** An admission webhook may quote what it refuses. */
    private static String withoutValues(String message, KubeObject object) {
        String shown = message;
        for (JsonNode value : object.is(ObjectName.SECRETS) ? object.at("/data") : List.<JsonNode>of()) {
            String plain = new String(Base64.getMimeDecoder().decode(value.asText()), UTF_8).strip();
            // Quoting escapes some characters, so the parts between them are hidden too.
            for (String part : (value.asText() + "\n" + plain).split("[\\p{Cntrl}\"\\\\<>&]", -1)) {
                shown = plain.length() > 3 && part.length() > 3
                        ? shown.replace(plain, "…").replace(part, "…")
                        : shown;
            }
        }
        return shown;
    }

    private String collection(ObjectName name, String apiVersion) throws RefusedException {
        ResourceTypes.Type type = types.get(name.resource());
        if (!type.apiVersions().contains(apiVersion)) {
            throw new RefusedException("it is stored as " + apiVersion + ", but the cluster serves only "
                    + String.join(", ", type.apiVersions())
                    + "; use --write-to with a cluster that serves it, and convert the YAML");
        }
        return (type.group().isEmpty() ? "/api/" : "/apis/") + apiVersion
                + (name.namespace().isEmpty() ? "" : "/namespaces/" + escape(name.namespace())) + "/"
                + escape(type.plural());
    }

    private String path(ObjectName name, String apiVersion) throws RefusedException {
        return collection(name, apiVersion) + "/" + escape(name.name());
    }

    /** Returns the text as one part of a URL or file path. */
    static String escape(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20").replace("*", "%2A");
    }

    private static String encoding(KubeObject object) {
        return object.protobuf() ? PROTOBUF : JSON;
    }
}
