package dev.rekindle.controller.restore.run;

/**
 * The {@code restore-localize} images. Only the installation chooses them, in {@code config/policy/values.yaml}.
 *
 * @param usual runs as 65532, or as the pod's user
 * @param root runs as root, for an etcd that does
 */
public record LocalizeImages(String usual, String root) {}
