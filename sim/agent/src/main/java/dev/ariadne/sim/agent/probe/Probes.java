package dev.ariadne.sim.agent.probe;

import dev.ariadne.sim.agent.bytecode.Insertions;
import dev.ariadne.sim.agent.bytecode.MethodCode;
import dev.ariadne.sim.agent.rewrite.SwitchPoints;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The calls of {@link dev.ariadne.sim.hook.ProbeHooks} and {@link dev.ariadne.sim.hook.VariableHooks} that an observed run adds to programs. They
 * are added after all other rewriting, so they change no code site.
 *
 * @param lines the source lines that report their local variables
 * @param logged the name prefixes of the classes that report their log statements
 */
public record Probes(List<Line> lines, List<String> logged, Watched watched) {
    public static final Probes NONE = new Probes(List.of(), List.of());

    /** @param file the name of a source file, optionally after the folders of its package */
    public record Line(String file, int number) {
        /** Returns the line of a stack frame, or null if the frame has none. */
        public static @Nullable Line of(StackTraceElement frame) {
            return frame.getFileName() == null || frame.getLineNumber() < 0
                    ? null
                    : new Line(pathOf(frame.getClassName(), frame.getFileName()), frame.getLineNumber());
        }

        boolean isIn(String path) {
            return path.equals(file) || path.endsWith("/" + file);
        }

        @Override
        public String toString() {
            return file + ":" + number;
        }
    }

    public Probes {
        lines = List.copyOf(lines);
        logged = List.copyOf(logged);
    }

    public Probes(List<Line> lines, List<String> logged) {
        this(lines, logged, new Watched.Nothing());
    }

    public static Probes of(Watched watched) {
        return new Probes(List.of(), List.of(), watched);
    }

    private static String pathOf(String className, String source) {
        String type = className.replace('.', '/');
        return type.substring(0, 1 + type.lastIndexOf('/')) + source;
    }

    /** Returns a rewritten class file with the probes that concern it. */
    public byte[] addTo(byte[] file, boolean isUserCode) {
        if (equals(NONE)) {
            return file;
        }
        Set<String> withoutVariables = new HashSet<>();
        while (true) {
            try {
                return addTo(file, isUserCode, withoutVariables);
            } catch (MethodTooLargeException e) {
                if (!withoutVariables.add(e.getMethodName() + e.getDescriptor())) {
                    throw e;
                }
            }
        }
    }

    private byte[] addTo(byte[] file, boolean isUserCode, Set<String> withoutVariables) {
        ClassReader reader = new ClassReader(file);
        if (watched instanceof Watched.Fields) {
            DeclaredFields.add(reader);
        }
        String type = reader.getClassName();
        String source = sourceOf(reader);
        String path = pathOf(type, source);
        boolean isLogged = logged.stream().anyMatch(type.replace('/', '.')::startsWith) && !LogProbes.isOfLogging(type);
        boolean isWatched = watched instanceof Watched.Fields || (isUserCode && watched instanceof Watched.UserState);
        if (!isLogged && !isWatched && lines.stream().noneMatch(line -> line.isIn(path))) {
            return file;
        }
        Map<String, MethodCode> methods = MethodCode.of(file);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access,
                            String method,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] thrown) {
                        Insertions insertions = new Insertions(
                                super.visitMethod(access, method, descriptor, signature, thrown),
                                Objects.requireNonNull(methods.get(method + descriptor)));
                        if (isLogged) {
                            LogProbes.plan(insertions, source);
                        }
                        for (int probe = 0; probe < lines.size(); probe++) {
                            if (lines.get(probe).isIn(path)) {
                                LineProbes.plan(insertions, type, lines.get(probe).number, probe);
                            }
                        }
                        if (isWatched && !withoutVariables.contains(method + descriptor)) {
                            new VariableProbes(insertions, type, source).plan(watched);
                        }
                        return insertions;
                    }
                },
                ClassReader.EXPAND_FRAMES);
        return writer.toByteArray();
    }

    /** Returns the name of the source file, or else the simple name of the class. */
    private static String sourceOf(ClassReader reader) {
        String[] source = {SwitchPoints.simpleName(reader.getClassName())};
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public void visitSource(@Nullable String file, @Nullable String debug) {
                        source[0] = file == null ? source[0] : file;
                    }
                },
                ClassReader.SKIP_CODE);
        return source[0];
    }
}
