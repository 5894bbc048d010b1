/** The logs and the quorum of a run over time. Replication.java writes the data. */
class Replication {
  constructor(run) {
    const {logs, terms, quorum} = run.replication;
    Object.assign(this, {run, terms, isEmpty: !logs.length});
    this.changes = run.lanes.map((_, lane) => logs.filter(change => change[1] === lane));
    this.losses = quorum.map(([from, text], at) => ({from, to: quorum[at + 1]?.[0] ?? Infinity, text})).filter(loss => loss.text && loss.from < loss.to);
  }
  lossAt(time) { return this.losses.find(loss => loss.from <= time && time < loss.to)?.text ?? ''; }
  /** Returns the replicas in the form that renderLogs takes. */
  logsAt(time) {
    return this.run.lanes.flatMap((lane, index) => {
      if (!this.changes[index].length) return [];
      const [, , commit = 0, last = 0, snapshot = 0, terms] = this.changes[index].findLast(([from]) => from <= time) ?? [];
      const state = this.run.stateAt(lane, time) ?? {label: 'not started', style: 'down'};
      return {name: lane.name, state: state.label, isStale: state.style === 'down', commit, last, snapshot, terms: this.terms[terms] ?? []};
    });
  }
}
