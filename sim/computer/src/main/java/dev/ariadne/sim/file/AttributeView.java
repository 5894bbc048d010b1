package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.hook.process.PermissionChecks;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.ProviderMismatchException;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads and changes the attributes of the file at a path. */
record AttributeView(SimFiles files, String path, boolean follows, String name) implements PosixFileAttributeView {
    @Override
    public SimAttributes readAttributes() throws IOException {
        PermissionChecks.read(path);
        if (!name.equals("basic")) {
            PermissionChecks.runtime("accessUserInformation");
        }
        return Lookups.run(() -> files.attributes(path, follows));
    }

    @Override
    public void setTimes(@Nullable FileTime modified, @Nullable FileTime accessed, @Nullable FileTime created)
            throws IOException {
        change(stamps -> new Stamps(
                created == null ? stamps.createdMillis() : created.toMillis(),
                modified == null ? stamps.modifiedMillis() : modified.toMillis(),
                accessed == null ? stamps.accessedMillis() : accessed.toMillis(),
                stamps.permissions()));
    }

    @Override
    public void setPermissions(Set<PosixFilePermission> permissions) throws IOException {
        PermissionChecks.runtime("accessUserInformation");
        change(stamps -> withMode(stamps, Modes.bits(permissions)));
    }

    private static Stamps withMode(Stamps stamps, int mode) {
        return new Stamps(stamps.createdMillis(), stamps.modifiedMillis(), stamps.accessedMillis(), mode);
    }

    private void change(UnaryOperator<Stamps> change) throws IOException {
        PermissionChecks.write(path);
        files.overlay.checkInside(path);
        files.run(() -> {
            Stamps stamps = files.tree().attributes(path, follows).stamps();
            files.tree().setStamps(path, follows, change.apply(stamps));
        });
    }

    /** Returns a view that has only the basic attributes. */
    BasicFileAttributeView basic() {
        return new BasicFileAttributeView() {
            @Override
            public String name() {
                return "basic";
            }

            @Override
            public BasicFileAttributes readAttributes() throws IOException {
                return new BasicAttributes(AttributeView.this.readAttributes());
            }

            @Override
            public void setTimes(@Nullable FileTime modified, @Nullable FileTime accessed, @Nullable FileTime created)
                    throws IOException {
                AttributeView.this.setTimes(modified, accessed, created);
            }
        };
    }

    @Override
    public UserPrincipal getOwner() throws IOException {
        return readAttributes().owner();
    }

    @Override
    public void setOwner(UserPrincipal owner) throws IOException {
        if (!(Objects.requireNonNull(owner) instanceof Accounts.Account)) {
            throw new ProviderMismatchException();
        }
        PermissionChecks.write(path);
        PermissionChecks.runtime("accessUserInformation");
        if (!files.attributes(path, follows).owner().equals(owner) && !files.isRoot) {
            throw new FileSystemException(path, null, "Operation not permitted");
        }
    }

    @Override
    public void setGroup(GroupPrincipal group) throws IOException {
        if (!(Objects.requireNonNull(group) instanceof Accounts.Group known)) {
            throw new ProviderMismatchException();
        }
        setOwner(known.user());
    }

    /** Sets an attribute of this view by name, such as {@code posix:permissions}. */
    void set(String asked, Object value) throws IOException {
        String attribute = asked.substring(asked.indexOf(':') + 1);
        if (!SimAttributes.known(name).contains(attribute)) {
            throw new IllegalArgumentException("'" + asked + "' not recognized");
        }
        switch (attribute) {
            case "lastModifiedTime" -> setTimes((FileTime) value, null, null);
            case "lastAccessTime" -> setTimes(null, (FileTime) value, null);
            case "creationTime" -> setTimes(null, null, (FileTime) value);
            case "permissions" -> change(stamps -> withMode(stamps, Modes.bits((Set<?>) value)));
            case "mode" -> change(stamps -> withMode(stamps, (Integer) value & 07777));
            case "owner" -> setOwner((UserPrincipal) value);
            case "group" -> setGroup((GroupPrincipal) value);
            case "uid", "gid" -> setOwner((Integer) value == Accounts.USER.id() ? Accounts.USER : Accounts.ROOT);
            default -> throw new IllegalArgumentException("'" + asked + "' not recognized");
        }
    }
}
