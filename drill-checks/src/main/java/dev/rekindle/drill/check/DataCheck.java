package dev.rekindle.drill.check;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.google.protobuf.ByteString;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdKv;
import dev.rekindle.etcd.KvEntry;
import dev.rekindle.etcd.RangeQuery;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A user's condition on restored data. No text contains a value. */
@JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION)
@JsonSubTypes({@JsonSubTypes.Type(DataCheck.Key.class), @JsonSubTypes.Type(DataCheck.Prefix.class)})
public sealed interface DataCheck {
    /** Returns what the check shows if it passes. */
    String claim();

    /** Checks the data at a revision, or with 0 at the latest. */
    Finding verify(EtcdKv kv, long revision) throws EtcdException;

    /** What a check has found. */
    record Finding(boolean passed, String message) {}

    /** A key exists, and a regular expression, if there is one, is found in its value. */
    record Key(String key, Optional<String> matches) implements DataCheck {
        @Override
        public String claim() {
            return "the key " + key + (matches.isPresent() ? " matches" : " exists");
        }

        @Override
        public Finding verify(EtcdKv kv, long revision) throws EtcdException {
            List<KvEntry> found = kv.range(
                            RangeQuery.key(ByteString.copyFromUtf8(key)).at(revision))
                    .entries();
            if (found.isEmpty()) {
                return new Finding(false, "the key " + key + " does not exist");
            }
            try {
                return Pattern.compile(matches.orElse(""))
                                .matcher(found.getFirst().value().toStringUtf8())
                                .find()
                        ? new Finding(
                                true, "written at revision " + found.getFirst().modRevision())
                        : new Finding(false, "the value of " + key + " does not match");
            } catch (PatternSyntaxException e) {
                return new Finding(false, "the expression for " + key + " is invalid: " + e.getDescription());
            } catch (StackOverflowError _) {
                return new Finding(false, "the expression for " + key + " is too complex for its value");
            }
        }
    }

    /** A prefix has enough keys. */
    record Prefix(String prefix, long minKeys) implements DataCheck {
        @Override
        public String claim() {
            return "the prefix " + prefix + " has at least " + keys(minKeys);
        }

        @Override
        public Finding verify(EtcdKv kv, long revision) throws EtcdException {
            long count = kv.range(RangeQuery.prefix(ByteString.copyFromUtf8(prefix))
                            .at(revision)
                            .countOnly())
                    .count();
            return count >= minKeys
                    ? new Finding(true, keys(count))
                    : new Finding(
                            false, "the prefix " + prefix + " has " + keys(count) + ", expected at least " + minKeys);
        }

        private static String keys(long count) {
            return count + (count == 1 ? " key" : " keys");
        }
    }
}
