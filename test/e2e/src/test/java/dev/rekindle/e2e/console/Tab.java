package dev.rekindle.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** A user at a browser tab. Closing it fails if a page ran a foreign script, broke its policy or contacted another host. */
public final class Tab implements AutoCloseable {
    private static final int TIMEOUT_MILLISECONDS = 240_000;
    private static final int MAX_KEY_PRESSES = 400;
    private static final String AXE = readAxe();

    private final BrowserContext context;
    private final Page page;
    private final Input input;
    private final List<String> violations = new ArrayList<>();
    private String origin = "";
    private int actions;

    /** How the user operates the page. Text is typed in both cases. */
    public enum Input {
        MOUSE,
        KEYBOARD
    }

    Tab(BrowserContext context, Input input) {
        this.context = context;
        this.input = input;
        this.page = context.newPage();
        page.setDefaultTimeout(Integer.getInteger("rekindle.browser.timeout", TIMEOUT_MILLISECONDS));
        page.onPageError(violations::add);
        page.onDialog(dialog -> {
            violations.add("a dialog: " + dialog.message());
            dialog.dismiss();
        });
        page.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                violations.add(message.text());
            }
        });
        page.onRequest(request -> {
            if (!request.url().matches("(http://(127\\.0\\.0\\.1|localhost):|file:|data:).*")) {
                violations.add("a request to " + request.url());
            }
        });
    }

    public Page page() {
        return page;
    }

    /** Returns the number of clicks, or of key presses other than text. */
    public int actions() {
        return actions;
    }

    public Tab signIn(String url, String secret) {
        origin = url.replaceFirst("/$", "");
        page.navigate(url);
        page.locator("[name=secret]").fill(secret);
        page.keyboard().press("Enter");
        awaitText("header", "Sign out");
        return settle();
    }

    public Tab open(String path) {
        page.navigate(origin + path);
        return settle();
    }

    /** Waits until the page lacks nothing that a busy API server has yet to send. */
    public Tab settle() {
        await(
                "main",
                page.locator("main")
                        .filter(new Locator.FilterOptions()
                                .setHasNotText(Pattern.compile("API server.* has not (answered|sent)"))));
        return this;
    }

    public Tab awaitText(String selector, String text) {
        await(
                text + " in " + selector,
                page.locator(selector)
                        .filter(new Locator.FilterOptions()
                                .setHasText(Pattern.compile(text.replaceAll("[\\\\^$.|?*+()\\[\\]{}]", "\\\\$0")))));
        return this;
    }

    private void await(String what, Locator locator) {
        try {
            locator.first().waitFor();
        } catch (TimeoutError e) {
            throw new AssertionError("no " + what + " at " + page.url() + ":\n" + text("body"), e);
        }
    }

    public String text(String selector) {
        return page.locator(selector).innerText();
    }

    /** Returns the names of the links and buttons below the header. */
    public List<String> controls() {
        return page.locator("main a, main button").allTextContents().stream()
                .map(String::strip)
                .toList();
    }

    /** Follows a link or submits a form, and waits for the next page. */
    public Tab follow(String name) {
        Locator control = control(name);
        page.evaluate("document.documentElement.dataset.left = true");
        activate(control);
        await("page after " + name, page.locator("html:not([data-left]).scripted"));
        return settle();
    }

    /** Presses a button that stays on the page. */
    public Tab press(String name) {
        activate(control(name));
        return this;
    }

    public Tab expand(String summary) {
        activate(page.locator("summary").getByText(summary));
        return this;
    }

    private Locator control(String name) {
        var exact = new Page.GetByRoleOptions().setName(name).setExact(true);
        Locator control = page.getByRole(AriaRole.LINK, exact)
                .or(page.getByRole(AriaRole.BUTTON, exact))
                .first();
        await("control '" + name + "'", control);
        return control;
    }

    private void activate(Locator control) {
        if (input == Input.MOUSE) {
            click(control);
        } else {
            tabTo(control);
            key("Enter");
        }
    }

    /** Chooses a radio button by the start of its label. */
    public Tab choose(String label) {
        Locator radio =
                page.getByRole(AriaRole.RADIO, new Page.GetByRoleOptions().setName(Pattern.compile("^" + label)));
        await("choice '" + label + "'", radio);
        if (input == Input.MOUSE) {
            click(radio);
        } else {
            tabTo(page.locator("[name=" + radio.getAttribute("name") + "]"));
            key("Space");
            repeatKey("ArrowDown", radio::isChecked);
        }
        return this;
    }

    public Tab select(String field, String value) {
        Locator list = page.locator("select[name=" + field + "]");
        if (input == Input.MOUSE) {
            list.selectOption(value);
            actions += 2;
        } else {
            tabTo(list);
            key("Home");
            repeatKey("ArrowDown", () -> list.inputValue().equals(value));
        }
        return this;
    }

    /** Replaces the text of a field. */
    public Tab type(String field, String text) {
        Locator box = page.locator("input[name=" + field + "]");
        await("field " + field, box);
        if (input == Input.MOUSE) {
            box.click(new Locator.ClickOptions().setPosition(20, 15));
            actions++;
        } else {
            tabTo(box);
        }
        page.keyboard().press("Control+A");
        page.keyboard().type(text);
        return this;
    }

    private void click(Locator control) {
        control.click();
        actions++;
    }

    private void tabTo(Locator target) {
        repeatKey("Tab", () -> (Boolean) target.evaluateAll("all => all.includes(document.activeElement)"));
    }

    private void repeatKey(String key, BooleanSupplier done) {
        for (int presses = 0; !done.getAsBoolean(); presses++) {
            assertThat(presses).as("presses of %s at %s", key, page.url()).isLessThan(MAX_KEY_PRESSES);
            key(key);
        }
    }

    private void key(String key) {
        page.keyboard().press(key);
        actions++;
    }

    public String clipboard() {
        awaitText("#copy", "Copied.");
        return String.valueOf(page.evaluate("navigator.clipboard.readText()"));
    }

    /** Sends a form as a page would, also if the page has no button for it. Returns the status and the page's text. */
    public String post(String path, Map<String, String> fields) {
        return String.valueOf(page.evaluate("""
                async ([path, fields]) => {
                  const token = document.querySelector("[name=token]").value;
                  const response = await fetch(path, {method: "POST", body: new URLSearchParams({token, ...fields})});
                  const page = new DOMParser().parseFromString(await response.text(), "text/html");
                  return response.status + " " + page.querySelector("main").textContent.replace(/\\s+/g, " ");
                }""", List.of(path, fields)));
    }

    /** Runs all rules of axe-core in the light theme on a wide screen and in the dark theme on a phone. */
    public Tab assertAccessible() {
        page.evaluate(AXE);
        assertAccessible(ColorScheme.DARK, 360);
        assertAccessible(ColorScheme.LIGHT, 1280);
        return this;
    }

    private void assertAccessible(ColorScheme theme, int width) {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(theme));
        page.setViewportSize(width, 800);
        assertThat((List<?>) page.evaluate("""
                        async () => {
                          const result = await axe.run({preload: false, resultTypes: ["violations"]});
                          if (result.passes.length === 0) return ["axe checked nothing"];
                          return result.violations.map(found => found.id + ": " + found.nodes[0].html + " " + found.nodes[0].failureSummary);
                        }"""))
                .as("findings of axe-core at %s, %s", page.url(), theme)
                .isEmpty();
        assertThat((Integer) page.evaluate("document.documentElement.scrollWidth"))
                .as("width of %s", page.url())
                .isLessThanOrEqualTo(width);
    }

    /** Writes the pictures of the docs if the tests run with {@code -Drekindle.docs=write}. */
    public Tab screenshot(String name) {
        if (System.getProperty("rekindle.docs", "").equals("write")) {
            for (ColorScheme theme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
                page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(theme));
                page.screenshot(new Page.ScreenshotOptions()
                        .setFullPage(true)
                        .setPath(Path.of("../../docs/images/console-%s-%s.png"
                                .formatted(name, theme.name().toLowerCase(Locale.ROOT)))));
            }
        }
        return this;
    }

    private static String readAxe() {
        try (InputStream in = requireNonNull(Tab.class.getResourceAsStream("/axe.min.js"))) {
            return new String(in.readAllBytes(), UTF_8) + "; null";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        context.close();
        assertThat(violations).isEmpty();
    }
}
