package dev.ariadne.sim.stack;

import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The multicast groups that one UDP socket has joined, with their source filters. */
@Internal
public final class Memberships {
    /**
     * A group on one interface.
     *
     * @param onLoopback true for the loopback interface, false for the interface that leads to other hosts
     */
    public record Group(IpAddress address, boolean onLoopback) {}

    /** @param source the only accepted source, or null to accept all sources that are not blocked */
    private record Membership(Group group, @Nullable IpAddress source, TreeSet<IpAddress> blocked) {}

    private final List<Membership> all = new ArrayList<>(0);

    /** Joins a group, for one source or, if {@code source} is null, for all sources. */
    public void join(Group group, @Nullable IpAddress source) throws BindException {
        if (find(group, source) != null) {
            throw new BindException("Address already in use");
        }
        all.add(new Membership(group, source, new TreeSet<>()));
    }

    public void leave(Group group, @Nullable IpAddress source) throws BindException {
        all.remove(existing(group, source));
    }

    /** Blocks or unblocks one source of a group that was joined for all sources. */
    public void block(Group group, IpAddress source, boolean isBlocked) throws BindException {
        TreeSet<IpAddress> blocked = existing(group, null).blocked();
        if (isBlocked) {
            blocked.add(source);
        } else {
            blocked.remove(source);
        }
    }

    boolean accepts(Group group, IpAddress source) {
        Membership anySource = find(group, null);
        return anySource != null ? !anySource.blocked().contains(source) : find(group, source) != null;
    }

    private Membership existing(Group group, @Nullable IpAddress source) throws BindException {
        Membership found = find(group, source);
        if (found == null) {
            throw new BindException("Cannot assign requested address");
        }
        return found;
    }

    private @Nullable Membership find(Group group, @Nullable IpAddress source) {
        for (Membership each : all) {
            if (each.group().equals(group) && (source == null ? each.source() == null : source.equals(each.source()))) {
                return each;
            }
        }
        return null;
    }
}
