package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.abi.User;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The inode of a pipe, a socket or another open file that has no name. */
final class AnonymousInode extends Inode {
    private final @Nullable Pipe pipe;
    private int mode;

    AnonymousInode(long number, int type, @Nullable Pipe pipe) {
        super(Volume.ANONYMOUS, number, User.ID);
        this.pipe = pipe;
        mode = type | (type == Stat.S_IFSOCK ? 0777 : 0600);
    }

    @Override
    public int mode() {
        return mode;
    }

    @Override
    public @Nullable String path() {
        return null;
    }

    @Override
    public String describe() {
        return (pipe != null ? "pipe" : type() == Stat.S_IFSOCK ? "socket" : "anon_inode") + ":[" + number() + "]";
    }

    @Override
    public Description open(int flags) throws IOException {
        if (pipe == null) {
            throw Errno.ENXIO.failure();
        }
        return pipe.open(flags);
    }

    @Override
    public void setPermissions(int permissions) {
        mode = type() | permissions;
    }
}
