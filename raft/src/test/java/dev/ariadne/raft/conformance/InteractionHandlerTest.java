package dev.ariadne.raft.conformance;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests the runner of etcd's data files on cases that those files do not cover. */
class InteractionHandlerTest {
    @Test
    void messages_to_a_node_that_does_not_exist_yet_can_be_dropped() throws IOException {
        run("""
                log-level none
                ----
                ok

                add-nodes 2 voters=(1,2,3) index=2
                ----
                ok

                campaign 1
                ----
                ok

                process-ready 1
                ----
                ok

                log-level info
                ----
                ok

                deliver-msgs drop=(3)
                ----
                dropped: 1->3 MsgVote Term:1 Log:1/2

                deliver-msgs drop=(3)
                ----
                no messages
                """);
    }

    @Test
    void forwarded_proposal_is_printed_without_term_and_index() throws IOException {
        run("""
                log-level none
                ----
                ok

                add-nodes 2 voters=(1,2) index=2
                ----
                ok

                campaign 1
                ----
                ok

                stabilize
                ----
                ok

                propose 2 word
                ----
                ok

                process-ready 2
                ----
                ok

                log-level info
                ----
                ok

                deliver-msgs 1
                ----
                2->1 MsgProp Term:0 Log:0/0 Entries:[0/0 EntryNormal "word"]
                """);
    }

    private static void run(String script) throws IOException {
        InteractionHandler handler = new InteractionHandler();
        for (Directive directive : DataDriven.parse("script", script)) {
            DataDriven.check(directive, handler);
        }
    }
}
