package dev.rekindle.kubectl.operation;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.view.Resource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Where a destination has the control plane's copies, for the command line.
 *
 * @param url the store URL, with the parameters for reading
 * @param needs what a restore needs beside this URL and the store's credentials
 */
public record CopyLocation(String url, List<String> needs) {

    public static CopyLocation of(Resource destination) {
        boolean isS3 = destination.has("/spec/s3");
        var store = new Resource(destination.json().at(isS3 ? "/spec/s3" : "/spec/gcs"));
        if (!store.text("/bucket").matches("[^/]+")) {
            throw PluginException.usage(
                    "destination " + destination.name()
                            + (isS3
                                    ? " is an access point, which a restore on a node cannot read"
                                    : " is a volume, which is lost with the cluster")
                            + "; choose a bucket",
                    "kubectl rekindle destinations");
        }
        var parameters = new StringJoiner("&", "?", "").setEmptyValue("");
        // The CRD allows no character in these that a query would have to escape.
        Stream.of("endpoint", "region", "project", "proxy")
                .filter(name -> store.has("/" + name))
                .forEach(name -> parameters.add(name + "=" + store.text("/" + name)));
        if (store.has("/addressing")) {
            parameters.add("addressing=" + (store.text("/addressing").equals("Path") ? "path" : "virtual-host"));
        }
        if (store.text("/machineCredentials").equals("Sent")) {
            parameters.add("machine-credentials=sent");
        }
        if (!isS3 && store.text("/credentials/from").equals("None")) {
            parameters.add("anonymous=true");
        }
        String prefix = URLEncoder.encode(store.text("/prefix"), StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
        return new CopyLocation(
                (isS3 ? "s3://" : "gs://") + store.text("/bucket") + "/" + prefix + ControlPlaneNames.COPY_PREFIX
                        + parameters,
                needs(store));
    }

    private static List<String> needs(Resource store) {
        var needs = new ArrayList<String>();
        if (store.has("/certificateAuthority")) {
            needs.add("the store's CA. Keep it too, and add the parameter ca=FILE to the file's location");
        }
        if (store.has("/customerKeySecret") || store.has("/encryption/customerKeySecret")) {
            needs.add(
                    "the store's customer key. Keep it too, and add the parameter customer-key-file=FILE to the file's location");
        }
        Stream.of(store.text("/endpoint"), store.text("/proxy"))
                .filter(address -> address.matches(".*\\.svc([.:/].*)?"))
                .forEach(address -> needs.add(
                        address + ", which is lost with the cluster. Put an outside address into the file's location"));
        return needs;
    }

    /** Compares bucket and path. Users may adapt the parameters. */
    boolean isDirectoryOf(String location) {
        return url.split("\\?", 2)[0].equals(location.split("\\?", 2)[0]);
    }
}
