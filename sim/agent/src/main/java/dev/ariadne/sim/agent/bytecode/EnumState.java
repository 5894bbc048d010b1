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

    private static final Pattern CHANGE =
            Pattern.compile("(add|append|clear|compute|merge|offer|poll|pop|push|put|remove|replace|set).*");

    private boolean hasVariable;
    private boolean hasObject;
    private int constants;

    private EnumState() {
        super(Opcodes.ASM9);
    }

    /** @param isLibrary whether an ordinary final field counts only in a singleton or if a method changes it, because libraries keep constant tables there */
    public static boolean isIn(byte[] file, boolean isLibrary) {
        EnumState state = new EnumState();
        ClassReader reader = new ClassReader(file);
        reader.accept(state, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        boolean hasBodies = (reader.getAccess() & Opcodes.ACC_FINAL) == 0; // a constant's body can declare fields
        return state.hasVariable
                || (isLibrary
                        ? state.hasObject && (state.constants == 1 || changesCollection(file, reader.getClassName()))
                        : state.hasObject || hasBodies);
    }

    /** Returns whether a method, other than an initializer, both reads a field of the enum and changes a collection. */
    private static boolean changesCollection(byte[] file, String type) {
        return UnreadableAttributes.tolerate(file, MethodCode::of).values().stream()
                .filter(method -> !method.name.startsWith("<"))
                .filter(method -> method.instructions.stream()
                        .anyMatch(each -> each.field != null
                                && each.field.owner().equals(type)
                                && !IMMUTABLE
                                        .matcher(each.field.type().getDescriptor())
                                        .matches()))
                .flatMap(method -> method.instructions.stream())
                .anyMatch(call -> call.owner.startsWith("java/util/")
                        && CHANGE.matcher(call.name).matches());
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
