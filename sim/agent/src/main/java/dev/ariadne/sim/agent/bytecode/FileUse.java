package dev.ariadne.sim.agent.bytecode;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.objectweb.asm.ClassReader;

/** Finds out whether a class uses files, in its own methods or in the methods that they call. All class names are internal names. */
public final class FileUse {
    private static final List<String> FILE_APIS =
            List.of("java/io/File", "java/io/RandomAccessFile", "java/nio/file/", "java/nio/channels/FileChannel");

    /** These classes only compute names. */
    private static final Set<String> NAMES = Set.of("java/nio/file/Path", "java/nio/file/Paths");

    private final Function<String, Optional<byte[]>> files;
    private final Map<String, Map<String, MethodCode>> methods = new HashMap<>();

    /** @param files returns the file of a class, or nothing if the search must not follow calls into that class */
    public FileUse(Function<String, Optional<byte[]>> files) {
        this.files = files;
    }

    /** @param calls all methods that the class refers to, such as {@code java/util/List.get(I)Ljava/lang/Object;} */
    public boolean isReachedBy(List<String> calls) {
        Set<String> seen = new HashSet<>();
        ArrayDeque<String> open = new ArrayDeque<>(calls);
        while (!open.isEmpty()) {
            String call = open.remove();
            if (!seen.add(call)) {
                continue;
            }
            String type = call.substring(0, call.indexOf('.'));
            String method = call.substring(type.length() + 1);
            Optional<byte[]> file = files.apply(type);
            Map<String, MethodCode> declared = file.isEmpty()
                    ? Map.of()
                    : methods.computeIfAbsent(type, any -> UnreadableAttributes.tolerate(file.get(), MethodCode::of));
            MethodCode code = declared.get(method);
            if (code != null && !code.instructions.isEmpty()) {
                // The methods of a new object can be called through an interface.
                declared.values().stream()
                        .filter(each -> each == code
                                || code.name.equals("<init>")
                                || each.name.startsWith("lambda$" + code.name + "$"))
                        .flatMap(each -> each.instructions.stream())
                        .filter(instruction -> !instruction.owner.isEmpty())
                        .forEach(next -> open.add(next.owner + "." + next.name + next.descriptor));
            } else if (code == null && file.isPresent()) {
                open.add(new ClassReader(file.get()).getSuperName() + "." + method);
            } else if (!NAMES.contains(type) && FILE_APIS.stream().anyMatch(call::contains)) {
                return true;
            }
        }
        return false;
    }
}
