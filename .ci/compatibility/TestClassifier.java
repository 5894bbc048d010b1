import static java.util.stream.Collectors.joining;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeMirror;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticListener;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Prints the file {@code released/RELEASE.tests}, which says for each test class of a release whether it uses only the public API.
 *
 * <p>The compiler resolves the names in the tests against the release's own sources, so a later break cannot change the result. Unlike class files,
 * the sources also show imports and inlined constants. A line has a module, a class and one of these kinds:
 *
 * <ul>
 *   <li>{@code api}: the test and its helpers use only released signatures.
 *   <li>{@code helper}: only a helper uses an internal, which the line names.
 *   <li>{@code internal}: the test itself uses the internal that the line names.
 *   <li>{@code unrelated}: the class is abstract, or neither the class nor a helper uses the libraries.
 * </ul>
 */
final class TestClassifier {
    private static final Set<Tree.Kind> REFERENCES =
            Set.of(Tree.Kind.IDENTIFIER, Tree.Kind.MEMBER_SELECT, Tree.Kind.MEMBER_REFERENCE, Tree.Kind.NEW_CLASS);

    private final TestModule module;
    private final JavacTask task;
    private final Set<String> libraryClasses;
    private final Set<String> api;

    /** The types and members of the libraries that each test source uses. */
    private final Map<Path, Set<String>> references = new HashMap<>();

    private TestClassifier(TestModule module, JavacTask task, Set<String> libraryClasses, Set<String> api)
            throws IOException {
        this.module = module;
        this.task = task;
        this.libraryClasses = libraryClasses;
        this.api = api;
        Iterable<? extends CompilationUnitTree> units = task.parse();
        task.analyze();
        units.forEach(unit -> references.put(Path.of(unit.getSourceFile().toUri()), referencesOf(unit)));
    }

    /** The arguments are the release's checkout, the class path of its dependencies, and the files of signatures. */
    public static void main(String[] arguments) throws IOException {
        Set<String> api = readApi(List.of(arguments).subList(2, arguments.length));
        List<TestModule> modules = TestModule.allOf(Path.of(arguments[0]));
        Map<String, Path> libraries = new HashMap<>();
        modules.forEach(module -> libraries.putAll(TestModule.classesIn(module.directory.resolve("src/main/java"))));
        Path classes = Files.createDirectories(Path.of(arguments[0], "classes"));
        compilation(libraries.values(), classes, arguments[1]).call();
        for (TestModule module : modules) {
            List<Path> sources = module.tests.stream()
                    .flatMap(test -> module.withHelpers(test).stream())
                    .distinct()
                    .map(module.sources::get)
                    .toList();
            if (!sources.isEmpty()) {
                JavacTask task = compilation(sources, classes, arguments[1]);
                TestClassifier classifier = new TestClassifier(module, task, libraries.keySet(), api);
                for (String test : module.tests) {
                    System.out.println(module.folder + " " + test + " " + classifier.kindOf(test));
                }
            }
        }
    }

    private static Set<String> readApi(List<String> files) throws IOException {
        Set<String> api = new HashSet<>();
        for (String file : files) {
            String type = "";
            for (String line : Files.readAllLines(Path.of(file))) {
                String[] columns = line.strip().split(" ", -1);
                if (line.startsWith(" ")) {
                    api.add(type + "#" + columns[0] + " " + columns[1]);
                } else {
                    type = columns[0];
                    api.add(type);
                }
            }
        }
        return api;
    }

    private static JavacTask compilation(Collection<Path> sources, Path classes, String jars) {
        List<String> options = List.of(
                "-proc:none",
                "-XDignore.symbol.file",
                "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
                "--add-exports=java.base/jdk.internal.access=ALL-UNNAMED",
                "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
                "--class-path=" + classes + ":" + jars,
                "-d",
                classes.toString());
        DiagnosticListener<JavaFileObject> diagnostics = each -> {
            if (each.getKind() == Diagnostic.Kind.ERROR) {
                throw new IllegalStateException("The release does not compile with today's dependencies: " + each);
            }
        };
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
        return (JavacTask)
                compiler.getTask(null, files, diagnostics, options, null, files.getJavaFileObjectsFromPaths(sources));
    }

