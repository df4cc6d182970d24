package dev.rekindle.api.schema;

import java.util.Map;

/**
 * Regular expressions for string fields. The CRDs contain them as CEL rules with readable messages, because the API
 * server reports a failed {@code pattern} only by quoting it.
 */
public final class Formats {
    /** RFC 1123 label. */
    public static final String DNS_LABEL = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$";

    /** RFC 1123 subdomain. */
    public static final String DNS_NAME = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$";

    /** An etcd URL: only scheme, host and port. */
    public static final String ETCD_URL = "^https?://([A-Za-z0-9._-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$";

    /** A store URL: only scheme, host and port. */
    public static final String ENDPOINT = "^https?://([A-Za-z0-9._-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?/?$";

    /** A proxy URL without credentials. */
    public static final String PROXY = "^http://([A-Za-z0-9.-]+|[[][0-9A-Fa-f:.]+[]]):[0-9]{1,5}$";

    /** Non-empty path segments without control characters and backslashes. A separate rule rejects {@code ..}. */
    public static final String OBJECT_KEY = "^[^/\\x00-\\x1f\\x7f-\\x{9f}\\\\]+(/[^/\\x00-\\x1f\\x7f-\\x{9f}\\\\]+)*$";

    /** An object key that ends in a slash. */
    public static final String OBJECT_PREFIX = "^([^/\\x00-\\x1f\\x7f-\\x{9f}\\\\]+/)+$";

    /** The most permissive bucket name of any S3 store. An access point ARN contains ':' and '/'. */
    public static final String S3_BUCKET = "^[A-Za-z0-9][A-Za-z0-9._:/-]{1,253}$";

    /** A Google Cloud Storage bucket name. */
    public static final String GCS_BUCKET = "^[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]$";

    /** A region, such as {@code eu-west-1}. */
    public static final String REGION = "^[A-Za-z0-9-]{1,63}$";

    /** An upper-case word. */
    public static final String STORAGE_CLASS = "^[A-Z0-9_]+$";

    /** An IAM role in any AWS partition. */
    public static final String ROLE_ARN = "^arn:aws[a-z-]*:iam::[0-9]{12}:role/[A-Za-z0-9+=,.@_/-]+$";

    /** A Cloud KMS key. */
    public static final String GOOGLE_KEY = "^projects/[^/]+/locations/[^/]+/keyRings/[^/]+/cryptoKeys/[^/]+$";

    /** A Google Cloud project ID. */
    public static final String GOOGLE_PROJECT = "^[a-z][a-z0-9:.-]{4,61}[a-z0-9]$";

    /** A label or taint key, with an optional prefix. */
    public static final String LABEL_KEY =
            "^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$";

    /** A label or taint value. */
    public static final String LABEL_VALUE = "^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$";

    /** A key in a Secret or ConfigMap. */
    public static final String DATA_KEY = "^[-._a-zA-Z0-9]+$";

    /** Certificates in PEM. */
    public static final String CERTIFICATES = "^-----BEGIN CERTIFICATE-----\\n[\\s\\S]+-----END CERTIFICATE-----\\s*$";

    /** A public key in PEM. */
    public static final String PUBLIC_KEY = "^-----BEGIN PUBLIC KEY-----\\n[\\s\\S]+-----END PUBLIC KEY-----\\s*$";

    /** A public key of a recipient: a keyset in Tink's JSON. */
    public static final String RECIPIENT_KEY = "^\\s*[{][\\s\\S]+[}]\\s*$";

    /** A SHA-256, 64 hex digits. */
    public static final String SHA_256 = "^[0-9a-f]{64}$";

    /** A Kubernetes API group and version. */
    public static final String API_VERSION = "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9]+((alpha|beta)[0-9]+)?$";

    /** A Kubernetes kind. */
    public static final String KIND = "^[A-Z][A-Za-z0-9]*$";

    /** An ASCII host name. */
    public static final String SERVER_NAME = "^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?$";

    /** The unique token of a restore. */
    public static final String TOKEN = "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$";

    /** The value of etcd's {@code --initial-cluster}. */
    public static final String INITIAL_CLUSTER = "^[^=,\\s]+=https?://[^=,\\s]+(,[^=,\\s]+=https?://[^=,\\s]+)*$";

    /** A cron expression: five fields, a macro or an interval, with an optional time zone prefix. */
    public static final String CRON = "^((CRON_)?TZ=[A-Za-z0-9_+/:-]+ +)?"
            + "(@(yearly|annually|monthly|weekly|daily|midnight|hourly)|@every +([0-9]+([.][0-9]+)?(ms|s|m|h|d|w))+"
            + "|[0-9A-Za-z*/,?-]+( [0-9A-Za-z*/,?-]+){4})$";

    /** Five cron fields, in which {@code H} is a minute or hour that differs for each etcd. */
    public static final String SPREAD_CRON = "^(H|[0-9*/,-]+) (H|[0-9*/,-]+)( ([0-9*/,-]|[A-Za-z]{3})+){3}$";

    /** An IANA time zone name. */
    public static final String TIME_ZONE = "^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$";

