package dev.rekindle.console.page;

import java.util.function.UnaryOperator;

/**
 * The cluster that this console shows.
 *
 * @param address the API server's; it tells apart clusters whose contexts have the same name
 * @param commands adds the user's {@code --context} and the like to a kubectl command
 */
public record Site(String name, String address, UnaryOperator<String> commands) {

    /** Returns the cluster's colour, as an angle on the colour wheel. */
    public int hue() {
        // The multiplication moves similar names, such as prod-1 and prod-2, far apart.
        return Math.floorMod((address + name).hashCode() * 137L, 360);
    }

    public String command(String command) {
        return commands.apply(command);
    }
}
