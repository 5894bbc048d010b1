package quartz;

import static org.quartz.JobBuilder.newJob;
import static org.quartz.SimpleScheduleBuilder.repeatSecondlyForever;
import static org.quartz.TriggerBuilder.newTrigger;

import java.util.concurrent.ThreadLocalRandom;
import org.quartz.DisallowConcurrentExecution;
import org.quartz.Job;
import org.quartz.JobExecutionContext;
import org.quartz.JobExecutionException;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.TriggerKey;

/** The jobs of a {@link SchedulerNode}. */
public final class Jobs {
    private Jobs() {}

    /** Works for up to 20 seconds, and prints its beginning and its end. */
    @DisallowConcurrentExecution
    public static final class Work implements Job {
        @Override
        public void execute(JobExecutionContext context) throws JobExecutionException {
            String names = context.getJobDetail().getKey().getName() + " "
                    + context.getTrigger().getKey().getName();
            System.out.println("begin " + names);
            try {
                Thread.sleep(ThreadLocalRandom.current().nextInt(20_000));
            } catch (InterruptedException e) {
                throw new JobExecutionException(e);
            }
            System.out.println("end " + names);
        }
    }

    /** Adds the periodic jobs and triggers that do not exist yet. */
    static void registerPeriodic(Scheduler scheduler, int jobs, int triggersPerJob) throws SchedulerException {
        for (int i = 1; i <= jobs; i++) {
            JobKey job = new JobKey("job" + i);
            for (int j = 1; j <= triggersPerJob; j++) {
                TriggerKey key = new TriggerKey("trigger" + i + "." + j);
                if (!scheduler.checkExists(key)) {
                    scheduler.addJob(
                            newJob(Work.class)
                                    .withIdentity(job)
                                    .storeDurably()
                                    .requestRecovery(Boolean.getBoolean("requestRecovery"))
                                    .build(),
                            true);
                    scheduler.scheduleJob(newTrigger()
                            .withIdentity(key)
                            .forJob(job)
                            .withSchedule(repeatSecondlyForever((25 + 5 * i) + j - 1))
                            .build());
                }
            }
        }
    }

    /** Adds a job that runs once. Quartz must run it again if its node fails during the execution. */
    static void scheduleOnce(Scheduler scheduler, String name) throws SchedulerException {
        scheduler.scheduleJob(
                newJob(Work.class).withIdentity(name).requestRecovery().build(),
                newTrigger().withIdentity(name).build());
    }
}
