package dev.ariadne.sim.agent.bytecode;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Opcodes;

/** Finds the fields in which an enum probably keeps changing state. */
public final class EnumState extends ClassVisitor {
    private static final Pattern IMMUTABLE =
            Pattern.compile(".|Ljava/(lang/(String|Class)|(time|math|util/regex)/.*);|.*Logger;");

    private final List<String> variables = new ArrayList<>();
    private final List<String> objects = new ArrayList<>();
    private int constants;

    private EnumState() {
        super(Opcodes.ASM9);
    }

    /** Returns one such field. A final field counts only in a singleton or with a concurrent type, because other enums often have constant tables. */
    public static Optional<String> fieldOf(byte[] file) {
        EnumState state = new EnumState();
        new ClassReader(file).accept(state, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        if (state.constants == 1) {
            state.variables.addAll(state.objects);
        }
        return state.variables.stream().findFirst();
    }

    @Override
    public @Nullable FieldVisitor visitField(
            int access, String name, String descriptor, @Nullable String signature, @Nullable Object value) {
        if ((access & Opcodes.ACC_ENUM) != 0) {
            constants++;
        } else if ((access & Opcodes.ACC_SYNTHETIC) == 0) {
            if ((access & Opcodes.ACC_FINAL) == 0
                    || descriptor.startsWith("Ljava/util/concurrent/atomic/")
                    || descriptor.startsWith("Ljava/util/concurrent/Concurrent")) {
                variables.add(name);
            } else if (!IMMUTABLE.matcher(descriptor).matches()) {
                objects.add(name);
            }
        }
        return null;
    }
}
