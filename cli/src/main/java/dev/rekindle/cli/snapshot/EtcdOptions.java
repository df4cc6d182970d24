package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.PathConverter;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.Login;
import dev.rekindle.etcd.TlsFiles;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** etcdctl's connection flags. Each defaults to the matching {@code ETCDCTL_} variable. */
public final class EtcdOptions {
    private static final String DEFAULT_ENDPOINT = "127.0.0.1:2379";

    @Option(
            names = "--endpoints",
            paramLabel = "URL,…",
            split = ",",
            hideParamSyntax = true,
            description = {
                "Client URLs of the etcd members: http, https, unix or unixs.",
                "Default: http://127.0.0.1:2379",
                "Connection flags default to etcdctl's environment variables: ETCDCTL_ENDPOINTS, ETCDCTL_CACERT and so on."
            })
    private @Nullable List<String> endpoints;

    @Option(names = "--cacert", paramLabel = "FILE", description = "CA bundle for verifying the members' certificates.")
    private @Nullable Path caFile;

    @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate; requires --key.")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "Private key of the client certificate.")
    private @Nullable Path key;

    @Option(
            names = "--insecure-skip-tls-verify",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "Do not verify the members' certificates. Any server that answers receives the password.")
    private @Nullable Boolean unverified;

    @Option(
            names = "--insecure-transport",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            hidden = true,
            description = "Whether an endpoint without http:// or https:// is reached without TLS.")
    private @Nullable Boolean plain;

    @Option(
            names = "--user",
            paramLabel = "USER[:PASSWORD]",
            description =
                    "An etcd user with the root role. A password given here is visible to all local users. If you omit it, it"
                            + " is read from --password-file or ETCDCTL_PASSWORD, or prompted for.")
    private @Nullable String user;

    @Option(
            names = "--password",
            paramLabel = "PASSWORD",
            hidden = true,
            description = "The password. It is visible to all local users, so prefer --password-file.")
    private @Nullable String password;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password from the first line of FILE; - means stdin.")
    private @Nullable String passwordFile;

