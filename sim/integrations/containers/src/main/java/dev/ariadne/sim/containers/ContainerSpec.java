package dev.ariadne.sim.containers;

import java.util.List;
import java.util.Map;

/**
 * The settings with which a test has created a container.
 *
 * @param command the arguments that follow the image's entry point
 * @param files the files that were copied or mounted into the container, by absolute path
 */
public record ContainerSpec(
        String image, List<String> command, Map<String, String> environment, Map<String, ContainerFile> files) {}
