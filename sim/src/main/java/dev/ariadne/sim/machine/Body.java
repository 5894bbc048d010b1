package dev.ariadne.sim.machine;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.List;

/** What the first thread of a process does. */
interface Body {
    void run(ProgramSpace space) throws Throwable;

    /** Returns the main class and its arguments, as in the property {@code sun.java.command}. */
    String command();

    /** The classes that it runs with. */
    ProgramSpace takeSpace(ProgramSource program);

    void giveBack(ProgramSpace space);

    /** Whether only threads of the process can wake others, and not the test. */
    boolean isAlone();

    /** Whether the run fails with whatever one of its threads does not catch. */
    boolean mustSucceed();

    /** A {@code main} method, as {@code java} starts it. */
    record Main(String className, List<String> arguments) implements Body {
        @Override
        public void run(ProgramSpace space) throws Throwable {
            Method main = space.loadClass(className).getMethod("main", String[].class);
            main.setAccessible(true);
            // A method handle leaves nothing on the stack, which reflection does in one way or another.
            MethodHandles.lookup().unreflect(main).invoke(arguments.toArray(String[]::new));
        }

        @Override
        public String command() {
            return arguments.isEmpty() ? className : className + " " + String.join(" ", arguments);
        }

        @Override
        public ProgramSpace takeSpace(ProgramSource program) {
            return program.take();
        }

        @Override
        public void giveBack(ProgramSpace space) {
            space.program().giveBack(space);
        }

        @Override
        public boolean isAlone() {
            return true;
        }

        @Override
        public boolean mustSucceed() {
            return false;
        }
    }

    /** Code of the test, which stays with its classes. */
    record Code(Task task, ProgramSpace space) implements Body {
        static Code of(Task task) {
            if (task.getClass().getClassLoader() instanceof ProgramSpace space) {
                return new Code(task, space);
            }
            throw new IllegalStateException("only the code of a @SimTest can run on a machine, and "
                    + task.getClass().getName() + " was loaded outside of one; start a program with main instead");
        }

        @Override
        public void run(ProgramSpace classes) throws Exception {
            task.run();
        }

        @Override
        public String command() {
            return task.getClass().getNestHost().getName();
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
        public boolean mustSucceed() {
            return true;
        }
    }
}
