package dev.ariadne.sim.agent.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Reads from a class file whether a method throws without testing any condition. */
public final class BareThrow extends ClassVisitor {
    private final String method;
    private boolean isFound;
    private boolean hasBranch;

    private BareThrow(String method) {
        super(Opcodes.ASM9);
        this.method = method;
    }

    /** Returns whether the class has a file, and no method of that name has a branch or a handler. */
    public static boolean isUnconditional(Class<?> owner, String method) {
        try (InputStream file = owner.getResourceAsStream("/" + Type.getInternalName(owner) + ".class")) {
            BareThrow visitor = new BareThrow(method);
            if (file != null) {
                new ClassReader(file).accept(visitor, ClassReader.SKIP_DEBUG);
            }
            return visitor.isFound && !visitor.hasBranch;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        if (!name.equals(method)) {
            return null;
        }
        isFound = true;
        return new MethodVisitor(api) {
            /** Without debug information, only a jump, a switch or a handler needs a label. */
            @Override
            public void visitLabel(Label label) {
                hasBranch = true;
            }
        };
    }
}
