package dev.ariadne.sim.agent.probe;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Lists the fields of the classes that this JVM has loaded for runs with {@link Watched.Fields}. A request for a field is checked against this list,
 * because only a run shows which class paths its machines use.
 */
public final class DeclaredFields {
    private static final Map<String, List<String>> BY_CLASS = new TreeMap<>();

    private DeclaredFields() {}

    static synchronized void add(ClassReader file) {
        List<String> names = new ArrayList<>();
        file.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public @Nullable FieldVisitor visitField(
                            int access,
                            String name,
                            String descriptor,
                            @Nullable String signature,
                            @Nullable Object value) {
                        if ((access & Opcodes.ACC_SYNTHETIC) == 0) {
                            names.add(name);
                        }
                        return null;
                    }
                },
                ClassReader.SKIP_CODE);
        BY_CLASS.put(file.getClassName().replace('/', '.'), List.copyOf(names));
    }

    /** Returns the names of the fields by the names of their classes. */
    public static synchronized Map<String, List<String>> byClass() {
        return new TreeMap<>(BY_CLASS);
    }
}
