package dev.ariadne.sim.loading;

import com.google.common.base.CharMatcher;
import java.io.FilePermission;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.security.PermissionCollection;
import java.security.Permissions;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A jar or directory of the class path, with the manifest that describes its packages. */
public final class CodeLocation {
    private static final String JAR = "jar:";
    private static final String JAR_END = "!/";
    private static final Pattern PROJECT_JAR = Pattern.compile("file:.*/target/[^/]+\\.jar");

    private static final List<Attributes.Name> PACKAGE_ATTRIBUTES = List.of(
            Attributes.Name.SPECIFICATION_TITLE,
            Attributes.Name.SPECIFICATION_VERSION,
            Attributes.Name.SPECIFICATION_VENDOR,
            Attributes.Name.IMPLEMENTATION_TITLE,
            Attributes.Name.IMPLEMENTATION_VERSION,
            Attributes.Name.IMPLEMENTATION_VENDOR);

    private final String name;
    private final @Nullable URL url;
    private final Manifest manifest;
    private final boolean isOfProject;

    /** @param name the text of the URL that a class's code source reports */
    CodeLocation(String name, Manifest manifest, boolean isDirectory) {
        this.name = name;
        this.manifest = manifest;
        url = parse(name);
        isOfProject = isDirectory || isProjectJar(name);
    }

    /** @param root the result of {@link #rootOf}, or an empty string if the location is unknown */
    static CodeLocation ofRoot(String root) {
        if (root.startsWith(JAR) && root.endsWith(JAR_END)) {
            String jar = root.substring(JAR.length(), root.length() - JAR_END.length());
            return new CodeLocation(jar, read(parse(root + JarFile.MANIFEST_NAME)), false);
        }
        return new CodeLocation(root, new Manifest(), root.startsWith("file:") && root.endsWith("/"));
    }

    /** Returns the URL of the jar's root or of the directory in which a resource was found. */
    public static String rootOf(URL resource, String name) {
        String text = resource.toString();
        if (text.startsWith(JAR) && text.contains(JAR_END)) {
            return text.substring(0, text.lastIndexOf(JAR_END) + JAR_END.length());
        }
        // The URL may escape characters of the name, so count the name's path segments instead of its characters.
        int end = text.length();
        for (int segments = 1 + CharMatcher.is('/').countIn(name); segments > 0; segments--) {
            end = text.lastIndexOf('/', end - 1);
        }
        return text.substring(0, end + 1);
    }

    private static @Nullable URL parse(String text) {
        try {
            return new URL(text);
        } catch (MalformedURLException e) {
            return null;
        }
    }

    private static Manifest read(@Nullable URL file) {
        try (InputStream in = file == null ? InputStream.nullInputStream() : file.openStream()) {
            return new Manifest(in);
        } catch (IOException missing) {
            return new Manifest();
        }
    }

    String name() {
        return name;
    }

    /** Returns null if only the program has a handler for the URL. */
    public @Nullable URL url() {
        return url;
    }

    /** Whether this is the user's own code: a directory, which may be inside a jar, or the jar that Maven has made of a project. */
    boolean isOfProject() {
        return isOfProject;
    }

    /** Returns whether a URL names a jar in the build folder of a Maven project. Failsafe tests that jar instead of the class folder. */
    public static boolean isProjectJar(String url) {
        return PROJECT_JAR.matcher(url).matches();
    }

    /** Returns the permissions that the JDK's application class loader grants to code from this location. */
    PermissionCollection permissions() {
        Permissions permissions = new Permissions();
        permissions.add(new RuntimePermission("exitVM"));
        if (url != null && url.getProtocol().equals("file")) {
            String path = Manifests.decode(url.getPath());
            permissions.add(new FilePermission(path.endsWith("/") ? path + "-" : path, "read"));
        }
        return permissions;
    }

    /** Returns the six attributes of a package, each from the manifest's section for the package or else from its main section. */
    List<@Nullable String> packageAttributes(String packageName) {
        Attributes section = manifest.getAttributes(packageName.replace('.', '/') + "/");
        List<@Nullable String> values = new ArrayList<>();
        for (Attributes.Name attribute : PACKAGE_ATTRIBUTES) {
            String value = section == null ? null : section.getValue(attribute);
            values.add(value == null ? manifest.getMainAttributes().getValue(attribute) : value);
        }
        return values;
    }
}
