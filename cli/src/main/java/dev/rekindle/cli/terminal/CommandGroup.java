package dev.rekindle.cli.terminal;

import java.util.List;

/** A command that only has subcommands, such as {@code rekindle snapshot}. */
public interface CommandGroup {
    /** Returns new instances of the subcommands, in the order of the help. */
    List<Object> subcommands();
}
