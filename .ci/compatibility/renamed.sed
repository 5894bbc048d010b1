# Some usage tests of earlier releases also call internals. These commands give those internals their current names.
s/\bsim\.story\.Causes;/sim.cause.Patterns;/
s/\bCauses\.of\((.*), true\)/Patterns.of(\1)/
s/\bCauses\.of\(/Patterns.of(/
s/\b((\w+(\(\))?\.)*\w+(\(\))?)\.lowLevel\(\)/dev.ariadne.sim.harness.Simulator.of(\1)/g
s/\.withCauses\(List\.of\((\w+)\)\)/.withFindings(List.of(), java.util.Optional.of(\1))/
s/\bsim\.story\.(Cause|Section|SourceFile)\b/sim.cause.\1/
s/\.newFinding\(\)/.newFinding(false)/
/^package /!s/\bariadne\.sim\.(batch|cause|finding|report|run|search|settings|shrink)\./ariadne.sim.engine.\1./
/^package /!s/\bariadne\.sim\.(advice|summary)\./ariadne.sim.suite.\1./
s/\.alarms\(\)\.newFinding\(/.alarms().verdict().newFinding(/
s/\.alarms\(\)\.beStrict\(\)/.alarms().enter(dev.ariadne.sim.check.Policy.Mode.STRICT)/
s/\bEpisodePlan\.KNOB\b/"episodes"/
s/List\.of\(Kind\.BACKLOG, Kind\.UNTESTED_LIMIT, Kind\.SHARED_VARIABLE\)/List.<Kind>of()/
s/(report\("correct", "progress=" \+ )file\)/\1Files.write(file, new byte[0]))/
