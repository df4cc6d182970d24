package dev.rekindle.controller.restore.run;

import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.controller.restore.target.OwnerLayout;
import dev.rekindle.controller.restore.target.PodManagement;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The progress of the members in a rollback at one moment, including which pods their owner will not create.
 *
 * @param all one entry for each member of the restore
 */
record ReturningMembers(Run context, List<MemberNews> all) {

    static ReturningMembers of(Run context) {
        return new ReturningMembers(context, context.wayBackNews());
    }

    /** Builds the status entries. A remaining pod of the failed restore can still report an archive. */
    List<RestoredMember> reports() {
        return all.stream().map(this::report).toList();
    }

    private RestoredMember report(MemberNews news) {
        String pod = news.role().pod();
        MemberNews latest =
                news.pod().isPresent() ? news : MemberNews.of(news.role(), context.pod(pod), context.token());
        var member = RestoredMemberBuilder.builder(context.report(latest));
        if (news.isDone()) {
            member.state(MemberState.ROLLED_BACK.toString()).memberId(null).archive(null);
        }
        if (!comesByItself(news)) {
            member.message("its old data is " + ReturnInstructions.place(context, pod));
        }
        return member.build();
    }

    /** Returns the pods whose old data is back in place. */
    List<Pod> back() {
        return all.stream()
                .filter(MemberNews::isDone)
                .flatMap(news -> news.pod().stream())
                .toList();
    }

    boolean areEnough() {
        return back().size() >= OldCluster.quorum(context.size());
    }

    /** Returns the members that are not rolled back yet but need no help. */
    List<MemberNews> underWay() {
        return all.stream()
                .filter(this::comesByItself)
                .filter(news -> !news.isDone() && news.refusal().isEmpty())
                .toList();
    }

    /** Returns the missing pods that their owner will not create in the current state. */
    List<String> missing() {
        return all.stream()
                .filter(news -> !comesByItself(news))
                .map(news -> news.role().pod())
                .toList();
    }

    private boolean comesByItself(MemberNews news) {
        return news.pod().isPresent()
                || (context.target().layout() == OwnerLayout.OPERATOR_BARE_PODS
                        ? operatorMakes(news)
                        : context.target().management() == PodManagement.PARALLEL
                                || all.stream()
                                        .takeWhile(before -> !before.equals(news))
                                        .noneMatch(before -> before.refusal().isPresent()));
    }

    /**
     * The operator creates the first pod if there is none, and the others only with a quorum. Of those, only members
     * with an archive need a rollback.
     */
    private boolean operatorMakes(MemberNews news) {
        return all.stream().noneMatch(other -> other.pod().isPresent())
                ? news.equals(all.getFirst())
                : areEnough() && isArchived(news);
    }

    private boolean isArchived(MemberNews news) {
        return context.member(news.role().pod()).map(RestoredMember::archive).isPresent();
    }

    /** Describes the members whose rollback failed permanently. */
    String refusals() {
        return all.stream()
                .flatMap(news ->
                        news.refusal().stream().map(end -> "; " + news.role().pod() + " refused: " + end.message()))
                .collect(Collectors.joining());
    }

    /**
     * Describes the members still pending at the rollback's deadline. An existing pod continues on its own; without a
     * pod the data stays as it is.
     */
    String late() {
        return underWay().stream()
                .map(news -> "; " + Watching.words(List.of(news))
                        + (news.pod().isPresent()
                                ? ""
                                : ", and its old data is "
                                        + ReturnInstructions.place(
                                                context, news.role().pod())))
                .collect(Collectors.joining());
    }

    /** Explains how the user can reach a quorum. Empty if nothing helps or nothing is needed. */
    String instructions() {
        if (underWay().stream().anyMatch(news -> news.pod().isEmpty() && isArchived(news))) {
            return "; " + ReturnInstructions.moveBack(context.target().layout());
        }
        List<String> missing = missing();
        List<String> there = all.stream()
                .filter(news -> news.pod().isPresent())
                .map(news -> news.role().pod())
                .toList();
        if (missing.isEmpty()
                || there.isEmpty()
                || back().size() + missing.size() < OldCluster.quorum(context.size())) {
            return "";
        }
        return (context.target().layout() == OwnerLayout.OPERATOR_BARE_PODS
                        ? "; its operator creates no other pod without a quorum"
                        : "; its owner creates a pod only when all earlier pods are ready")
                + ". Last reported location of the other members' old data: "
                + ReturnInstructions.places(context, missing)
                + ". To bring it back, run: " + ReturnInstructions.command(context, there.getFirst(), missing);
    }
}
