package comparison;

import java.util.List;

/** One combination of JUnit's features and Ariadne's. It has one constant of each enum below. */
record Fixture(String name, List<Enum<?>> choices) {
    static final List<Class<? extends Enum<?>>> DIMENSIONS = List.of(
            Annotation.class,
            SimAll.class,
            Nesting.class,
            Declaration.class,
            Template.class,
            ClassTemplate.class,
            Lifecycle.class,
            Extension.class,
            Selection.class,
            Sibling.class,
            Outcome.class,
            Callback.class,
            CallbackOutcome.class);

    enum Annotation {
        SIM_TEST,
        SIM_TEST_WITH_CLIENT,
        ON_MACHINE_METHOD,
        ON_MACHINE_CLASS,
        NONE
    }

    enum SimAll {
        OFF,
        FAST,
        TRUE
    }

    enum Nesting {
        TOP_LEVEL,
        NESTED,
        INHERITED_NESTED
    }

    /** The type that declares the test method. */
    enum Declaration {
        OWN_CLASS,
        SUPERCLASS,
        INTERFACE
    }

    enum Template {
        SINGLE,
        PARAMETERIZED,
        REPEATED,
        FACTORY,
        RETRIED,
        RETRIED_SILENTLY
    }

    enum ClassTemplate {
        ORDINARY_CLASS,
        PARAMETERIZED_OUTERMOST,
        PARAMETERIZED_INNERMOST
    }

    enum Lifecycle {
        PER_METHOD,
        PER_CLASS
    }

    enum Extension {
        NO_EXTENSION,
        EXTENDED
    }

    enum Selection {
        BY_CLASS,
        BY_SUITE
    }

    /** A second test method without an annotation, and the method that a tag excludes. */
    enum Sibling {
        ALONE,
        WITH_SIBLING,
        SIBLING_EXCLUDED,
        TEST_EXCLUDED
    }

    enum Outcome {
        PASSES,
        FAILS,
        /** Only the first invocation, attempt or dynamic test fails. */
        FAILS_FIRST,
        ABORTS,
        DISABLED
    }

    /** The callback that throws. */
    enum Callback {
        NO_CALLBACK,
        CONSTRUCTOR,
        BEFORE_ALL,
        BEFORE_EACH,
        AFTER_EACH,
        AFTER_ALL
    }

    enum CallbackOutcome {
        CALLBACK_FAILS,
        CALLBACK_ABORTS
    }

    <E extends Enum<E>> E get(Class<E> dimension) {
        return dimension.cast(choices.get(DIMENSIONS.indexOf(dimension)));
    }

    boolean has(Enum<?>... alternatives) {
        return List.of(alternatives).stream().anyMatch(choices::contains);
    }

    boolean isSimTest() {
        return has(Annotation.SIM_TEST, Annotation.SIM_TEST_WITH_CLIENT);
    }

    boolean isRetried() {
        return has(Template.RETRIED, Template.RETRIED_SILENTLY);
    }

    /** Returns whether the fixture uses Ariadne, and only features that the manual and this version of JUnit offer. */
    boolean isSupported() {
        // Jupiter calls these callbacks even for a disabled test. A disabled annotated test has no run in which they
        // could throw.
        boolean needsRunOfDisabledTest = has(Outcome.DISABLED)
                && !has(Annotation.NONE)
                && has(Callback.CONSTRUCTOR, Callback.BEFORE_ALL, Callback.AFTER_ALL);
        return !(has(Annotation.NONE) && has(SimAll.OFF))
                && !needsRunOfDisabledTest
                && !(isSimTest() && has(Template.FACTORY))
                && (has(ClassTemplate.ORDINARY_CLASS) || FixtureSource.HAS_CLASS_TEMPLATES);
    }

    @Override
    public String toString() {
        return name + " " + choices;
    }
}
