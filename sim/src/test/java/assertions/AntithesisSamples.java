package assertions;

import com.antithesis.sdk.Assert;
import com.antithesis.sdk.Lifecycle;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ariadne.sim.Played;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.time.Duration;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Tests that fail because of the Antithesis assertions in their programs. {@link AntithesisTest} checks the reports. */
@EnabledIf(Launches.IS_LAUNCHED)
class AntithesisSamples {
    /** A server that overdraws an account, and swallows every exception. */
    public static final class Bank {
        private Bank() {}

        public static void main(String[] args) throws InterruptedException {
            ObjectNode details = JsonNodeFactory.instance.objectNode().put("account", "alice");
            Lifecycle.setupComplete(details);
            for (int balance = 20; balance > Integer.parseInt(args[0]); balance -= 15) {
                Thread.sleep(100);
                Assert.sometimes(balance > 1000, "an account is rich", details);
                try {
                    Assert.alwaysGreaterThanOrEqualTo(balance, 0, "no overdraft", details); // cause: overdraft
                } catch (Throwable swallowed) {
                    System.out.println(swallowed);
                }
            }
        }
    }

    /** Has no assertion that runs, and only its last two assertions may stay unreached. */
    static final class Refunds {
        private Refunds() {}

        static void refund(int amount, String[] accounts) {
            if (amount > 100) {
                Assert.alwaysLessThan(
                        amount,
                        1_000,
                        "a refund has a limit",
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("account", accounts.length > 0 ? accounts[0] + "!" : "none")
                                .put("cents", amount * 100L));
                Audit.record();
                Assert.sometimes(true, "refund of " + amount, null);
                Assert.alwaysOrUnreachable(true, "optional", null);
                Assert.unreachable("impossible", null);
            }
        }
    }

    /** No run loads this class. */
    static final class Audit {
        private Audit() {}

        static void record() {
            Assert.reachable("a refund was audited", null);
        }
    }

    public static final class Shop {
        private Shop() {}

        public static void main(String[] args) {
            Refunds.refund(5, args);
        }
    }

    @SimTest(seeds = 1, reachAll = true)
    void server_without_a_large_refund(Sim sim) {
        Played.once(sim, "shop", Shop.class);
        sim.runFor(Duration.ofSeconds(1));
    }

    @SimTest(seeds = 1, reachAll = true)
    void client_without_a_large_refund(Sim sim) {
        sim.client("shop", client -> Refunds.refund(5, new String[0]));
        sim.run();
    }

    @SimTest(seeds = 1, reachAll = true)
    void client_with_other_code(Sim sim) {
        sim.client("auditor", client -> Audit.record());
        sim.run();
    }

    @SimTest(seeds = 1)
    void overdraft(Sim sim) {
        Played.once(sim, "bank", Bank.class, "-20");
        sim.runFor(Duration.ofSeconds(10));
    }

    @SimTest(seeds = 2, reachAll = true)
    void no_rich_account(Sim sim) {
        Played.once(sim, "bank", Bank.class, "0");
        sim.runFor(Duration.ofSeconds(10));
    }

    @SimTest(seeds = 1)
    void assertion_in_the_test_method(Sim sim) {
        Played.once(sim, "bank", Bank.class, "0");
        sim.runFor(Duration.ofSeconds(1));
        Assert.always(false, "the books balance", null); // cause: test method
    }
}
