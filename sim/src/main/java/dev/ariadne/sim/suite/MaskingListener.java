package dev.ariadne.sim.suite;

import dev.ariadne.sim.junit.launch.MaskedException;
import dev.ariadne.sim.text.Secrets;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;

/** Passes the results of tests to the build without their {@link Secrets}. */
record MaskingListener(EngineExecutionListener build) implements EngineExecutionListener {
    @Override
    public void dynamicTestRegistered(TestDescriptor test) {
        build.dynamicTestRegistered(test);
    }

    @Override
    public void executionStarted(TestDescriptor test) {
        build.executionStarted(test);
    }

    @Override
    public void executionSkipped(TestDescriptor test, String reason) {
        build.executionSkipped(test, Secrets.mask(reason));
    }

    @Override
    public void executionFinished(TestDescriptor test, TestExecutionResult result) {
        Throwable thrown = result.getThrowable().map(MaskedException::of).orElse(null);
        build.executionFinished(
                test,
                switch (result.getStatus()) {
                    case SUCCESSFUL -> result;
                    case ABORTED -> TestExecutionResult.aborted(thrown);
                    case FAILED -> TestExecutionResult.failed(thrown);
                });
    }
}
