import static io.nflow.engine.workflow.definition.WorkflowStateType.end;
import static io.nflow.engine.workflow.definition.WorkflowStateType.manual;
import static io.nflow.engine.workflow.definition.WorkflowStateType.start;

import io.nflow.engine.NflowEngine;
import io.nflow.engine.config.db.PgDatabaseConfiguration.PostgreSQLVariants;
import io.nflow.engine.workflow.curated.State;
import io.nflow.engine.workflow.definition.NextAction;
import io.nflow.engine.workflow.definition.StateExecution;
import io.nflow.engine.workflow.definition.WorkflowDefinition;
import io.nflow.engine.workflow.instance.WorkflowInstance;
import java.util.List;
import org.joda.time.DateTime;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Runs two workflows that each add an invoice workflow. The arguments are the JDBC URL of an empty PostgreSQL database,
 * with its user as a parameter, and one of control, lost-poll and duplicate-id.
 */
public class StuckWorkflows {
    private static final State BEGIN = new State("begin", start);
    private static final State DONE = new State("done", end);
    private static final State ERROR = new State("error", manual);

    public static void main(String[] arguments) throws Exception {
        String url = arguments[0];
        String mode = arguments[1];
        var database = new JdbcTemplate(new DriverManagerDataSource(url));
        try (var schema = NflowEngine.class.getResourceAsStream("/scripts/db/postgresql.create.ddl.sql")) {
            database.execute(new String(schema.readAllBytes()));
        }
        // A short lease shows that waiting for the recovery does not help.
        System.setProperty("nflow.executor.timeout.seconds", "6");
        System.setProperty("nflow.executor.keepalive.seconds", "1");
        System.setProperty("nflow.dispatcher.sleep.ms", "3000");
        System.setProperty("nflow.maintenance.insertWorkflowIfMissing", "false");

        try (var engine = startEngine(url)) {
            for (int i = 1; i <= 2; i++) {
                var order = new WorkflowInstance.Builder()
                        .setType("order")
                        .setBusinessKey(mode.equals("duplicate-id") ? "invoice" : "invoice-" + i)
                        .setNextActivation(DateTime.now().plusSeconds(1));
                engine.getWorkflowInstanceService().insertWorkflowInstance(order.build());
            }
            if (mode.equals("lost-poll")) {
                // CREATE INDEX takes the same lock. The next poll times out in the driver, but PostgreSQL runs it later.
                database.execute("begin; lock nflow_workflow in share mode; select pg_sleep(6.5); commit");
            }
            show("After two leases", database);
        }
        try (var engine = startEngine(url)) {
            show("After a graceful restart", database);
        }
    }

    private static NflowEngine startEngine(String url) {
        var dataSource = new DriverManagerDataSource(url + "&socketTimeout=2");
        return new NflowEngine(dataSource, new PostgreSQLVariants(), List.of(new Flow("order"), new Flow("invoice")));
    }

    private static void show(String moment, JdbcTemplate database) throws InterruptedException {
        Thread.sleep(12_000);
        String query = "select state || '/' || status from nflow_workflow where type = 'order' order by 1";
        System.out.println(moment + ": " + database.queryForList(query, String.class));
    }

    public static class Flow extends WorkflowDefinition {
        Flow(String type) {
            super(type, BEGIN, ERROR);
            permit(BEGIN, DONE);
        }

        public NextAction begin(StateExecution execution) {
            if (getType().equals("order")) {
                var invoice = new WorkflowInstance.Builder().setType("invoice").setExternalId(execution.getBusinessKey());
                execution.addWorkflows(invoice.build());
            }
            return NextAction.stopInState(DONE, "Done");
        }
    }
}
