package dev.ariadne.scenarios.lab.planted;

import com.google.common.base.Splitter;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.scenarios.cli.support.Arguments;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Serves a {@link WarmJvm}. Each line of the input has a folder of patched classes and a command line for {@link HuntCommand} or
 * {@link CorpusHuntCommand}, separated by tabs. The patched classes replace the original ones while that command runs.
 */
@Command(
        name = "warm-hunt",
        hidden = true,
        description = "Runs 'hunt' or 'corpus-hunt' with the patched classes that each line of the input names.")
public final class WarmHuntCommand extends BaseCommand implements Callable<Integer> {

    /** The prefix of the line that ends the output of a search. The exit code follows. */
    static final String EXIT = "exit: ";

    /** The response if a patch changes more than the bodies of methods. */
    static final String CANNOT_SWAP = "cannot swap";

    /** Reports that the bug remains planted, so that this JVM is useless. JDK 17 cannot redefine some records twice. */
    static final String CANNOT_RESTORE = "cannot restore";

    private static final String CLASS = ".class";

    private static @Nullable Instrumentation instrumentation;

    /** The JVM calls this method, because {@link WarmJvm} names this class as an agent. */
    public static void premain(String arguments, Instrumentation given) {
        instrumentation = given;
    }

    @Override
    public Integer call() throws IOException, ClassNotFoundException, UnmodifiableClassException {
        Arguments.require(instrumentation != null, "only 'bugs' can start this command");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            List<String> words = Splitter.on('\t').splitToList(line);
            List<ClassDefinition> originals = new ArrayList<>();
            if (swapIn(Path.of(words.get(0)), originals)) {
                String[] arguments = words.subList(2, words.size()).toArray(String[]::new);
                int exit = new CommandLine(words.get(1).equals("hunt") ? new HuntCommand() : new CorpusHuntCommand())
                        .setOut(out())
                        .setErr(err())
                        .execute(arguments);
                if (!redefine(originals)) {
                    out().println(CANNOT_RESTORE);
                }
                out().println(EXIT + exit);
            } else {
                out().println(CANNOT_SWAP);
            }
            out().flush();
        }
        return 0;
    }

    /**
     * Replaces all classes of a folder, or none. Returns whether it has replaced them.
     *
     * @param originals receives the definitions that undo the change
     */
    private static boolean swapIn(Path folder, List<ClassDefinition> originals)
            throws IOException, ClassNotFoundException, UnmodifiableClassException {
        ClassLoader loader = WarmHuntCommand.class.getClassLoader();
        List<ClassDefinition> patched = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(CLASS)).toList()) {
                String resource = folder.relativize(file).toString().replace(File.separatorChar, '/');
                byte[] after = Files.readAllBytes(file);
                try (InputStream in = loader.getResourceAsStream(resource)) {
                    byte[] before = in == null ? null : in.readAllBytes();
                    if (before == null || !Arrays.equals(staticState(before), staticState(after))) {
                        return false;
                    } else if (Arrays.equals(withoutDebugInfo(before), withoutDebugInfo(after))) {
                        continue; // another class in a patched file
                    }
                    String name = resource.substring(0, resource.length() - CLASS.length())
                            .replace('/', '.');
                    Class<?> type = Class.forName(name, false, loader);
                    originals.add(new ClassDefinition(type, before));
                    patched.add(new ClassDefinition(type, after));
                }
            }
        }
        return redefine(patched);
    }

    /** Returns false if the JVM rejects the classes. */
    private static boolean redefine(List<ClassDefinition> classes)
            throws ClassNotFoundException, UnmodifiableClassException {
        try {
            Objects.requireNonNull(instrumentation).redefineClasses(classes.toArray(ClassDefinition[]::new));
            return true;
        } catch (UnsupportedOperationException changedMembers) {
            return false;
        }
    }

    private static byte[] withoutDebugInfo(byte[] classFile) {
        ClassWriter stripped = new ClassWriter(0);
        new ClassReader(classFile).accept(stripped, ClassReader.SKIP_DEBUG);
        return stripped.toByteArray();
    }

    /**
     * Returns the constants and the static initializer of a class in a comparable form. A swap would silently ignore a change
     * to them, because the initializer does not run again, and other classes have copies of the constants.
     */
    private static byte[] staticState(byte[] classFile) {
        ClassWriter state = new ClassWriter(0);
        state.visit(Opcodes.V17, 0, "State", null, "java/lang/Object", null);
        ClassVisitor filter = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public @Nullable FieldVisitor visitField(
                    int access, String name, String descriptor, @Nullable String signature, @Nullable Object value) {
                state.visitField(access, name, descriptor, null, value);
                return null;
            }

            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access,
                    String name,
                    String descriptor,
                    @Nullable String signature,
                    String @Nullable [] exceptions) {
                return name.equals("<clinit>") ? state.visitMethod(access, name, descriptor, null, null) : null;
            }
        };
        new ClassReader(classFile).accept(filter, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return state.toByteArray();
    }
}
