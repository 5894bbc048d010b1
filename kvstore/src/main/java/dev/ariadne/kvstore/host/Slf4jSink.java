package dev.ariadne.kvstore.host;

import dev.ariadne.raft.wiring.NodeLog;
import java.lang.System.Logger.Level;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Writes the operational log of a node to SLF4J, with the fields as key-value pairs. */
record Slf4jSink(long node) implements NodeLog.Sink {
    private static final Logger LOG = LoggerFactory.getLogger("ariadne");

    @Override
    public void write(Level level, String message, Map<String, Object> fields) {
        LoggingEventBuilder line = (level == Level.INFO ? LOG.atInfo() : LOG.atWarn()).addKeyValue("node", node);
        for (Map.Entry<String, Object> field : fields.entrySet()) {
            line = line.addKeyValue(field.getKey(), field.getValue());
        }
        line.log(message);
    }
}
