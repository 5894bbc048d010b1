package dev.ariadne.maven;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.MavenCommand;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.suite.summary.BuildReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.execution.ExecutionListener;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoFailureException;
import org.jspecify.annotations.Nullable;

/** The state that the modules of one build share. It listens for the end of the build, and then reports on all modules together. */
final class ReactorBuild implements InvocationHandler {
    /** Matches the properties that locate Maven's installation, its settings and the project. */
    private static final Pattern OF_MAVEN =
            Pattern.compile("maven\\.((installation|user|project)\\..*|repo\\.central|conf|home)|session\\..*");

    /** The folder of the outermost project. */
    final Path top;

    /** The folder in which the test JVMs save their results. */
    final Path results;

    final Options options;
    private final MavenSession session;
    private final @Nullable ExecutionListener next;

    private ReactorBuild(MavenSession session, Path results) {
        this.session = session;
        this.results = results;
        next = session.getRequest().getExecutionListener();
        options = new Options(
                name -> Optional.ofNullable(session.getUserProperties().getProperty(name)));
        top = BuildTool.outermostPom(session.getRequest()
                .getPom()
                .getAbsoluteFile()
                .getParentFile()
                .toPath()
                .normalize());
    }

    /** Maven loads the plugin again for a module with other build extensions, so the modules share only objects of the JDK and of Maven. */
    static ReactorBuild of(MavenSession session) {
        MavenExecutionRequest request = session.getRequest();
        synchronized (request) {
            Object results = request.getData().computeIfAbsent(ReactorBuild.class.getName(), any -> begin(session));
            return new ReactorBuild(session, (Path) results);
        }
    }

    /** Creates the folder for the results, and registers the listener that reports on them. */
    private static Path begin(MavenSession session) {
        try {
            ReactorBuild build = new ReactorBuild(session, Files.createTempDirectory("ariadne-build"));
            List<Path> outputs = Stream.concat(
                            Stream.of(build.top),
                            session.getProjects().stream()
                                    .map(each -> each.getBasedir().toPath()))
                    .map(folder -> folder.resolve("target/sim"))
                    .toList();
            BuildReport.begin(build.top, outputs, build.options);
            session.getRequest().setExecutionListener((ExecutionListener) Proxy.newProxyInstance(
                    ExecutionListener.class.getClassLoader(), new Class<?>[] {ExecutionListener.class}, build));
            return build.results;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the user's profiles and properties, each after a space. */
    String repeatedArguments() {
        MavenExecutionRequest request = session.getRequest();
        List<String> arguments = new ArrayList<>();
        request.getActiveProfiles().forEach(profile -> arguments.add("-P" + profile));
        request.getInactiveProfiles().forEach(profile -> arguments.add("-P!" + profile));
        for (String name : new TreeSet<>(session.getUserProperties().stringPropertyNames())) {
            if (isOfUser(name, System.getProperty("sun.java.command", ""))) {
                arguments.add("-D" + name + "=" + session.getUserProperties().getProperty(name));
            }
        }
        StringBuilder text = new StringBuilder();
        if (!request.getPom().getName().equals("pom.xml")) {
            text.append(" -f "
                    + BuildTool.quoted(top.relativize(request.getPom().toPath().toAbsolutePath())
                            .toString()));
        }
        MavenCommand.repeatedArguments(arguments)
                .forEach(argument -> text.append(' ').append(argument));
        return text.toString();
    }

    /** Returns false for a property that Maven 4 has taken from its own configuration, as the replay will again. */
    static boolean isOfUser(String property, String commandLine) {
        return !OF_MAVEN.matcher(property).matches()
                || Pattern.compile("(-D|--define)[ =]?" + Pattern.quote(property) + "(=| |$)")
                        .matcher(commandLine)
                        .find();
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
            throws ReflectiveOperationException {
        if (method.getName().equals("sessionEnded")) {
            report();
        }
        return next == null ? null : method.invoke(next, arguments);
    }

    private void report() {
        boolean hasFailed = session.getResult().hasExceptions();

        try {
            BuildReport ending = BuildReport.finish(results, top, top.resolve("target/sim"), options);
            System.out.println(ending.text());
            if (!ending.lack().isEmpty() && !hasFailed) {
                session.getResult().addException(new MojoFailureException(ending.lack()));
            }
        } catch (BadSettingException e) {
            session.getResult().addException(new MojoFailureException(e.getMessage()));
        }
    }
}
