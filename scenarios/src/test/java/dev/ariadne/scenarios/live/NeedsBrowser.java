package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Assumptions;

/** The precondition of the tests that use a {@link Browser}. */
final class NeedsBrowser {
    private NeedsBrowser() {}

    /** Skips the test if no browser is installed. With {@code -Dservers.required=true}, as in CI, the test fails instead. */
    static void check() {
        if (Browser.executable().isEmpty()) {
            String reason = "Chromium is not on the PATH; .ci/setup/browser installs it";
            assertThat(Boolean.getBoolean("servers.required")).as(reason).isFalse();
            Assumptions.abort(reason);
        }
    }
}
