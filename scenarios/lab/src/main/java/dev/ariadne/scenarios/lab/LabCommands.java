package dev.ariadne.scenarios.lab;

import dev.ariadne.scenarios.cli.CommandProvider;
import dev.ariadne.scenarios.lab.bench.BenchCommand;
import dev.ariadne.scenarios.lab.campaign.CampaignCommand;
import dev.ariadne.scenarios.lab.corpus.CorpusCommand;
import dev.ariadne.scenarios.lab.determinism.ProveCommand;
import dev.ariadne.scenarios.lab.determinism.TwinCommand;
import dev.ariadne.scenarios.lab.planted.BugsCommand;
import dev.ariadne.scenarios.lab.planted.CorpusHuntCommand;
import dev.ariadne.scenarios.lab.planted.HuntCommand;
import dev.ariadne.scenarios.lab.planted.NeedsCommand;
import dev.ariadne.scenarios.lab.planted.WarmHuntCommand;
import java.util.List;

/** Adds the laboratory's commands to the command line. */
public final class LabCommands implements CommandProvider {
    @Override
    public List<Class<?>> commands() {
        return List.of(
                CampaignCommand.class,
                BugsCommand.class,
                CorpusCommand.class,
                ProveCommand.class,
                TwinCommand.class,
                BenchCommand.class,
                HuntCommand.class,
                WarmHuntCommand.class,
                CorpusHuntCommand.class,
                NeedsCommand.class);
    }
}
