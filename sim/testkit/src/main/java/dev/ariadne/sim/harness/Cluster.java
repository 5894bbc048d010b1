package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.machine.Machine;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Servers that run the same program. The nodes of a cluster named {@code kv} have the host names {@code kv1}, {@code kv2} and so on. */
public final class Cluster {
    private final List<Machine> machines;

    Cluster(List<Machine> machines) {
        this.machines = List.copyOf(machines);
    }

    /** One server of a cluster, with the values that its configuration needs. */
    public final class Node {
        private final int index;

        private Node(int index) {
            this.index = index;
        }

        /** Returns this node's number, counted from 1. */
        public int index() {
            return index;
        }

        /** Returns the host name. */
        public String name() {
            return machine().name();
        }

        public Machine machine() {
            return machines.get(index - 1);
        }

        /** Returns {@code host:port} for each of the other nodes, separated by commas. */
        public String peers(int port) {
            return nodes().stream()
                    .filter(other -> other.index != index)
                    .map(other -> other.name() + ":" + port)
                    .collect(Collectors.joining(","));
        }

        /** Returns the cluster to which this node belongs. */
        public Cluster cluster() {
            return Cluster.this;
        }
    }

    /** Returns the machine of the node with the given number, counted from 1. */
    public Machine machine(int index) {
        checkArgument(
                index >= 1 && index <= machines.size(),
                "The nodes are numbered from 1 to %s, but the index is %s.",
                machines.size(),
                index);
        return machines.get(index - 1);
    }

    public List<Machine> machines() {
        return machines;
    }

    /** Returns {@code host:port} for each node, separated by commas. */
    public String addresses(int port) {
        return join(node -> node.name() + ":" + port);
    }

    /** Applies a function to each node, and joins the results with commas. */
    public String join(Function<Node, String> text) {
        return nodes().stream().map(text).collect(Collectors.joining(","));
    }

    /** Configures each node, for example with files, properties or a {@linkplain Machine#setup(Class, String...) setup step}. */
    public Cluster forEach(Consumer<Node> action) {
        nodes().forEach(action);
        return this;
    }

    /** Calls {@link Machine#readyOnPort} on each node. */
    public Cluster readyOnPort(int port) {
        return forEach(node -> node.machine().readyOnPort(port));
    }

    /** Calls {@link Machine#readyOnLog(String)} on each node. */
    public Cluster readyOnLog(String text) {
        return forEach(node -> node.machine().readyOnLog(text));
    }

    /** Calls {@link Machine#readyOnHttp} on each node. */
    public Cluster readyOnHttp(int port, String path) {
        return forEach(node -> node.machine().readyOnHttp(port, path));
    }

    /** Calls {@link Machine#setup(Class, String...)} on each node. */
    public Cluster setup(Class<?> mainClass, String... arguments) {
        return forEach(node -> node.machine().setup(mainClass, arguments));
    }

    /** Calls {@link Machine#mustStayUp} on each node. */
    public Cluster mustStayUp() {
        return forEach(node -> node.machine().mustStayUp());
    }

    private List<Node> nodes() {
        return IntStream.rangeClosed(1, machines.size()).mapToObj(Node::new).toList();
    }
}