    private String kindOf(String test) {
        List<String> used = module.withHelpers(test).stream()
                .flatMap(name -> references.get(module.sources.get(name)).stream())
                .toList();
        if (used.isEmpty()
                || task.getElements().getTypeElement(test).getModifiers().contains(Modifier.ABSTRACT)) {
            return "unrelated";
        }
        Set<String> own = references.get(module.sources.get(test));
        return used.stream()
                .filter(name -> !api.contains(name))
                .findFirst()
                .map(name -> (own.contains(name) ? "internal " : "helper ") + name.replaceAll("^\\S*/| .*", ""))
                .orElse("api");
    }

    private Set<String> referencesOf(CompilationUnitTree unit) {
        Set<String> found = new TreeSet<>();
        Trees trees = Trees.instance(task);
        new TreePathScanner<Void, Void>() {
            @Override
            public Void scan(Tree tree, Void unused) {
                if (tree != null && REFERENCES.contains(tree.getKind())) {
                    TreePath path = new TreePath(getCurrentPath(), tree);
                    signatureOf(trees.getElement(path))
                            .map(signature -> asReleased(signature, path))
                            .ifPresent(found::add);
                }
                return super.scan(tree, unused);
            }
        }.scan(new TreePath(unit), null);
        return found;
    }

    /** A released member may have moved to an internal supertype, so this method also looks for it in the type of the receiver. */
    private String asReleased(String signature, TreePath use) {
        Tree receiver = use.getLeaf() instanceof MemberSelectTree select
                ? select.getExpression()
                : use.getLeaf() instanceof MemberReferenceTree reference ? reference.getQualifierExpression() : null;
        if (receiver != null
                && signature.contains("#")
                && Trees.instance(task).getTypeMirror(new TreePath(use, receiver)) instanceof DeclaredType type) {
            String inherited = nameOf((TypeElement) type.asElement()) + signature.substring(signature.indexOf('#'));
            return api.contains(inherited) ? inherited : signature;
        }
        return signature;
    }

    /** Returns the signature of an element, if the element is a type or member of the libraries. */
    private Optional<String> signatureOf(Element element) {
        if (element instanceof TypeElement type) {
            // ArchUnit reads all classes of the libraries, so a use of ArchUnit counts as a use of internals.
            return Optional.of(nameOf(type))
                    .filter(name -> name.startsWith("com/tngtech/archunit/")
                            || libraryClasses.contains(name.split("\\$", 2)[0].replace('/', '.')));
        }
        // The compiler treats the keywords in Type.class and Type.super as fields.
        boolean isMember = element instanceof ExecutableElement
                || (element != null && element.getKind().isField() && SourceVersion.isName(element.getSimpleName()));
        if (!isMember) {
            return Optional.empty();
        }
        return signatureOf(element.getEnclosingElement())
                .map(type -> type + "#" + element.getSimpleName() + " "
                        + descriptorOf(task.getTypes().erasure(element.asType())));
    }

    private String descriptorOf(TypeMirror type) {
        return switch (type.getKind()) {
            case EXECUTABLE -> {
                ExecutableType method = (ExecutableType) type;
                yield method.getParameterTypes().stream()
                                .map(this::descriptorOf)
                                .collect(joining("", "(", ")"))
                        + descriptorOf(method.getReturnType());
            }
            case ARRAY -> "[" + descriptorOf(((ArrayType) type).getComponentType());
            case DECLARED -> "L" + nameOf((TypeElement) task.getTypes().asElement(type)) + ";";
            case BOOLEAN -> "Z";
            case LONG -> "J";
            default -> type.getKind().name().substring(0, 1);
        };
    }

    private String nameOf(TypeElement type) {
        return task.getElements().getBinaryName(type).toString().replace('.', '/');
    }
}
