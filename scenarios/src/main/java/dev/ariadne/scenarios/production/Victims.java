package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.util.List;
import java.util.stream.Stream;

/** The members that a situation affects. */
enum Victims {
    LEADER,
    FOLLOWER,
    FOLLOWERS,
    ALL;

    List<Server> in(Deployment cluster) {
        Server leader = cluster.leader();
        return switch (this) {
            case LEADER -> List.of(leader);
            case FOLLOWER -> List.of(cluster.anyFollower());
            case FOLLOWERS -> cluster.followers();
            case ALL ->
                Stream.concat(Stream.of(leader), cluster.followers().stream()).toList();
        };
    }
}
