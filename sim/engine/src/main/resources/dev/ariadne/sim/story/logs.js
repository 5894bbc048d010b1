/**
 * Renders the ends of replicated logs, with a row for each replica and a column for each index. The demo's page also uses this file.
 *
 * @param replicas objects with the fields name, state, isStale, commit, last, snapshot and terms (of the last entries)
 * @param marked an index to highlight, if any
 */
function renderLogs(parent, replicas, marked) {
  const STEP = 5, columns = STEP * Math.max(2, Math.min(6, Math.floor(parent.clientWidth / 21 / STEP)));
  const number = value => value.toLocaleString('en');
  const box = (className, ...children) => {
    const made = Object.assign(document.createElement('div'), {className});
    made.append(...children);
    return made;
  };
  // The columns advance in steps, so that a new entry usually fills an empty cell instead of shifting all rows.
  const indexesUpTo = last => {
    const first = Math.max(0, STEP * Math.ceil((last + 1) / STEP) - columns) + 1;
    return Array.from({length: columns}, (_, column) => first + column);
  };
  const ruler = indexes => box('cells ruler', ...indexes.filter(index => index % STEP === 1).map(index => box('', number(index))));
  const cell = (log, index) => {
    if (index > log.last) return box('entry absent');
    const term = log.terms[log.terms.length - 1 - (log.last - index)];
    const state = index <= log.snapshot ? 'snapshot' : index <= log.commit ? 'committed' : 'uncommitted';
    const made = box(`entry ${state}${index === marked ? ' marked' : ''}`, term ?? '');
    made.title = `index ${number(index)}${term === undefined ? '' : ', term ' + term}: ${state}`;
    made.style.setProperty('--hue', (term ?? 0) * 137 % 360 - 70);
    return made;
  };
  const top = Math.max(0, ...replicas.map(log => log.last)), shared = indexesUpTo(top);
  const row = log => {
    const isBehind = log.last < shared[0] && shared[0] > 1, indexes = isBehind ? indexesUpTo(log.last) : shared;
    const facts = [`commit ${number(log.commit)}`, `last ${number(log.last)}`];
    if (log.snapshot) facts.push(`snapshot ${number(log.snapshot)}`);
    if (isBehind) facts.push(`${number(top - log.last)} behind`);
    return box(`replica${log.isStale ? ' stale' : ''}${isBehind ? ' behind' : ''}`,
      box('about', box('name', log.name + ' '), box('', log.state + ' '), box('facts', facts.join(' · '))),
      box('', box('cells', ...indexes.map(index => cell(log, index))), ruler(indexes)));
  };
  parent.style.setProperty('--columns', columns);
  parent.replaceChildren(...replicas.map(row), box('facts',
    'A cell is a log entry and shows its term. Filled entries are committed, dashed ones are not, and grey ones are in a snapshot. '
    + 'A pale row is the last known log of a node.'));
}
