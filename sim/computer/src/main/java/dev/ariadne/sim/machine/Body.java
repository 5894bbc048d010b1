package dev.ariadne.sim.machine;

import dev.ariadne.sim.agent.bytecode.DeclaredAssertions.Member;
import dev.ariadne.sim.file.ProjectFolder;
import dev.ariadne.sim.hook.process.SecurityManagers;
import dev.ariadne.sim.loading.ProgramSource;
import dev.ariadne.sim.loading.ProgramSpace;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The code that the first thread of a process runs. */
interface Body {
    void run(ProgramSpace space) throws Throwable;

    /** Returns the main class and its arguments. */
    List<String> command();

    /** Returns the main class, or the class of the test's code. */
    default String entryClass() {
        return command().get(0);
    }

    /** Returns a class from the folder of the test, or else the main class. */
    default String testClass() {
        return entryClass();
    }

    /** Returns the value of {@code sun.java.command}. */
    default String launcherCommand() {
        return String.join(" ", command());
    }

    /** Returns the classes for a new process. */
    default ProgramSpace takeSpace(ProgramSource program) {
        return program.take(command().get(0));
    }

    default void giveBack(ProgramSpace space) {
        space.program().giveBack(space);
    }

    /** Returns true if the test is unable to wake the threads of the process. */
    default boolean isAlone() {
        return true;
    }

    /** Returns whether an uncaught exception fails the run. */
    default boolean failsRun(Throwable uncaught, boolean isOfMainThread) {
        return uncaught instanceof AssertionError;
    }

    /** Returns the real folder that is the working directory, or null if the process starts in the root of its own disk. */
    default @Nullable ProjectFolder project() {
        return null;
    }

    default String workingDirectory() {
        ProjectFolder project = project();
        return project == null
                ? SystemProperties.WORKING_DIRECTORY
                : project.root().toString();
    }

    default int processors() {
        return 2;
    }

    /** A {@code main} method, as {@code java} starts it. */
    record Main(String className, List<String> arguments) implements Body {
        @Override
        public void run(ProgramSpace space) throws Throwable {
            SecurityManagers.installFromProperty();
            // Unlike reflection, a method handle adds no frames to stack traces.
            MainMethod.find(className, space).invoke(arguments.toArray(String[]::new));
        }

        @Override
        public List<String> command() {
            return Stream.concat(Stream.of(className), arguments.stream()).toList();
        }

        @Override
        public String entryClass() {
            return className;
        }
    }

    /** A {@code main} method that has its own classes and settings. */
    record Installed(
            Main main, Installation installation, Map<String, String> properties, Map<String, String> environment)
            implements Body {
        @Override
        public void run(ProgramSpace space) throws Throwable {
            SecurityManagers.installFromProperty();
            // Calling main.run would add a frame to the program's stack traces.
            MainMethod.find(main.className(), space).invoke(main.arguments().toArray(String[]::new));
        }

        @Override
        public List<String> command() {
            return main.command();
        }

        @Override
        public String launcherCommand() {
            String target = Objects.toString(installation.jar(), main.className());
            return new Main(target, main.arguments()).launcherCommand();
        }
    }

    /** Code of Ariadne itself, such as the client that runs a test's query. */
    record Tool(Task task) implements Body {
        @Override
        public void run(ProgramSpace space) throws Exception {
            task.run();
        }

        @Override
        public List<String> command() {
            return List.of(task.getClass().getNestHost().getName());
        }

        @Override
        public boolean failsRun(Throwable uncaught, boolean isOfMainThread) {
            return true;
        }
    }

    /**
     * Code of the test, which runs with the test's classes.
     *
     * @param callers see {@link AssertionCatalog#callers}
     */
    record Code(Task task, ProgramSpace space, Object testCode, String testClass, List<Member> callers)
            implements Body {
        static Code of(Task task) {
            return of(task, task);
        }

        /** Runs a task with the classes of the test code that it wraps. */
        static Code of(Task task, Object testCode) {
            if (testCode.getClass().getClassLoader() instanceof ProgramSpace space) {
                return new Code(
                        task,
                        space,
                        testCode,
                        testCode.getClass().getNestHost().getName(),
                        AssertionCatalog.callers(space));
            }
            throw new IllegalStateException("only the code of a @SimTest can run on a machine, and "
                    + testCode.getClass().getName()
                    + " was loaded outside of one; add a server with a main class instead");
        }

        @Override
        public void run(ProgramSpace classes) throws Exception {
            SecurityManagers.installFromProperty();
            task.run();
        }

        @Override
        public List<String> command() {
            return List.of(task.getClass().getNestHost().getName());
        }

        @Override
        public String entryClass() {
            return testCode.getClass().getNestHost().getName();
        }

        @Override
        public ProgramSpace takeSpace(ProgramSource program) {
            return space;
        }

        @Override
        public void giveBack(ProgramSpace classes) {}

        @Override
        public boolean isAlone() {
            return false;
        }

        @Override
        public boolean failsRun(Throwable uncaught, boolean isOfMainThread) {
            return true;
        }
    }
}