    @Option(
            names = "--dial-timeout",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Connection timeout (default: 5s).")
    private @Nullable Duration dialTimeout;

    @Option(
            names = "--command-timeout",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Timeout for etcd requests other than the snapshot stream (default: 30s).")
    private @Nullable Duration callTimeout;

    public List<Endpoint> endpoints(Console console) throws CommandFailedException {
        var variables = new EtcdctlVariables(console.environment());
        Endpoint.Scheme assumed = usesTls(variables) ? Endpoint.Scheme.HTTPS : Endpoint.Scheme.HTTP;
        if (endpoints == null) {
            return variables
                    .flagOrVariable(null, "ENDPOINTS", text -> parse(List.of(text.split(",")), assumed))
                    .orElseGet(() -> parse(List.of(DEFAULT_ENDPOINT), assumed));
        }
        try {
            return parse(endpoints, assumed);
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage(
                            "--endpoints: " + e.getMessage(),
                            "pass URLs such as https://10.0.0.1:2379 or unix:///run/etcd.sock, separated by commas")
                    .asException();
        }
    }

    /** Returns the endpoints of the flag, or else a node's own. etcdctl's variables may be meant for another etcd. */
    public List<Endpoint> endpointsOr(List<Endpoint> own, Console console) throws CommandFailedException {
        return endpoints == null ? own : endpoints(console);
    }

    /** Returns the settings with a node's own certificates, unless flags name others. */
    public ConnectionOptions connectionOr(TlsFiles own, Console console) throws Exception {
        ConnectionOptions given = connection(console);
        return caFile == null && certificate == null ? given.withTls(own) : given;
    }

    /** Returns the TLS and login settings. May prompt for a password. */
    public ConnectionOptions connection(Console console) throws Exception {
        var variables = new EtcdctlVariables(console.environment());
        List<String> ignored = variables.ignored();
        if (!ignored.isEmpty()) {
            console.note("note: ignoring unsupported variables: " + String.join(", ", ignored));
        }
        ConnectionOptions defaults = ConnectionOptions.DEFAULTS;
        ConnectionOptions options = defaults.withTls(tls(variables))
                .withTimeouts(
                        variables
                                .flagOrVariable(dialTimeout, "DIAL_TIMEOUT", new TimeConverter()::convert)
                                .orElse(defaults.connectTimeout()),
                        variables
                                .flagOrVariable(callTimeout, "COMMAND_TIMEOUT", new TimeConverter()::convert)
                                .orElse(defaults.callTimeout()));
        return login(variables, console).map(options::withLogin).orElse(options);
    }

    private boolean usesTls(EtcdctlVariables variables) throws CommandFailedException {
        return caFile(variables).isPresent()
                || certificate(variables).isPresent()
                || isUnverified(variables)
                || !variables
                        .flagOrVariable(plain, "INSECURE_TRANSPORT", EtcdOptions::flag)
                        .orElse(true);
    }

    private TlsFiles tls(EtcdctlVariables variables) throws CommandFailedException {
        Optional<Path> chain = certificate(variables);
        Optional<Path> privateKey = variables.flagOrVariable(key, "KEY", EtcdOptions::path);
        if (chain.isPresent() != privateKey.isPresent()) {
            throw ErrorReport.usage("--cert and --key must be used together", "pass both or neither")
                    .asException();
        }
        var files = new TlsFiles(caFile(variables), chain, privateKey, Optional.empty());
        return isUnverified(variables) ? files.trustingAnyone() : files;
    }

    private Optional<Path> caFile(EtcdctlVariables variables) throws CommandFailedException {
        return variables.flagOrVariable(caFile, "CACERT", EtcdOptions::path);
    }

    private Optional<Path> certificate(EtcdctlVariables variables) throws CommandFailedException {
        return variables.flagOrVariable(certificate, "CERT", EtcdOptions::path);
    }

    private boolean isUnverified(EtcdctlVariables variables) throws CommandFailedException {
        return variables
                .flagOrVariable(unverified, "INSECURE_SKIP_TLS_VERIFY", EtcdOptions::flag)
                .orElse(false);
    }

    private Optional<Login> login(EtcdctlVariables variables, Console console) throws Exception {
        Optional<String> named = variables.user(user);
        if (named.isEmpty()) {
            return Optional.empty();
        }
        if (password != null) {
            return Optional.of(new Login(named.get(), password));
        }
        int colon = named.get().indexOf(':');
        String name = colon < 0 ? named.get() : named.get().substring(0, colon);
        if (name.isEmpty()) {
            throw ErrorReport.usage("--user has an empty user name", "for example, use --user root")
                    .asException();
        }
        if (colon >= 0) {
            return Optional.of(new Login(name, named.get().substring(colon + 1)));
        }
        var source = new PasswordSource(passwordFile, name);
        if (user != null) {
            return Optional.of(source.login(source.require(console)));
        }
        // The variable may be set for other programs, and this etcd may not require a login.
        Optional<Login> login = source.read(console).map(source::login);
        if (login.isEmpty()) {
            console.note("note: ignoring ETCDCTL_USER because there is no password for " + name);
        }
        return login;
    }

    private static List<Endpoint> parse(List<String> texts, Endpoint.Scheme assumed) {
        List<Endpoint> parsed = new ArrayList<>();
        for (String text : texts) {
            // A list may end with a comma, or have two in a row.
            if (!text.isBlank()) {
                parsed.add(Endpoint.parseAsEtcdctl(text, assumed));
            }
        }
        if (parsed.isEmpty()) {
            throw new IllegalArgumentException("no endpoint specified; use http://host:port");
        }
        return parsed;
    }

    private static Path path(String text) {
        return new PathConverter().convert(text);
    }

    /** Parses a boolean as Go does. */
    private static boolean flag(String text) {
        return switch (text) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default -> throw new IllegalArgumentException("'" + text + "' is neither true nor false");
        };
    }
}
