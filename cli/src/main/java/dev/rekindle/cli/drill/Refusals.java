package dev.rekindle.cli.drill;

import java.io.IOException;
import java.util.List;

/** Tries to restore each damaged snapshot and records the results. */
final class Refusals {
    private Refusals() {}

    /** @throws ClaimFailedException if one was accepted or left data behind */
    static List<Fact> offerAll(List<Damage.Maker> kinds, Rehearsal rehearsal, List<Refusal> refusals)
            throws IOException, InterruptedException, ClaimFailedException {
        for (Damage.Maker maker : kinds) {
            refusals.add(rehearsal.offer(maker.make()));
        }
        long refused = refusals.stream()
                .filter(refusal -> refusal.verdict() == Verdict.PROVED)
                .count();
        if (refused < refusals.size()) {
            Refusal first = refusals.stream()
                    .filter(refusal -> refusal.verdict() != Verdict.PROVED)
                    .findFirst()
                    .orElseThrow();
            throw new ClaimFailedException(
                    first.damage() + " (checked against: " + first.knows() + "): " + first.message());
        }
        return List.of(new Fact("refused", refused + " of " + refusals.size()));
    }
}
