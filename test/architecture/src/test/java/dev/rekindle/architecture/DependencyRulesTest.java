package dev.rekindle.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClass.Predicates;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.log.LogCopy;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorableRun;
import dev.rekindle.repository.select.Candidate;
import dev.rekindle.repository.select.Inventory;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManagerFactory;

/** Enforces the dependencies between modules: small, auditable ones do not depend on those that use the network. */
@AnalyzeClasses(packages = "dev.rekindle", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyRulesTest {
    private static final String BBOLT = "dev.rekindle.bbolt..";
    private static final String SNAPSHOT = "dev.rekindle.snapshot..";
    private static final String COMMON = "dev.rekindle.common..";
    private static final String TIMETABLE = "dev.rekindle.timetable..";
    private static final String LOCALIZE = "dev.rekindle.localize..";
    private static final String OBJECTSTORE = "dev.rekindle.objectstore..";
    private static final String API = "dev.rekindle.api..";
    private static final String CONTROLLER = "dev.rekindle.controller..";
    private static final String KUBECTL = "dev.rekindle.kubectl..";
    private static final String PLUGIN_RECOVER = "dev.rekindle.kubectl.recover..";
    private static final String CONSOLE = "dev.rekindle.console..";
    private static final String TESTING = "dev.rekindle.testing..";
    /** The annotations of jspecify are read by compilers only; no class of it is needed at run time. */
    private static final String[] JDK = {"java..", "javax..", "jdk..", "org.jspecify.annotations.."};

    /**
     * Each module's package, and those that it may use. The controller lacks localize and all that builds on it, because only the init
     * container changes a data directory. The code that checks the product is independent of it.
     */
    private static final String MAY_USE = """
            testing
            api
            common
            bbolt
            snapshot    bbolt
            timetable   common
            objectstore common
            localize    common bbolt snapshot
            etcd        common objectstore
            repository  common bbolt snapshot objectstore
            drill.check common bbolt snapshot objectstore etcd repository
            backup      common bbolt snapshot objectstore etcd repository drill.check
            controller  common bbolt snapshot objectstore etcd repository drill.check backup api timetable
            source      common bbolt snapshot objectstore etcd repository localize
            salvage     common bbolt snapshot objectstore repository localize source
            node        common bbolt snapshot objectstore etcd repository localize source salvage backup
            drill       common bbolt snapshot objectstore etcd repository drill.check localize source backup node
            recovery    common bbolt snapshot objectstore etcd repository localize source node
            cli         common bbolt snapshot objectstore etcd repository drill.check localize source salvage backup node drill recovery timetable
            kubectl     common api snapshot source node recovery
            console     common api kubectl timetable
            """;

    @ArchTest
    static void modulesUseOnlyWhatTheyMay(JavaClasses all) {
        var rows = MAY_USE.lines().map(line -> List.of(line.split(" +", -1))).toList();

        assertThat(all.stream().map(DependencyRulesTest::moduleOf).distinct())
                .hasSameElementsAs(rows.stream().map(List::getFirst).toList());
        assertAll(rows.stream()
                .map(row -> () -> noClasses()
                        .that(DescribedPredicate.describe(
                                "are in " + row.getFirst(),
                                (JavaClass type) -> moduleOf(type).equals(row.getFirst())))
                        .should()
                        .dependOnClassesThat(Predicates.resideInAPackage("dev.rekindle..")
                                .and(DescribedPredicate.describe(
                                        "are outside of " + row, (JavaClass type) -> !row.contains(moduleOf(type)))))
                        .check(all)));
    }

    /** ArchUnit notices only a rule that matches nothing at all, and not one renamed package among several. */
    @ArchTest
    static void everyNameInTheseRulesExists(JavaClasses all) throws IOException {
        String rules = Files.readString(Path.of("src/test/java/dev/rekindle/architecture/DependencyRulesTest.java"));

        assertThat(Pattern.compile("\"((?:dev\\.rekindle|\\.\\.)[a-z.]+|(?<=SimpleName\\(\")\\w+)\"")
                        .matcher(rules)
                        .results()
                        .map(match -> match.group(1)))
                .isNotEmpty()
                .allMatch(name ->
                        all.stream().anyMatch(Predicates.resideInAPackage(name).or(Predicates.simpleName(name))));
    }

    @ArchTest
    static final ArchRule BBOLT_USES_ONLY_THE_JDK =
            classes().that().resideInAPackage(BBOLT).should().onlyDependOnClassesThat(in(BBOLT));

    @ArchTest
    static final ArchRule SNAPSHOT_USES_ONLY_BBOLT =
            classes().that().resideInAPackage(SNAPSHOT).should().onlyDependOnClassesThat(in(BBOLT, SNAPSHOT));

    @ArchTest
    static final ArchRule COMMON_USES_ONLY_THE_JDK =
            classes().that().resideInAPackage(COMMON).should().onlyDependOnClassesThat(in(COMMON));

    @ArchTest
    static final ArchRule TIMETABLE_USES_ONLY_COMMON_AND_CRON_UTILS = classes()
            .that()
            .resideInAPackage(TIMETABLE)
            .should()
            .onlyDependOnClassesThat(in(COMMON, TIMETABLE, "com.cronutils.."));

    @ArchTest
    static final ArchRule LOCALIZE_USES_ONLY_COMMON_AND_THE_READER = classes()
            .that()
            .resideInAPackage(LOCALIZE)
            .should()
            .onlyDependOnClassesThat(in(BBOLT, SNAPSHOT, COMMON, LOCALIZE));

    @ArchTest
    static final ArchRule OBJECTSTORE_DOES_NOT_USE_ETCD = noClasses()
            .that()
            .resideInAPackage(OBJECTSTORE)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.etcd..");

    /** Both programs share the flags that name a source. */
    @ArchTest
    static final ArchRule ONLY_PROGRAMS_DECLARE_FLAGS = noClasses()
            .that()
            .resideOutsideOfPackages("dev.rekindle.cli..", KUBECTL, "dev.rekindle.source.flags")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("picocli..");

    /** Both a store's listing and EtcdBackups feed them. */
    @ArchTest
    static final ArchRule SELECTION_AND_HISTORY_DO_NO_IO = noClasses()
            .that()
            .resideInAPackage("dev.rekindle.repository.history")
            .or()
            .belongToAnyOf(Selection.class, Inventory.class, Candidate.class)
            .should()
            .dependOnClassesThat(Predicates.resideInAnyPackage("java.io..", "java.nio.file..", "java.net..")
                    .or(Predicates.belongToAnyOf(ObjectStore.class, Repository.class, Clock.class)))
            .orShould()
            .accessTargetWhere(DescribedPredicate.describe(
                    "it reads the clock or can fail with I/O",
                    access -> access.getName().matches("now|currentTimeMillis")
                            || (access.getTarget() instanceof CodeUnitAccessTarget called
                                    && called.getThrowsClause()
                                            .containsType(Predicates.assignableTo(IOException.class)
                                                    .and(not(Predicates.type(RefusalException.class)))))));

    /** The command accept restores nothing, and needs the very backup that the selector doubts. */
    @ArchTest
    static void onlyTheRepositorySelectsAndMirrors(JavaClasses all) {
        Map.of(
                        Catalogue.class, List.of("requireChecked", "newestVerified"),
                        RestorableRun.class, List.of("find", "plan"),
                        ReplayPlan.class, List.of("<init>"),
                        LogCopy.class, List.of("<init>"))
                .forEach((type, names) -> assertThat(names)
                        .allSatisfy(name -> assertThat(all.get(type).getAccessesToSelf())
                                .filteredOn(access -> access.getName().equals(name))
                                .as("callers of %s.%s", type.getSimpleName(), name)
                                .isNotEmpty()
                                .allMatch(access ->
                                        moduleOf(access.getOriginOwner()).equals("repository")
                                                || access.getOriginOwner()
                                                        .getSimpleName()
                                                        .equals("AcceptCommand"))));
    }

    @ArchTest
    static final ArchRule API_USES_ONLY_FABRIC8_AND_JACKSON = classes()
            .that()
            .resideInAPackage(API)
            .should()
            .onlyDependOnClassesThat(in(
                    API,
                    "com.fasterxml.jackson..",
                    "io.fabric8.crd.generator.annotation..",
                    "io.fabric8.generator.annotation..",
                    "io.fabric8.kubernetes.model.annotation..",
                    "io.fabric8.kubernetes.api.model",
                    "io.fabric8.kubernetes.client"));

    /** Only the command recover reads snapshots, and only it has their libraries on its class path. */
    @ArchTest
    static final ArchRule PLUGIN_USES_ONLY_API_AND_COMMON = classes()
            .that()
            .resideInAPackage(KUBECTL)
            .and()
            .resideOutsideOfPackage(PLUGIN_RECOVER)
            .should()
            .onlyDependOnClassesThat(in(
                    KUBECTL,
                    API,
                    COMMON,
                    "com.fasterxml.jackson..",
                    "com.sun.net.httpserver..",
                    "io.fabric8..",
                    "org.apache.commons.compress..",
                    "picocli.."));

    @ArchTest
    static final ArchRule ONLY_THE_LIST_OF_COMMANDS_USES_RECOVER = noClasses()
            .that()
            .resideOutsideOfPackage(PLUGIN_RECOVER)
            .and()
            .doNotHaveSimpleName("RootCommand")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(PLUGIN_RECOVER);

    @ArchTest
    static final ArchRule THE_PLUGIN_LEAVES_PRIVATE_FILES_TO_LOCAL_FILES = noClasses()
            .that()
            .resideInAnyPackage(
                    KUBECTL,
                    CONSOLE,
                    "dev.rekindle.recovery..",
                    "dev.rekindle.source..",
                    "dev.rekindle.repository.replay..",
                    "dev.rekindle.common.keys..")
            .and()
            .doNotHaveSimpleName("PluginAotTraining")
            .should()
            .callMethodWhere(DescribedPredicate.describe(
                    "sets or implies a mode, which Windows lacks",
                    call -> call.getTarget().getFullName().matches("java\\.nio\\.file\\..*(Posix|createTemp).*")));

    /** Other front ends can reuse the connection and the views. */
    @ArchTest
    static final ArchRule PLUGIN_VIEWS_DO_NOT_USE_THE_COMMAND_LINE = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.rekindle.kubectl.cluster..",
                    "dev.rekindle.kubectl.view..",
                    "dev.rekindle.kubectl.operation",
                    "dev.rekindle.kubectl.failure..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("picocli..", "dev.rekindle.kubectl.terminal..");

    @ArchTest
    static final ArchRule ONLY_API_CONTROLLER_AND_FRONT_ENDS_USE_KUBERNETES = noClasses()
            .that()
            .resideOutsideOfPackages("dev.rekindle.testing.kubernetes..", API, CONTROLLER, KUBECTL, CONSOLE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.fabric8..", "dev.rekindle.testing.kubernetes..");

    @ArchTest
    static final ArchRule ONLY_COMMON_BUILDS_TRUST_STORES = noClasses()
            .that()
            .resideOutsideOfPackages(COMMON, TESTING, "dev.rekindle.kubectl.training")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(TrustManagerFactory.class)
            .andShould()
            .dependOnClassesThat()
            .areAssignableTo(KeyStore.class);

    @ArchTest
    static final ArchRule CONTROLLER_DOES_NOT_VERIFY_BACKUPS_BY_ITSELF = noClasses()
            .that()
            .resideInAPackage("dev.rekindle.controller.discovery..")
            .should()
            .dependOnClassesThat()
            .haveSimpleName("SnapshotScanner");

    @ArchTest
    static final ArchRule NO_PACKAGE_CYCLES =
            slices().matching("dev.rekindle.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule NO_VAGUE_TYPE_NAMES = noClasses()
            .should()
            .haveNameMatching(".*(Utils?|Helpers?|Manager|Impl)")
            .orShould()
            .haveSimpleNameStartingWith("Abstract");

    private static String moduleOf(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith("dev.rekindle.drill.check") ? "drill.check" : name.split("\\.", -1)[2];
    }

    private static DescribedPredicate<JavaClass> in(String... packages) {
        return Predicates.resideInAnyPackage(packages)
                .or(Predicates.resideInAnyPackage(JDK))
                .as("in %s or the JDK", String.join(", ", packages));
    }
}
