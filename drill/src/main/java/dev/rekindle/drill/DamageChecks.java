package dev.rekindle.drill;

import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.drill.check.DamageResult;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.Fact;
import java.io.IOException;
import java.util.List;

/** Tries to restore each damaged snapshot and records the results. */
final class DamageChecks {
    private DamageChecks() {}

    /** @throws CheckFailedException if one was accepted or left data behind */
    static List<Fact> runAll(List<DamagedSnapshot.Factory> kinds, RestoreRunner runner, List<DamageResult> refusals)
            throws IOException, InterruptedException, CheckFailedException {
        for (DamagedSnapshot.Factory factory : kinds) {
            refusals.add(runner.restoreDamaged(factory.create()));
        }
        long refused = refusals.stream()
                .filter(refusal -> refusal.verdict() == DrillVerdict.PROVED)
                .count();
        if (refused < refusals.size()) {
            DamageResult first = refusals.stream()
                    .filter(refusal -> refusal.verdict() != DrillVerdict.PROVED)
                    .findFirst()
                    .orElseThrow();
            throw new CheckFailedException(
                    first.damage() + " (checked against: " + first.checkedAgainst() + "): " + first.message());
        }
        return List.of(new Fact("refused", refused + " of " + refusals.size()));
    }
}
