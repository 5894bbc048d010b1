package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.KnownCode;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.List;

/**
 * Counts one thread's open calls of code whose synchronization is unknown. Such code can synchronize at any moment, but only the moments before and
 * after a turn of another thread make a difference.
 */
final class UnknownCalls {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private static final int NONE = Integer.MAX_VALUE;

    private final View view;
    private int open;

    /** The number of static initializers on the stack when a method without reports began, or {@link #NONE}. Only their end shows that it has returned. */
    private int unreportedSince = NONE;

    UnknownCalls(View view) {
        this.view = view;
    }

    /** Returns whether an object is a method or a constructor of a program. A reflective call of it is like a direct one. */
    static boolean isCodeOfProgram(Object object) {
        return object instanceof Executable code
                && ProgramLoaders.isProgram(code.getDeclaringClass())
                && !Modifier.isNative(code.getModifiers())
                && !Modifier.isAbstract(code.getModifiers());
    }

    /** Returns the argument for {@link #end}. */
    int begin() {
        view.synchronizeWithAll();
        return open++;
    }

    void end(int call) {
        view.synchronizeWithAll();
        open = call;
    }

    void beginUnreported(int initializers) {
        view.synchronizeWithAll();
        unreportedSince = Math.min(unreportedSince, initializers);
    }

    /** @param initializers the number that remains on the stack */
    void initializerEnded(int initializers) {
        if (unreportedSince != NONE && unreportedSince > initializers) {
            view.synchronizeWithAll();
            unreportedSince = NONE;
        }
    }

    /** Must be called before and after each pause of the thread. */
    void atSwitch() {
        if (open > 0 || unreportedSince != NONE) {
            view.synchronizeWithAll();
        }
    }

    /** Must be called if a call may have ended without a report, as it does with an exception. */
    void recount() {
        if (open > 0) {
            end(isInCallback() ? open : 0);
        }
    }

    /** Returns whether unknown code lies between two of the program's frames. */
    private static boolean isInCallback() {
        List<Boolean> areOfProgram = WALKER.walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> !KnownCode.contains(type.getName().replace('.', '/')))
                .map(ProgramLoaders::isProgram)
                .dropWhile(isOfProgram -> !isOfProgram)
                .toList());
        return areOfProgram.contains(false) && areOfProgram.indexOf(false) < areOfProgram.lastIndexOf(true);
    }
}