    /** An amount of CPU, in cores or millicores. */
    public static final String CPU = "^([1-9][0-9]{0,3}|[1-9][0-9]{0,6}m)$";

    /** A size for {@link SizeText}, from 1 byte to an exabyte. */
    public static final String SIZE =
            "^([1-9][0-9]{0,14}(k|Ki)?|[1-9][0-9]{0,11}(M|Mi)|[1-9][0-9]{0,8}(G|Gi)|[1-9][0-9]{0,5}(T|Ti))$";

    /** An absolute path. It has no dollar sign: the kubelet would expand {@code $(NAME)} to a variable that may hold a secret. */
    public static final String DIRECTORY = "^/[^$]+$";

    /** The URL of an etcd peer, likewise without a dollar sign. */
    public static final String PEER_URL = "^https?://[^$,= /]+$";

    /** An option of {@code restore-localize} that the controller may add, likewise without a dollar sign. */
    public static final String LOCALIZE_OPTION =
            "^--(etcd-data-dir|etcd-wal-dir|members|state-files|archive-place|volumes)=[^$]+$";

    /** A description of each format, which completes a message that starts with "must be". */
    public static final Map<String, String> MEANINGS = Map.ofEntries(
            Map.entry(
                    DNS_LABEL,
                    "a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"),
            Map.entry(DNS_NAME, "a DNS name: labels of lower-case letters, digits and '-', joined by '.'"),
            Map.entry(ETCD_URL, "http:// or https://, a host and a port, and nothing else: no user, path or query"),
            Map.entry(
                    ENDPOINT,
                    "http:// or https:// and a host, with an optional port, and nothing else: no user, path or query"),
            Map.entry(DIRECTORY, "an absolute path without '$'"),
            Map.entry(PEER_URL, "http:// or https://, a host without '$' and a port, such as http://{pod}.etcd:2380"),
            Map.entry(LOCALIZE_OPTION, "an option of restore-localize without '$'"),
            Map.entry(PROXY, "http://host:port without a user"),
            Map.entry(
                    OBJECT_KEY,
                    "relative, without empty segments, backslashes and control characters, such as team-a/prod/daily.db"),
            Map.entry(
                    OBJECT_PREFIX,
                    "relative, ending in '/', without empty segments, backslashes and control characters, such as etcd/"),
            Map.entry(S3_BUCKET, "a bucket's name: letters, digits, '.' and '-', or the ARN of an access point"),
            Map.entry(GCS_BUCKET, "a bucket's name: lower-case letters, digits, '-', '_' and '.'"),
            Map.entry(REGION, "a region: letters, digits and '-', such as eu-west-1"),
            Map.entry(STORAGE_CLASS, "a storage class: an upper-case word, such as STANDARD_IA"),
            Map.entry(ROLE_ARN, "the ARN of a role, such as arn:aws:iam::123456789012:role/etcd-backup"),
            Map.entry(GOOGLE_KEY, "a key of Cloud KMS: projects/P/locations/L/keyRings/R/cryptoKeys/K"),
            Map.entry(GOOGLE_PROJECT, "the id of a project: lower-case letters, digits and '-'"),
            Map.entry(DATA_KEY, "a key of a Secret or ConfigMap: letters, digits, '-', '_' and '.'"),
            Map.entry(CERTIFICATES, "certificates in PEM: -----BEGIN CERTIFICATE-----"),
            Map.entry(PUBLIC_KEY, "a public key in PEM: -----BEGIN PUBLIC KEY-----"),
            Map.entry(RECIPIENT_KEY, "a public key from rekindle key generate, in JSON"),
            Map.entry(LABEL_KEY, "the key of a label, such as node-role.kubernetes.io/control-plane"),
            Map.entry(LABEL_VALUE, "the value of a label: letters, digits, '-', '_' and '.'"),
            Map.entry(SHA_256, "a SHA-256: 64 lower-case hex digits"),
            Map.entry(API_VERSION, "an API version, such as apps/v1"),
            Map.entry(KIND, "a kind, such as StatefulSet"),
            Map.entry(SERVER_NAME, "a host name"),
            Map.entry(
                    CRON,
                    "five fields joined by one space (minute, hour, day of the month, month, day of the week), such as 0 3 * * *, or @hourly, @daily, @weekly, @monthly or @yearly, or @every 20m"),
            Map.entry(
                    SPREAD_CRON,
                    "five fields joined by one space (minute, hour, day of the month, month, day of the week), of which the first two may be H, such as H * * * * or H 3 * * *"),
            Map.entry(TIME_ZONE, "the name of a time zone, such as UTC or Europe/Berlin"),
            Map.entry(CPU, "an amount of CPU: cores, or millicores such as 250m"),
            Map.entry(SIZE, "a size in whole bytes, such as 500M or 100Gi"),
            Map.entry(TOKEN, "up to 63 lower-case letters, digits and '-'"),
            Map.entry(INITIAL_CLUSTER, "name=URL, joined by ',', as in etcd's --initial-cluster"));

    private Formats() {}
}
