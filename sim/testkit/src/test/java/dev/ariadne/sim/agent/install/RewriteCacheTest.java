package dev.ariadne.sim.agent.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.agent.rewrite.Hierarchy;
import dev.ariadne.sim.agent.rewrite.ProgramClass;
import dev.ariadne.sim.agent.rewrite.RewrittenClass;
import dev.ariadne.sim.cache.CacheSettings;
import dev.ariadne.sim.cache.DiskCache;
import dev.ariadne.sim.cache.EntryWriter;
import dev.ariadne.sim.cache.FileFingerprints;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Checks that the cache returns the same result as the rewriter after a change to any input. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The class cache needs Unix permissions.")
class RewriteCacheTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    private final Map<String, byte[]> files = new HashMap<>();

    @BeforeEach
    void installAgent() {
        Agent.install();
    }

    private DiskCache disk() throws Exception {
        return Objects.requireNonNull(DiskCache.open(new CacheSettings(folder, false, 1 << 24), 1));
    }

    private ProgramClasses rewriter(RewriteCache cache, boolean swapsStatics) {
        Hierarchy hierarchy = new Hierarchy(files::get, type -> type.startsWith("library/"));
        return new ProgramClasses(hierarchy, cache, false, swapsStatics, false, Probes.NONE);
    }

    private long entries() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().matches(".*/[0-9a-f]{16}-\\d"))
                    .count();
        }
    }

    private static byte[] type(String name, Consumer<ClassWriter> members) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
        members.accept(writer);
        return writer.toByteArray();
    }

    /** Returns a class whose rewriting depends on whether a field of another class is volatile. */
    private static byte[] reader(int constant) {
        return type("library/Reader", writer -> {
            writer.visitField(Opcodes.ACC_STATIC | Opcodes.ACC_FINAL, "state", "Ljava/lang/Object;", null, null);
            MethodVisitor code =
                    writer.visitMethod(Opcodes.ACC_STATIC | Opcodes.ACC_SYNCHRONIZED, "read", "()I", null, null);
            code.visitCode();
            code.visitFieldInsn(Opcodes.GETSTATIC, "java/lang/System", "out", "Ljava/io/PrintStream;");
            code.visitLdcInsn(constant);
            code.visitFieldInsn(Opcodes.GETSTATIC, "library/Other", "flag", "I");
            code.visitInsn(Opcodes.IRETURN);
            code.visitMaxs(0, 0);
        });
    }

    private static byte[] other(int access) {
        return type("library/Other", writer -> writer.visitField(Opcodes.ACC_STATIC | access, "flag", "I", null, null));
    }

    /** Lists the numbers and calls in a class's code. An operand and the constant that completes it become one number. */
    private static List<Object> code(byte[] file) {
        List<Object> code = new ArrayList<>();
        MethodVisitor lister = new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitIntInsn(int opcode, int operand) {
                code.add(operand);
            }

            @Override
            public void visitLdcInsn(Object value) {
                code.add(value);
            }

            @Override
            public void visitInsn(int opcode) {
                if (opcode == Opcodes.IADD || opcode == Opcodes.IOR) {
                    code.add((int) code.remove(code.size() - 1) + (int) code.remove(code.size() - 1));
                }
            }

            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean itf) {
                code.add(name);
            }
        };
        new ClassReader(file)
                .accept(
                        new ClassVisitor(Opcodes.ASM9) {
                            @Override
                            public MethodVisitor visitMethod(
                                    int access, String name, String descriptor, String signature, String[] thrown) {
                                return lister;
                            }
                        },
                        0);
        return code;
    }

    private List<Object> assertSameAsUncached(byte[] file, boolean swapsStatics) throws Exception {
        RewrittenClass cached = rewriter(new RewriteCache(disk()), swapsStatics).rewriteReusable(file, false);
        RewrittenClass direct = rewriter(RewriteCache.OFF, swapsStatics).rewriteReusable(file, false);
        assertThat(code(cached.file())).isEqualTo(code(direct.file()));
        assertThat(cached.shape()).usingRecursiveComparison().isEqualTo(direct.shape());
        return code(cached.file());
    }

    @Test
    void a_hit_does_not_call_the_rewriter() throws Exception {
        RewriteCache cache = new RewriteCache(disk());
        Hierarchy hierarchy = new Hierarchy(files::get, type -> true);
        List<String> calls = new ArrayList<>();
        for (String options : List.of("a", "a", "b", "a")) {
            cache.rewrite(reader(1), options, Agent.rules(), hierarchy, (reader, view) -> {
                calls.add(options);
                return ProgramClass.rewrite(reader, Agent.rules(), view, true, false, false, false, false);
            });
        }

        assertThat(calls).containsExactly("a", "b");
    }

    @Test
    void an_entry_is_not_used_after_a_consulted_class_has_appeared_or_changed() throws Exception {
        for (int round = 0; round < 2; round++) {
            files.clear();
            assertThat(assertSameAsUncached(reader(1), false)).doesNotContain("point");
            files.put("library/Other", other(Opcodes.ACC_VOLATILE));
            assertThat(assertSameAsUncached(reader(1), false)).contains("point");
            files.put("library/Other", other(0));
            assertThat(assertSameAsUncached(reader(1), false)).doesNotContain("point");
        }

        assertThat(entries()).isEqualTo(3);
    }

    @Test
    void each_class_file_and_each_option_has_its_own_entry() throws Exception {
        for (int round = 0; round < 2; round++) {
            assertSameAsUncached(reader(1), false);
            assertSameAsUncached(reader(2), false);
            assertSameAsUncached(reader(2), true);
            rewriter(new RewriteCache(disk()), true).observingAccesses().rewriteReusable(reader(2), false);
        }

        assertThat(entries()).isEqualTo(4);
    }

    @Test
    void a_class_with_a_constant_that_looks_like_a_placeholder_is_not_cached() throws Exception {
        assertThat(assertSameAsUncached(reader(0xA71A0000), false)).contains(0xA71A0000);
        assertThat(entries()).isZero();
    }

    private static CodeSite site(String name) {
        return CodeSite.of(name, new StackTraceElement("A", "b", null, 1), CodeSite.Kind.CALL, "", "");
    }

    /** Repeats {@link Relocations#pushSite}, whose parameter has a relocated type of ASM if the agent has been packaged. */
    private static void pushSite(Relocations relocations, MethodVisitor code, CodeSite site) {
        code.visitIntInsn(Opcodes.SIPUSH, site.index() & Short.MAX_VALUE);
        code.visitLdcInsn(relocations.placeholderOfSite(site));
        code.visitInsn(Opcodes.IADD);
    }

    private static byte[] pushing(Consumer<MethodVisitor> pushes) {
        return type("library/Pushing", writer -> {
            MethodVisitor code = writer.visitMethod(Opcodes.ACC_STATIC, "push", "()V", null, null);
            code.visitCode();
            pushes.accept(code);
            code.visitMaxs(0, 0);
        });
    }

    @Test
    void relocation_patches_sites_and_slots_unless_the_sites_are_too_far_apart() throws Exception {
        Relocations relocations = new Relocations();
        CodeSite first = site("A.b:1");
        CodeSite second = site("A.b:1.2");
        byte[] file = pushing(code -> {
            pushSite(relocations, code, first);
            code.visitLdcInsn(relocations.placeholderOfSlot(5));
            code.visitLdcInsn(5);
            pushSite(relocations, code, second);
        });
        assertThat(relocations.resolve(file)).isTrue();
        assertThat(code(file)).containsExactly(first.index(), 5, 5, second.index());
        EntryWriter places = new EntryWriter();
        relocations.write(places, List.of(5), List.of(first.index(), second.index()));

        assertThat(Relocations.apply(disk().warmUp(places), file, new int[] {9}, new int[] {70_000, 60_000}))
                .isTrue();
        assertThat(code(file)).containsExactly(70_000, 9, 5, 60_000);
        assertThat(Relocations.apply(disk().warmUp(places), file, new int[] {9}, new int[] {70_000, 1}))
                .isFalse();
    }

    @Test
    void bytes_that_only_look_like_an_operand_prevent_caching() {
        Relocations relocations = new Relocations();
        byte[] file = pushing(code -> {
            pushSite(relocations, code, site("A.b:1"));
            code.visitIntInsn(Opcodes.SIPUSH, 3);
            code.visitLdcInsn(0xA71A0000);
            code.visitInsn(Opcodes.IADD);
        });

        assertThat(relocations.resolve(file)).isFalse();
    }

    @Test
    void the_version_covers_the_code_of_the_rewriter_and_the_classes_of_the_jdk() throws Exception {
        List<String> versions = new ArrayList<>();
        Path jar = folder.resolve("agent.jar");
        Files.createDirectories(folder.resolve("lib/sub"));
        for (int changed = -1; changed < 3; changed++) {
            Files.writeString(folder.resolve("lib/modules"), "index".repeat(1 << 20) + (changed == 0 ? "b" : "a"));
            Files.writeString(folder.resolve("lib/sub/A.class"), changed == 1 ? "b" : "a");
            try (OutputStream out = Files.newOutputStream(jar);
                    ZipOutputStream zip = new ZipOutputStream(out)) {
                zip.putNextEntry(new ZipEntry("lib/sub/A.class"));
                zip.write(changed == 2 ? 'b' : 'a');
            }
            EntryWriter inputs = new EntryWriter();
            RewriterVersion.addJdk(folder.toFile(), new FileFingerprints(disk()), inputs);
            RewriterVersion.addCode(folder.toFile(), List.of("lib/"), inputs);
            RewriterVersion.addCode(jar.toFile(), List.of("lib/"), inputs);
            versions.add(Arrays.toString(inputs.toBytes()));
        }

        assertThat(versions).doesNotHaveDuplicates();
        assertThat(RewriterVersion.current(new FileFingerprints(disk()))).isPresent();
        assertThat(RewriterVersion.replacesJdkClasses(List.of("--patch-module=java.base=x")))
                .isTrue();
    }
}
