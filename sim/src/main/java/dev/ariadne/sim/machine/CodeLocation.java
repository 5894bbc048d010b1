package dev.ariadne.sim.machine;

import com.google.common.base.CharMatcher;
import java.io.FilePermission;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.security.PermissionCollection;
import java.security.Permissions;
import java.security.cert.Certificate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/** A jar or directory of the class path, with the manifest that describes its packages. */
final class CodeLocation {
    private static final String JAR = "jar:";
    private static final String JAR_END = "!/";

    private final @Nullable URL url;
    private final Manifest manifest;

    /** @param root the result of {@link #rootOf}, or an empty string if the location is unknown */
    CodeLocation(String root) {
        boolean isJar = root.startsWith(JAR) && root.endsWith(JAR_END);
        url = parse(isJar ? root.substring(JAR.length(), root.length() - JAR_END.length()) : root);
        manifest = isJar ? read(parse(root + JarFile.MANIFEST_NAME)) : new Manifest();
    }

    /** Returns the URL of the jar's root or of the directory in which a resource was found. */
    static String rootOf(URL resource, String name) {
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

    boolean isDirectory() {
        return url != null && url.getProtocol().equals("file") && url.getPath().endsWith("/");
    }

    CodeSource codeSource() {
        return new CodeSource(url, (Certificate @Nullable []) null);
    }

    /** Returns the permissions that the JDK's application class loader grants to code from this location. */
    PermissionCollection permissions() {
        Permissions permissions = new Permissions();
        permissions.add(new RuntimePermission("exitVM"));
        if (url != null && url.getProtocol().equals("file")) {
            String path = URLDecoder.decode(url.getPath().replace("+", "%2B"), StandardCharsets.UTF_8);
            permissions.add(new FilePermission(path.endsWith("/") ? path + "-" : path, "read"));
        }
        return permissions;
    }

    /** Returns an attribute from the manifest's section for a package, or else from its main section. */
    @Nullable
    String attribute(String packageName, Attributes.Name name) {
        Attributes section = manifest.getAttributes(packageName.replace('.', '/') + "/");
        String value = section == null ? null : section.getValue(name);
        return value == null ? manifest.getMainAttributes().getValue(name) : value;
    }
}
