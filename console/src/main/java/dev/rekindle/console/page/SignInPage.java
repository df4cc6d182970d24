package dev.rekindle.console.page;

import java.util.Optional;

/**
 * The form for a one-time code or a token.
 *
 * @param returnPath the page to open afterwards
 */
public record SignInPage(boolean byToken, String returnPath, Optional<Problem> problem) {}
