package org.jobrunr;

import dev.ariadne.sim.postgres.Schema;

/** The migration scripts that JobRunr ships for PostgreSQL. */
final class JobTables {
    static Schema schema() {
        return Schema.resources(
                "org/jobrunr/storage/sql/common/migrations/v000__create_migrations_table.sql",
                "org/jobrunr/storage/sql/common/migrations/v001__create_job_table.sql",
                "org/jobrunr/storage/sql/common/migrations/v002__create_recurring_job_table.sql",
                "org/jobrunr/storage/sql/common/migrations/v003__create_background_job_server_table.sql",
                "org/jobrunr/storage/sql/common/migrations/v004__create_job_stats_view.sql",
                "org/jobrunr/storage/sql/common/migrations/v005__update_job_stats_view.sql",
                "org/jobrunr/storage/sql/common/migrations/v006__alter_table_jobs_add_recurringjob.sql",
                "org/jobrunr/storage/sql/common/migrations/v007__alter_table_backgroundjobserver_add_delete_config.sql",
                "org/jobrunr/storage/sql/common/migrations/v008__alter_table_jobs_increase_jobAsJson_size.sql",
                "org/jobrunr/storage/sql/common/migrations/v009__change_jobrunr_job_counters_to_jobrunr_metadata.sql",
                "org/jobrunr/storage/sql/common/migrations/v010__change_job_stats.sql",
                "org/jobrunr/storage/sql/common/migrations/v011__change_sqlserver_text_to_varchar.sql",
                "org/jobrunr/storage/sql/common/migrations/v012__change_oracle_alter_jobrunr_metadata_column_size.sql",
                "org/jobrunr/storage/sql/common/migrations/v013__alter_table_recurring_job_add_createdAt.sql",
                "org/jobrunr/storage/sql/postgres/migrations/v014__improve_job_stats.sql",
                "org/jobrunr/storage/sql/common/migrations/v015__alter_table_backgroundjobserver_add_name.sql",
                "org/jobrunr/storage/sql/common/migrations/v016__alter_jobs_stats_add_awaiting_jobs.sql");
    }

    private JobTables() {}
}
