package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.agent.HookClasses;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** The places at which a rewritten class refers to hooks. Every change of a shared class adds such a reference. */
enum HookUse {
    NONE,

    /** Only the static initializer has hooks, so a class that is already initialized can stay as it is. */
    INITIALIZER,

    METHODS;

    static final List<HookUse> ALL = List.of(values());

    static HookUse in(byte[] rewritten) {
        Finder finder = new Finder();
        new ClassReader(rewritten).accept(finder, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return finder.found;
    }

    private static final class Finder extends ClassVisitor {
        HookUse found = NONE;

        Finder() {
            super(Opcodes.ASM9);
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access, String method, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
            return found == METHODS ? null : new Code(method.equals("<clinit>") ? INITIALIZER : METHODS);
        }

        private final class Code extends MethodVisitor {
            private final HookUse place;

            Code(HookUse place) {
                super(Opcodes.ASM9);
                this.place = place;
            }

            private void refersTo(String type) {
                if (type.startsWith(HookClasses.FOLDER)) {
                    found = place;
                }
            }

            @Override
            public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
                refersTo(type);
            }

            @Override
            public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
                refersTo(type);
            }

            @Override
            public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
                refersTo(bootstrap.getOwner());
                for (Object argument : arguments) {
                    visitLdcInsn(argument);
                }
            }

            @Override
            public void visitLdcInsn(Object value) {
                if (value instanceof Handle handle) {
                    refersTo(handle.getOwner());
                }
            }
        }
    }
}
