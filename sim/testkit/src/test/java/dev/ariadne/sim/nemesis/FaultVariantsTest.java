package dev.ariadne.sim.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultVariantsTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            crash node=1 kind=PROCESS_KILL down=9; 1; 9
            partition sides=1,2|3 for=9; 1 2 3; 9
            clog links=1>2,2>1 for=9; 1 2; 9
            hang target=leader heard=1 then=2 for=9; ''; 9
            reset one=3 other=1; 3 1; -1
            skip-clock node=2 by=9; 2; -1
            at-site node=1 site=A.b:7 nth=4 inject=cut-link from=2 to=1 for=9; 1 2; 9
            """)
    void fault_knows_its_nodes_and_its_duration(String line, String nodes, long duration) {
        Fault fault = FaultText.read(line);

        assertThat(fault.nodes().stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .isEqualTo(nodes);
        assertThat(fault.duration().orElse(-1)).isEqualTo(duration);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            partition sides=1|2,3 for=9; partition sides=2|1,3 for=5
            cut links=1>3,3>2 for=9; cut links=2>3,3>1 for=5
            fail-disk node=1 call=SYNC times=1 for=9; fail-disk node=2 call=SYNC times=1 for=5
            black-hole from=1 to=2; black-hole from=2 to=1
            at-site node=1 site=A.b:1 nth=1 inject=stop node=1 down=9; at-site node=2 site=A.b:1 nth=1 inject=stop node=2 down=5
            """)
    void variant_changes_only_the_nodes_and_the_duration(String line, String variant) {
        Fault swapped = FaultVariants.swapNodes(FaultText.read(line), 1, 2);

        assertThat(FaultVariants.withDuration(swapped, 5)).isEqualTo(FaultText.read(variant));
    }
}
