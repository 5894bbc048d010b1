package dev.ariadne.sim.containers;

import java.util.List;
import java.util.Map;

/**
 * The configuration of a container.
 *
 * @param command the arguments that follow the image's entry point
 * @param files the contents of the files that were copied or mounted into the container, by absolute path
 */
public record ContainerSpec(List<String> command, Map<String, String> environment, Map<String, String> files) {}
