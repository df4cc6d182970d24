package dev.rekindle.common.names;

/** Recognizes etcd by a container's name and image. */
public final class EtcdContainers {
    private static final String ETCD = "etcd";

    private EtcdContainers() {}

    /** Returns whether a container seems to run etcd. */
    public static boolean runsEtcd(String name, String image) {
        return name.equals(ETCD) || isVariant(image);
    }

    /** Returns whether the image is etcd's or a variant of it, such as {@code etcd-fips}. */
    public static boolean isVariant(String image) {
        return image.substring(image.lastIndexOf('/') + 1).startsWith(ETCD);
    }

    /** Returns whether the image is named exactly {@code etcd}. Deployments need this test, because they also run {@code etcd-operator}. */
    public static boolean isPlain(String image) {
        return image.matches("(.*/)?etcd([:@][^/]*)?");
    }
}
