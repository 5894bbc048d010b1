package dev.ariadne.sim.suite;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import dev.ariadne.sim.text.Secrets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;

class MaskingListenerTest {
    @Test
    void only_an_exception_with_a_secret_is_replaced() {
        Secrets.learnSetting("TENANT", "Hw4-Lq9z-Rb27");
        Throwable harmless = new IllegalStateException("closed");
        Throwable leaking = new AssertionError("no login", new IOException("as Hw4-Lq9z-Rb27"));
        leaking.addSuppressed(new IOException("as Hw4-Lq9z-Rb27"));
        List<Throwable> received = new ArrayList<>();
        MaskingListener listener = new MaskingListener(new EngineExecutionListener() {
            @Override
            public void executionFinished(TestDescriptor test, TestExecutionResult result) {
                received.add(result.getThrowable().orElseThrow());
            }
        });
        TestDescriptor test = new EngineDescriptor(UniqueId.forEngine("any"), "any");
        listener.executionFinished(test, TestExecutionResult.failed(harmless));
        listener.executionFinished(test, TestExecutionResult.failed(leaking));
        assertThat(received.get(0)).isSameAs(harmless);
        assertThat(received.get(1)).isInstanceOf(AssertionError.class);
        assertThat(Throwables.getStackTraceAsString(received.get(1)))
                .contains("no login", "IOException: as ***TENANT***")
                .doesNotContain("Lq9z");
    }
}
