package dev.rekindle.kubectl.view;

/** Something that needs attention, and the command to start with. */
public record Trouble(String message, String next) {}
