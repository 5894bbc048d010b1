package dev.ariadne.sim.agent.bytecode;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Opcodes;

/** Finds out whether an enum may keep changing state. */
public final class EnumState extends ClassVisitor {
    private static final Pattern IMMUTABLE =
            Pattern.compile(".|Ljava/(lang/(String|Class)|(time|math|util/regex)/.*);|.*Logger;");

    private boolean hasVariable;
    private boolean hasObject;
    private int constants;

    private EnumState() {
        super(Opcodes.ASM9);
    }

    /** @param isLibrary whether an ordinary final field counts only in a singleton, because the other enums of libraries hold constant tables */
    public static boolean isIn(byte[] file, boolean isLibrary) {
        EnumState state = new EnumState();
        ClassReader reader = new ClassReader(file);
        reader.accept(state, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        boolean hasBodies = (reader.getAccess() & Opcodes.ACC_FINAL) == 0; // a constant's body can declare fields
        return state.hasVariable
                || (isLibrary ? state.hasObject && state.constants == 1 : state.hasObject || hasBodies);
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
                hasVariable = true;
            } else if (!IMMUTABLE.matcher(descriptor).matches()) {
                hasObject = true;
            }
        }
        return null;
    }
}
