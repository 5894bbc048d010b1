package org.eclipse.aether;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.aether.RepositorySystemSession.CloseableSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.collection.CollectResult;
import org.eclipse.aether.collection.DependencyCollectionException;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.impl.ArtifactDescriptorReader;
import org.eclipse.aether.impl.VersionRangeResolver;
import org.eclipse.aether.resolution.ArtifactDescriptorException;
import org.eclipse.aether.resolution.ArtifactDescriptorRequest;
import org.eclipse.aether.resolution.ArtifactDescriptorResult;
import org.eclipse.aether.resolution.VersionRangeRequest;
import org.eclipse.aether.resolution.VersionRangeResolutionException;
import org.eclipse.aether.resolution.VersionRangeResult;
import org.eclipse.aether.supplier.RepositorySystemSupplier;
import org.eclipse.aether.supplier.SessionBuilderSupplier;
import org.eclipse.aether.util.version.GenericVersionScheme;
import org.eclipse.aether.version.InvalidVersionSpecificationException;

class BreadthFirstCollectorTest {
    /** The graph has diamonds, ranges, classifiers, a relocation, an empty range and an unreadable descriptor. */
    private static final Map<String, List<String>> GRAPH = Map.of(
            "app", List.of("web:1", "db:1", "db:jar:tests:1", "old:1"),
            "tool", List.of("util:[1,3]", "db:[1,2]"),
            "mixed", List.of("left:1", "right:1"),
            "left", List.of("util:[1,3]"),
            "right", List.of("util:2"),
            "faulty", List.of("web:1", "broken:1", "broken:jar:tests:1", "log:[7,8]"),
            "web", List.of("core:1", "util:[2,3]"),
            "db", List.of("core:2", "util:[1,3]"),
            "util", List.of("text:1"));

    @SimTest(strict = true, interleaveFields = true)
    void concurrent_collections_can_share_a_session(Sim sim) {
        compare(sim, 2, "app", "tool");
    }

    @SimTest(strict = true)
    void a_range_and_a_fixed_version_give_a_repeatable_graph(Sim sim) {
        compare(sim, 1, "mixed");
    }

    @SimTest(strict = true)
    void an_unreadable_descriptor_gives_a_repeatable_partial_result(Sim sim) {
        compare(sim, 1, "faulty");
    }

    /** Compares the results of parallel collectors with the result of a collector that has one thread. */
    private static void compare(Sim sim, int callers, String... names) {
        sim.workload("app", () -> {
                    RepositorySystem system = new RepositorySystemSupplier() {
                        @Override
                        protected ArtifactDescriptorReader createArtifactDescriptorReader() {
                            return (session, request) -> descriptor(request);
                        }

                        @Override
                        protected VersionRangeResolver createVersionRangeResolver() {
                            return (session, request) -> versions(request);
                        }
                    }.get();
                    Map<String, CollectResult> references = new ConcurrentHashMap<>();
                    for (String root : names) {
                        try (CloseableSession session = session(system, 1)) {
                            references.put(root, collect(system, session, root));
                        }
                    }
                    return id -> {
                        Random random = new Random();
                        try (CloseableSession session = session(system, 2 + random.nextInt(3))) {
                            List<String> roots = random.ints(callers, 0, names.length)
                                    .mapToObj(i -> names[i])
                                    .toList();
                            var results = roots.stream()
                                    .map(root -> CompletableFuture.supplyAsync(
                                            () -> collect(system, session, root), task -> new Thread(task).start()))
                                    .toList();
                            results.forEach(CompletableFuture::join);
                            for (int i = 0; i < callers; i++) {
                                CollectResult actual = results.get(i).get();
                                CollectResult expected = references.get(roots.get(i));
                                assertThat(actual.getExceptions().isEmpty())
                                        .as("success, given the errors %s", actual.getExceptions())
                                        .isEqualTo(!roots.get(i).equals("faulty"));
                                assertThat(render(actual.getRoot()))
                                        .as("collected graph")
                                        .isEqualTo(render(expected.getRoot()));
                            }
                        }
                    };
                })
                .threads(1);
        sim.run();
    }

    /** The session does not resolve conflicts, so the graph shows every node that the collector creates. */
    private static CloseableSession session(RepositorySystem system, int threads) {
        return new SessionBuilderSupplier(system)
                .get()
                .withLocalRepositoryBaseDirectories(Path.of(System.getProperty("java.io.tmpdir"), "empty-repository"))
                .setCache(new DefaultRepositoryCache())
                .setDependencyGraphTransformer(null)
                .setConfigProperty("aether.dependencyCollector.impl", "bf")
                .setConfigProperty("aether.dependencyCollector.bf.threads", threads)
                .build();
    }

    private static CollectResult collect(RepositorySystem system, RepositorySystemSession session, String root) {
        try {
            return system.collectDependencies(session, new CollectRequest(dependency(root + ":1"), List.of()));
        } catch (DependencyCollectionException e) {
            return e.getResult();
        }
    }

    private static String render(DependencyNode node) {
        return node.getDependency() + " from " + node.getVersionConstraint() + " "
                + node.getChildren().stream()
                        .map(BreadthFirstCollectorTest::render)
                        .toList();
    }

    private static Dependency dependency(String coordinates) {
        return new Dependency(new DefaultArtifact("test:" + coordinates), "compile");
    }

    private static ArtifactDescriptorResult descriptor(ArtifactDescriptorRequest request)
            throws ArtifactDescriptorException {
        Artifact artifact = request.getArtifact();
        ArtifactDescriptorResult result = new ArtifactDescriptorResult(request).setArtifact(artifact);
        if (artifact.getArtifactId().equals("broken")) {
            throw new ArtifactDescriptorException(result, "unreadable descriptor");
        } else if (artifact.getArtifactId().equals("old")) {
            result.addRelocation(artifact).setArtifact(new DefaultArtifact("test:renamed:1"));
        }
        result.addManagedDependency(dependency("text:2"));
        GRAPH.getOrDefault(result.getArtifact().getArtifactId(), List.of())
                .forEach(child -> result.addDependency(dependency(child)));
        return result;
    }

    private static VersionRangeResult versions(VersionRangeRequest request) throws VersionRangeResolutionException {
        VersionRangeResult result = new VersionRangeResult(request);
        GenericVersionScheme scheme = new GenericVersionScheme();
        try {
            result.setVersionConstraint(
                    scheme.parseVersionConstraint(request.getArtifact().getVersion()));
            for (String version : List.of("1", "2", "3")) {
                if (result.getVersionConstraint().containsVersion(scheme.parseVersion(version))) {
                    result.addVersion(scheme.parseVersion(version));
                }
            }
            return result;
        } catch (InvalidVersionSpecificationException e) {
            throw new VersionRangeResolutionException(result.addException(e));
        }
    }
}
