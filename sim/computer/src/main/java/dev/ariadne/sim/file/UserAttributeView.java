package dev.ariadne.sim.file;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.hook.process.PermissionChecks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The extended attributes of a file. */
record UserAttributeView(SimFiles files, String path, boolean follows) implements UserDefinedFileAttributeView {
    @Override
    public String name() {
        return "user";
    }

    private Map<String, byte[]> all() throws IOException {
        PermissionChecks.read(path);
        PermissionChecks.runtime("accessUserDefinedAttributes");
        return files.overlay.external(path) != null
                ? ImmutableMap.of()
                : files.call(() -> files.tree().userAttributes(path, follows));
    }

    private byte[] value(String name) throws IOException {
        byte[] value = all().get(Objects.requireNonNull(name, "'name' is null"));
        if (value == null) {
            throw new FileSystemException(
                    path, null, "Error reading extended attribute '" + name + "': No data available");
        }
        return value;
    }

    @Override
    public List<String> list() throws IOException {
        return List.copyOf(all().keySet());
    }

    @Override
    public int size(String name) throws IOException {
        return value(name).length;
    }

    @Override
    public int read(String name, ByteBuffer into) throws IOException {
        checkArgument(!into.isReadOnly(), "Read-only buffer");
        byte[] value = value(name);
        if (value.length > into.remaining()) {
            throw new FileSystemException(
                    path, null, "Error reading extended attribute '" + name + "': Insufficient space in buffer");
        }
        into.put(value);
        return value.length;
    }

    @Override
    public int write(String name, ByteBuffer from) throws IOException {
        Objects.requireNonNull(name, "'name' is null");
        byte[] value = new byte[from.remaining()];
        checkWritable();
        from.get(value);
        files.run(() -> files.tree().setUserAttribute(path, follows, name, value));
        return value.length;
    }

    @Override
    public void delete(String name) throws IOException {
        Objects.requireNonNull(name, "'name' is null");
        checkWritable();
        files.run(() -> files.tree().setUserAttribute(path, follows, name, null));
    }

    private void checkWritable() throws IOException {
        PermissionChecks.write(path);
        PermissionChecks.runtime("accessUserDefinedAttributes");
        files.overlay.checkInside(path);
    }

    /** Returns the attributes whose names are in the given comma-separated list. */
    Map<String, Object> named(String names) throws IOException {
        List<String> wanted = List.of(names.split(",", -1));
        Map<String, Object> found = new LinkedHashMap<>();
        for (String name : wanted.contains("*") ? list() : wanted) {
            found.put(name, value(name).clone());
        }
        return found;
    }
}
