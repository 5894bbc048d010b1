const data = JSON.parse(document.getElementById('data').textContent);
const $ = id => document.getElementById(id);
const css = name => getComputedStyle(document.documentElement).getPropertyValue('--' + name).trim();
const MESSAGES = new Set(['send', 'arrive', 'cut', 'lose', 'hold', 'reset', 'overflow', 'nobody']);
const AWAY = new Set(['cut', 'lose', 'reset', 'overflow', 'nobody']);
const LANE = 46, CLIENT = 22, TRACK = 30, STATE = 24, TOP = 74, RULER = 25, FAULTS = 47, LABEL = 20, RADIUS = 10, MESSAGE_GAP = 10;
const FONT = '12px system-ui, sans-serif';
/** The tracks of a machine's lane, from top to bottom, with the kinds of events on each. */
const TRACKS = [['send', 'arrive', 'network', 'timeout'], ['write', 'sync', 'lost', 'file'], ['log'], ['thread', 'process']];
const TRACK_OF = new Map(TRACKS.flatMap((kinds, track) => kinds.map(kind => [kind, track])));
/** Formats a count of 10^-digits units. It rounds down, as the text reports do. */
const fixed = (units, digits) => (Math.floor(units) / 10 ** digits).toLocaleString('en', {minimumFractionDigits: digits, maximumFractionDigits: digits});
/** Formats nanoseconds with three significant digits. */
function duration(nanos) {
  const [unit, size] = [['s', 1e9], ['ms', 1e6], ['µs', 1e3]].find(([, least]) => nanos >= least * 0.9995) || ['ns', 1];
  return Number((nanos / size).toPrecision(3)) + ' ' + unit;
}

/** One run: its events in columns, and the lanes and states derived from them. */
class Run {
  constructor(source) {
    Object.assign(this, source);
    let time = 0;
    this.t = source.t.map(step => (time += step));
    this.n = this.t.length;
    this.order = Array.from(this.t.keys()).sort((a, b) => this.t[a] - this.t[b] || a - b);
    this.end = this.n ? this.t[this.order[this.n - 1]] : 0;
    this.sliceAt = new Map(this.slice.map((event, place) => [event, place]));
    this.findStates();
    this.layOut();
    this.replicas = new Replication(this);
  }
  layOut() {
    const used = this.lanes.map(() => new Set());
    this.arrival = new Map();
    for (let i = 0; this.programs && i < this.n; i++) {
      const lane = this.laneIndex(i), track = TRACK_OF.get(this.kind(i));
      if (lane >= 0 && track !== undefined) used[lane].add(track);
      if (this.kind(i) === 'arrive' && !this.arrival.has(this.c[i] - 1)) this.arrival.set(this.c[i] - 1, i);
    }
    let y = TOP;
    this.lanes.forEach((lane, index) => {
      lane.y = y;
      lane.tracks = [...used[index]].sort();
      lane.h = this.programs ? STATE + TRACK * lane.tracks.length + 4 : lane.client ? CLIENT : LANE;
      y += lane.h + LABEL;
    });
    this.height = y - LABEL + 8;
  }
  /** Formats a time: in seconds for programs on machines, as their reports do, and otherwise in milliseconds. */
  clock(time, isFine) {
    return this.programs && axis.run.end >= 1e8 ? (isFine ? fixed(time / 1e3, 6) : fixed(time / 1e6, 3)) + ' s' : fixed(time / 1e3, 3) + ' ms';
  }
  laneIndex(i) { return this.kind(i) === 'arrive' ? this.o[i] : this.s[i]; }
  lane(i) { return this.lanes[this.laneIndex(i)]; }
  /** Returns the top of an event's track, or undefined if the event is on no track. */
  track(i) {
    const lane = this.lane(i), at = lane ? lane.tracks.indexOf(TRACK_OF.get(this.kind(i))) : -1;
    return at < 0 ? undefined : lane.y + STATE + TRACK * at;
  }
  /** Returns the height at which an event's number and label are centred. */
  middle(i) {
    const lane = this.lane(i), track = this.track(i);
    if (!lane) return FAULTS;
    return track !== undefined ? track + 19 : this.programs || lane.client ? lane.y + 12 : lane.y + lane.h - 18;
  }
  source(i) { return this.programs ? this.texts[this.f[i]] : ''; }
  /** Returns the file and line of an event, without its thread and callers. */
  line(i) { return this.programs ? this.texts[this.l[i]] : ''; }
  kind(i) { return this.kinds[this.k[i]]; }
  text(i) { return this.texts[this.x[i]]; }
  who(i) {
    const from = this.lanes[this.s[i]], to = this.lanes[this.o[i]];
    if (this.programs) return this.lane(i) ? this.lane(i).name : '';
    return !from ? '' : MESSAGES.has(this.kind(i)) && to ? from.name + ' → ' + to.name.replace(/^node /, '') : from.name;
  }
  /** Divides each lane into intervals with a constant state. */
  findStates() {
    this.lanes.forEach(lane => { lane.states = []; });
    const set = (i, style, label) => {
      const lane = this.lanes[this.s[i]];
      if (!lane) return;
      const last = lane.states[lane.states.length - 1];
      if (last && !last.ended) Object.assign(last, {to: this.t[i], last: i});
      lane.states.push({from: this.t[i], first: i, to: this.end, style, label});
    };
    const lives = new Map(), restarts = life => life > 1 ? ', restart ' + (life - 1) : '';
    for (const i of this.order) {
      const kind = this.kind(i), text = this.text(i), lane = this.lanes[this.s[i]];
      const life = lives.get(this.s[i]) || 1;
      if (kind === 'start') {
        lives.set(this.s[i], this.incarnations[i]);
        set(i, 'member', 'up' + restarts(lives.get(this.s[i])));
      } else if (['crash', 'halt', 'fail', 'boot-fail'].includes(kind)) {
        set(i, 'down', this.programs && kind === 'halt' ? 'ended' : 'down');
      } else if (kind === 'pause') {
        set(i, 'down', 'paused');
      } else if (kind === 'resume') {
        const before = lane && lane.states[lane.states.length - 2];
        set(i, before ? before.style : 'member', before ? before.label : 'up');
      } else if (kind === 'role') {
        const style = /LEADER/.test(text) ? 'leader' : /CANDIDATE/.test(text) ? 'candidate' : 'member';
        set(i, style, text + restarts(life));
      } else if (kind === 'invoke') {
        set(i, 'client', text);
      } else if (kind === 'outcome' && lane) {
        const last = lane.states[lane.states.length - 1];
        if (last) { last.to = this.t[i]; last.last = i; last.label += '  ⇒  ' + text; last.ended = true; }
      }
    }
  }
  stateAt(lane, time) {
    for (let i = lane.states.length - 1; i >= 0; i--) {
      const state = lane.states[i];
      if (state.from <= time) return state.ended && state.to < time ? null : state;
    }
    return null;
  }
  /** Returns the first position in `order` whose event is not before the given time. */
  firstAt(time) {
    let low = 0, high = this.n;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.t[this.order[middle]] < time) low = middle + 1; else high = middle;
    }
    return low;
  }
}

/** Draws the texts of a chart so that they never overlap. A text is a description and, optionally, a source line. */
class Labels {
  constructor(pen, width, colour) {
    Object.assign(this, {pen, width, colour, boxes: []});
  }
  crossing(top, height) { return this.boxes.filter(box => box.top < top + height && top < box.top + box.height); }
  /** Claims a rectangle, and returns whether it was free. */
  reserve(left, top, width, height, event) {
    if (this.crossing(top, height).some(box => box.left < left + width && left < box.left + box.width)) return false;
    this.boxes.push({left, top, width, height, event});
    return true;
  }
  /** Returns the event whose label covers a point. */
  at(x, y) { return this.crossing(y, 1).find(box => box.left <= x && x < box.left + box.width)?.event; }
  /** Returns the free width to the right (1) or to the left (-1) of a point. */
  room(x, y, direction) {
    let room = direction > 0 ? this.width - x : x;
    for (const box of this.crossing(y - 7, 14)) {
      if (direction > 0 ? box.left + box.width > x : box.left < x) room = Math.min(room, direction > 0 ? box.left - x : x - box.left - box.width);
    }
    return room - 4;
  }
  measure([text, source], style) {
    this.pen.font = style.isBold ? '600 ' + FONT : FONT;
    return this.pen.measureText(source ? text + '  ' + source : text).width;
  }
  /** Shortens the description to fit. The source line is dropped only if too little of the description would remain. */
  shorten([text, source], room, style) {
    if (source && this.measure([text.slice(0, 12) + '…', source], style) > room) source = '';
    if (this.measure([text, source], style) <= room) return [text, source];
    let low = 0, high = text.length;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (this.measure([text.slice(0, middle) + '…', source], style) <= room) low = middle; else high = middle;
    }
    return low < 4 ? null : [text.slice(0, low) + '…', source];
  }
  /** Adds a text that begins at x, or ends there if the direction is -1. Returns its right edge, or x if there is no room. */
  add(texts, x, y, style, direction = 1) {
    const room = Math.min(this.room(x, y, direction), style.most || Infinity);
    if (room < 12 || (room < (style.least || 0) && this.measure(texts, style) > room)) return x;
    const shown = this.shorten(texts, room, style);
    if (!shown) return x;
    const pen = this.pen, width = this.measure(shown, style), left = direction > 0 ? x : x - width;
    this.boxes.push({left: left - 2, top: y - 7, width: width + 4, height: 14, event: style.event});
    if (style.isBoxed || style.isBold) {
      pen.fillStyle = this.colour.paper;
      pen.fillRect(left - 2, y - 8, width + 4, style.isBold ? 14 : 16);
    }
    pen.fillStyle = style.colour;
    pen.fillText(shown[0], left, y + 4);
    pen.fillStyle = this.colour.accent;
    if (shown[1]) pen.fillText(shown[1], left + pen.measureText(shown[0] + '  ').width, y + 4);
    return left + width;
  }
  /** Adds a text next to a point: on the right if enough of it fits there, and otherwise on the side with more room. */
  addBeside(texts, x, y, gap, style) {
    const right = this.room(x + gap, y, 1), left = this.room(x - gap, y, -1);
    const direction = right >= Math.min(left, 420, this.measure(texts, style)) ? 1 : -1;
    this.add(texts, x + direction * gap, y, {...style, most: 560}, direction);
  }
  /** Adds a text at the first free place of an interval. */
  addWithin(texts, from, to, y, style) {
    for (let x = from; x < to - 20; x += 12) {
      if (this.add(texts, x, y, {...style, least: Math.min(to - x - 1, 60), most: to - x}) > x) return;
    }
  }
  addCentred(text, x, y, style) {
    const width = this.measure([text], style), left = Math.max(4, Math.min(this.width - width - 5, x - width / 2));
    if (this.room(left - 8, y, 1) >= width + 8 && this.room(left + width, y, 1) > (x > this.width - width ? -4 : 6)) this.add([text], left, y, style);
  }
}

class Chart {
  constructor(run, parent, title) {
    this.run = run;
    this.canvas = element('canvas');
    this.canvas.tabIndex = 0;
    this.canvas.setAttribute('role', 'img');
    this.canvas.setAttribute('aria-label', 'Timeline of each node. The same events are listed below.');
    this.map = element('canvas', 'map');
    this.note = element('div', 'at');
    const box = element('div', 'run', ...(title ? [element('h2', '', title)] : []), this.canvas, this.map, this.note);
    parent.append(box);
    this.width = box.clientWidth;
    this.listen();
  }
  get scale() { return axis.scale; }
  get view() { return axis.view; }
  /** Returns whether an event is the failure, or the result that the checker has rejected. */
  isWrong(i) { return i === this.run.violation || (this === charts[0] && i === data.impossible); }
  place(i) { return this.scale.placeOf(this.run, i); }
  x(place) { return (place - this.view[0]) / (this.view[1] - this.view[0]) * this.width; }
  timeAt(x) { return this.scale.time(this.view[0] + x / this.width * (this.view[1] - this.view[0])); }
  zoom(factor, x = this.width / 2) {
    axis.zoom(factor, x / this.width);
    draw();
  }
  move(share) {
    axis.move(share);
    draw();
  }
  show(i) {
    const at = this.place(i);
    if (this.x(at) < RADIUS || this.x(at) > this.width - RADIUS) axis.centre(at);
  }
  listen() {
    const fingers = new Map();
    let moved = 0;
    this.canvas.addEventListener('wheel', event => {
      event.preventDefault();
      if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) this.move(event.deltaX / this.width);
      else this.zoom(Math.exp(event.deltaY / 400), event.offsetX);
    }, {passive: false});
    this.canvas.addEventListener('pointerdown', event => {
      this.canvas.setPointerCapture(event.pointerId);
      fingers.set(event.pointerId, event.offsetX);
      moved = 0;
    });
    this.canvas.addEventListener('pointermove', event => {
      const before = fingers.get(event.pointerId);
      if (before === undefined) return;
      if (fingers.size === 2) {
        const other = [...fingers].find(([id]) => id !== event.pointerId)[1];
        const far = Math.abs(event.offsetX - other), was = Math.abs(before - other);
        if (far > 5 && was > 5) this.zoom(was / far, (event.offsetX + other) / 2);
      } else {
        this.move((before - event.offsetX) / this.width);
      }
      moved += Math.abs(event.offsetX - before);
      fingers.set(event.pointerId, event.offsetX);
    });
    const release = event => {
      if (fingers.delete(event.pointerId) && moved < 5 && event.type === 'pointerup') this.choose(event.offsetX, event.offsetY);
    };
    this.canvas.addEventListener('pointerup', release);
    this.canvas.addEventListener('pointercancel', release);
    this.map.addEventListener('click', event => {
      axis.centre(this.scale.from + event.offsetX / this.map.clientWidth * (this.scale.to - this.scale.from));
      draw();
    });
  }
  /** Selects the event nearest to a point. Numbered events are easier to hit. */
  choose(x, y) {
    const label = this.labels.at(x, y);
    if (label !== undefined) return select(this, label);
    let best = -1, least = 40 * 40;
    const run = this.run;
    const consider = (i, ease) => {
      const dx = this.x(this.place(i)) - x, dy = run.middle(i) - y;
      const far = (dx * dx + dy * dy / (run.programs ? 1 : 4)) / ease;
      if (far < least) { least = far; best = i; }
    };
    run.slice.forEach(i => consider(i, 6));
    this.visible(i => consider(i, 1));
    if (best >= 0) select(this, best);
    else selectTime(this, this.timeAt(x));
  }
  visible(each) {
    const from = this.run.firstAt(this.scale.time(this.view[0])), to = this.run.firstAt(this.scale.time(this.view[1]) + 1);
    for (let at = from; at < to; at++) each(this.run.order[at]);
  }
  prepare(canvas, height) {
    const width = canvas.parentElement.clientWidth, ratio = window.devicePixelRatio || 1;
    canvas.width = Math.round(width * ratio);
    canvas.height = Math.round(height * ratio);
    canvas.style.height = height + 'px';
    const pen = canvas.getContext('2d');
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    pen.clearRect(0, 0, width, height);
    pen.font = FONT;
    this.width = width;
    return pen;
  }
  draw() {
    const run = this.run, pen = this.prepare(this.canvas, run.height);
    const colour = Object.fromEntries(
      ['ink', 'soft', 'rule', 'bad', 'accent', 'leader', 'candidate', 'member', 'down', 'fault', 'client', 'paper'].map(name => [name, css(name)]));
    this.labels = new Labels(pen, this.width, colour);
    this.drawLanes(pen, colour);
    this.drawFaults(pen, colour);
    this.drawMessages(pen, colour);
    this.drawEvents(pen, colour);
    this.drawReplication(pen, colour);
    this.drawSlice(pen, colour);
    this.drawLabels(colour);
    this.drawTimes(pen, colour);
    this.drawMap(colour);
  }
  /** Returns the left and right edge of a state, or null if it is not in view. */
  span(state) {
    const from = Math.max(-5, this.x(this.place(state.first)));
    const to = Math.min(this.width + 5, this.x(this.place(state.last ?? this.run.order[this.run.n - 1])));
    return to < 0 || from > this.width ? null : [from, to];
  }
  drawLanes(pen, colour) {
    for (const lane of this.run.lanes) {
      for (const state of lane.states) {
        const [from, to] = this.span(state) || [];
        if (from === undefined) continue;
        if (state.style === 'down') {
          const y = lane.y + (this.run.programs ? STATE : lane.h / 2);
          pen.strokeStyle = colour.down;
          pen.setLineDash([2, 4]);
          line(pen, from, y, to, y);
          pen.setLineDash([]);
        } else {
          pen.fillStyle = colour[state.style];
          pen.fillRect(from, lane.y, Math.max(1, to - from), lane.h);
          pen.fillStyle = colour.paper;
          pen.fillRect(from, lane.y, 1, lane.h);
        }
      }
    }
  }
  /** Adds texts in order of importance. A text is shortened or omitted where it would cover an earlier one. */
  drawLabels(colour) {
    const run = this.run, labels = this.labels;
    const texts = i => [run.faultLabels[i] || run.text(i), run.line(i)];
    for (const lane of run.lanes) labels.add([lane.name], 4, lane.y - 10, {colour: colour.ink, isBold: true});
    for (const i of run.difference < 0 || run.sliceAt.has(run.difference) || !isComparing() ? run.slice : [...run.slice, run.difference]) {
      const x = this.x(this.place(i)), ink = this.isWrong(i) ? colour.bad : colour.ink;
      if (x < 0 || x > this.width || (!run.programs && run.lane(i) && run.kind(i) !== 'operation')) continue;
      labels.addBeside(texts(i), x, run.middle(i), RADIUS + 4, {colour: ink, isBoxed: true, event: i});
    }
    for (const lane of run.lanes) {
      for (const state of lane.states) {
        const [from, to] = this.span(state) || [], y = lane.y + (lane.client || run.programs ? 12 : 9);
        if (to - from > 24) labels.addWithin([state.label], Math.max(4, from + 4), to - 2, y, {colour: colour.soft});
      }
    }
    // Each track gets a label whenever the previous one has ended.
    const next = new Map();
    this.visible(i => {
      const y = run.middle(i), x = this.x(this.place(i));
      const isLabelled = run.kind(i) === 'nemesis' || (run.track(i) !== undefined && !['network', 'file'].includes(run.kind(i)));
      if (!isLabelled || run.sliceAt.has(i) || (i === run.difference && isComparing()) || x < (next.get(y) || 0)) return;
      // A label that reached into an outage would suggest that the machine was active then.
      const outage = run.lane(i)?.states.find(state => state.style === 'down' && state.label !== 'ended' && state.first > i);
      const most = Math.min(420, outage ? Math.max(1, this.x(this.place(outage.first)) - x) : Infinity);
      next.set(y, labels.add(texts(i), x - 1, y, {colour: colour.soft, least: 130, most, event: i}) + 14);
    });
    if (this !== charts[0] && run.violation < 0) labels.add(['end of the run'], this.x(this.scale.place(run.end)) + 6, TOP + 12, {colour: colour.soft});
  }
  drawFaults(pen, colour) {
    for (const [from, to, lanes, event] of this.run.faults) {
      const left = this.x(event < 0 ? this.scale.place(from) : this.place(event)), right = this.x(to > this.run.end ? this.scale.place(this.run.end) : this.scale.startOf(to));
      if (right < 0 || left > this.width) continue;
      const all = lanes.length ? lanes.map(lane => this.run.lanes[lane]) : this.run.lanes.filter(lane => !lane.client);
      pen.fillStyle = colour.fault;
      for (const lane of all) {
        pen.globalAlpha = lanes.length ? 0.2 : 0.07;
        pen.fillRect(left, lane.y, Math.max(2, right - left), lane.h);
        pen.globalAlpha = 1;
        pen.fillRect(left, lane.y - 2, Math.max(2, right - left), 2);
      }
    }
  }
  /** Marks the intervals without a quorum, and the time whose logs are shown. */
  drawReplication(pen, colour) {
    const x = time => this.x(this.scale.place(Math.min(time, this.run.end)));
    pen.fillStyle = colour.bad;
    for (const {from, to} of this.run.replicas.losses) pen.fillRect(x(from), this.run.height - 5, Math.max(1, x(to) - x(from)), 4);
    if (chosen.chart !== this || this.run.replicas.isEmpty) return;
    const at = this.run.t[chosen.event] === chosen.time ? this.x(this.place(chosen.event)) : x(chosen.time);
    pen.strokeStyle = colour.ink;
    line(pen, at, RULER, at, this.run.height);
  }
  /** Draws the messages in view. If their lines would merge, it draws one delivered and one lost message for every few pixels. */
  drawMessages(pen, colour) {
    const run = this.run, all = [];
    this.visible(i => { if (MESSAGES.has(run.kind(i)) && run.kind(i) !== 'send') all.push(i); });
    const isDense = all.length > this.width / 4, drawn = new Set();
    pen.globalAlpha = isDense ? 0.25 : 0.4;
    for (const i of all) {
      const arrives = run.kind(i) === 'arrive', slot = isDense ? 2 * Math.floor(this.x(this.place(i)) / MESSAGE_GAP) + arrives : i;
      if (drawn.has(slot)) continue;
      drawn.add(slot);
      const path = new Path2D();
      this.trace(path, i);
      pen.strokeStyle = arrives ? colour.soft : colour.bad;
      pen.stroke(path);
    }
    pen.globalAlpha = 1;
    this.note.textContent = drawn.size < all.length ? `${drawn.size} of ${all.length.toLocaleString('en')} messages are drawn. Zoom in to see all.` : '';
  }
  drawEvents(pen, colour) {
    const run = this.run, found = searched;
    const lines = {ticks: new Path2D(), syncs: new Path2D(), taken: new Path2D(), dots: new Path2D()};
    const marked = new Set();
    this.visible(i => {
      const kind = run.kind(i), lane = run.lane(i);
      if (!lane) return;
      const x = this.x(this.place(i)), track = run.track(i), bottom = track === undefined ? lane.y + lane.h : track + 9;
      const mark = (Math.round(x) * 4096 + bottom) * 256 + run.k[i];
      if (marked.has(mark)) return;
      marked.add(mark);
      if (kind === 'lost' || kind === 'timeout') {
        cross(lines.taken, x, bottom - 5);
      } else if (kind === 'log') {
        lines.dots.moveTo(x + 2, bottom - 4);
        lines.dots.arc(x, bottom - 4, 2, 0, 7);
      } else if (kind === 'write' || kind === 'sync' || track !== undefined) {
        const path = kind === 'sync' ? lines.syncs : lines.ticks;
        path.moveTo(x, bottom);
        path.lineTo(x, bottom - (kind === 'sync' ? 9 : kind === 'network' || kind === 'file' ? 2 : 6));
      }
    });
    pen.globalAlpha = 0.6;
    pen.strokeStyle = colour.soft;
    pen.stroke(lines.ticks);
    pen.fillStyle = colour.soft;
    pen.fill(lines.dots);
    pen.globalAlpha = 1;
    pen.strokeStyle = colour.accent;
    pen.stroke(lines.syncs);
    pen.strokeStyle = colour.bad;
    pen.stroke(lines.taken);
    if (found && found.chart === this) {
      pen.fillStyle = colour.fault;
      for (const i of found.events) {
        const lane = run.lane(i), x = this.x(this.place(i));
        if (x >= 0 && x <= this.width) pen.fillRect(x - 2, lane ? lane.y + lane.h - 4 : 2, 4, 4);
      }
    }
  }
  /** Adds a line from the sender of a message to where the message ended. */
  trace(path, i) {
    const run = this.run, from = run.lanes[run.s[i]], to = run.lanes[run.o[i]], sent = run.c[i] - 1;
    if (!from || !to || from === to) return;
    const isSent = sent >= 0 && run.kind(sent) === 'send' && run.s[sent] === run.s[i] && run.o[sent] === run.o[i];
    const x0 = this.x(isSent ? this.place(sent) : this.place(i)), x1 = this.x(this.place(i));
    const down = to.y > from.y, y0 = down ? from.y + from.h : from.y, y1 = down ? to.y : to.y + to.h;
    const arrives = !AWAY.has(run.kind(i)) && run.kind(i) !== 'send', share = arrives ? 1 : 0.5;
    const x = x0 + (x1 - x0) * share, y = y0 + (y1 - y0) * share;
    path.moveTo(x0, y0);
    path.lineTo(x, y);
    if (!arrives) cross(path, x, y);
    return [x0, y0, x, y];
  }
  drawSlice(pen, colour) {
    const run = this.run, centre = i => [this.x(this.place(i)), run.middle(i)];
    const colourOf = i => this.isWrong(i) ? colour.bad : run.kind(i) === 'nemesis' ? colour.fault : colour.accent;
    pen.lineWidth = 2;
    run.slice.forEach((i, at) => {
      if (MESSAGES.has(run.kind(i))) {
        const end = run.arrival.get(i) ?? i, path = new Path2D(), ends = this.trace(path, end);
        pen.strokeStyle = run.kind(end) === 'arrive' || run.kind(end) === 'hold' ? colour.accent : colour.bad;
        pen.stroke(path);
        if (ends && run.kind(end) === 'arrive') arrow(pen, ends);
        return;
      }
      pen.strokeStyle = colour.accent;
      pen.globalAlpha = run.violation < 0 ? 0.2 : 0.6;
      pen.setLineDash([3, 3]);
      for (const why of run.why[at]) line(pen, ...centre(why), ...centre(i));
      pen.setLineDash([]);
      pen.globalAlpha = 1;
    });
    for (const [i, stroke, dash] of [[run.violation, colour.bad, []], [isComparing() ? run.difference : -1, colour.ink, [6, 4]]]) {
      if (i < 0) continue;
      pen.strokeStyle = stroke;
      pen.setLineDash(dash);
      line(pen, centre(i)[0], FAULTS, centre(i)[0], run.height);
    }
    pen.setLineDash([]);
    // Later events win where two numbers would overlap. The other event becomes a dot.
    const numbers = run.slice.map((i, at) => [i, at + 1, ...centre(i)]).reverse()
      .map(step => [...step, this.labels.reserve(step[2] - RADIUS, step[3] - RADIUS, 2 * RADIUS, 2 * RADIUS)]);
    for (const [i, number, x, y, isFree] of numbers.sort((a, b) => a[4] - b[4])) {
      pen.fillStyle = colourOf(i);
      pen.beginPath();
      pen.arc(x, y, isFree ? RADIUS : 3, 0, 7);
      pen.fill();
      pen.fillStyle = colour.paper;
      pen.font = '600 11px system-ui, sans-serif';
      if (isFree) pen.fillText(number, x - Math.min(pen.measureText(number).width, 2 * RADIUS - 2) / 2, y + 4, 2 * RADIUS - 2);
    }
    if (chosen.chart === this && chosen.event >= 0) {
      pen.strokeStyle = colour.ink;
      pen.beginPath();
      pen.arc(...centre(chosen.event), RADIUS + 2, 0, 7);
      pen.stroke();
    }
    pen.lineWidth = 1;
  }
  /** Draws the ruler. Where time is stretched, it has a tick for each change of scale, and the duration between the ticks. */
  drawTimes(pen, colour) {
    const run = this.run, scale = this.scale, timeAt = x => this.timeAt(x);
    const count = Math.max(2, Math.floor(this.width / 160));
    const anchors = scale.places.map((place, at) => [this.x(place), Math.min(scale.times[at], axis.end)]).filter(([x]) => x >= 0 && x <= this.width);
    const regular = Array.from({length: count}, (_, i) => (i + 0.5) / count * this.width).map(x => [x, timeAt(x)]);
    const ticks = (scale.even && anchors.length > 1 ? anchors : scale.even ? [...anchors, ...regular].sort((a, b) => a[0] - b[0]) : regular)
      .filter(([, time]) => time >= 0 && time <= axis.end);
    pen.strokeStyle = colour.down;
    ticks.forEach(([x, time], at) => {
      line(pen, x, RULER - 6, x, RULER + 6);
      if (!at || x === ticks[at - 1][0]) return;
      const [left, before] = ticks[at - 1], text = time === before ? 'same instant' : duration(time - before);
      line(pen, left, RULER, x, RULER);
      const style = {colour: colour.soft, isBoxed: true}, width = this.labels.measure([text], style);
      if (scale.even && width + 12 < x - left) this.labels.add([text], (left + x - width) / 2, RULER, style);
    });
    const isFine = timeAt(this.width) - timeAt(0) < 2e7;
    const marks = ticks.map(([x, time]) => [x, run.clock(time, isFine)]).filter(([, text], at, all) => at === 0 || text !== all[at - 1][1]);
    for (const [x, text] of marks.reverse()) this.labels.addCentred(text, x, 9, {colour: colour.soft});
  }
  drawMap(colour) {
    const width = this.width, pen = this.prepare(this.map, 26), wide = this.scale.to - this.scale.from;
    const at = place => (place - this.scale.from) / wide * width;
    pen.fillStyle = colour.member;
    pen.fillRect(at(this.view[0]), 0, Math.max(3, at(this.view[1]) - at(this.view[0])), 26);
    for (const i of this.run.slice) {
      pen.fillStyle = i === this.run.violation ? colour.bad : this.run.kind(i) === 'nemesis' ? colour.fault : colour.accent;
      pen.fillRect(at(this.place(i)) - 1, 4, 2, 18);
    }
  }
}

function line(pen, x0, y0, x1, y1) {
  pen.beginPath();
  pen.moveTo(x0, y0);
  pen.lineTo(x1, y1);
  pen.stroke();
}

function cross(path, x, y) {
  path.moveTo(x - 4, y - 4);
  path.lineTo(x + 4, y + 4);
  path.moveTo(x - 4, y + 4);
  path.lineTo(x + 4, y - 4);
}

function arrow(pen, [x0, y0, x1, y1]) {
  const angle = Math.atan2(y1 - y0, x1 - x0);
  pen.fillStyle = pen.strokeStyle;
  pen.beginPath();
  pen.moveTo(x1, y1);
  for (const side of [-0.4, 0.4]) pen.lineTo(x1 - 10 * Math.cos(angle + side), y1 - 10 * Math.sin(angle + side));
  pen.fill();
}

const axis = new Axis(new Run(data.run)), sources = new Sources(data.sources);
const charts = [new Chart(axis.run, $('charts'), data.titles?.[0])];
const chosen = {chart: charts[0], event: -1, time: 0};
let searched = null, pending = false;

function fit() {
  axis.fit(charts[0].canvas.parentElement.clientWidth);
  draw();
}

function draw() {
  if (pending) return;
  pending = true;
  requestAnimationFrame(() => { pending = false; charts.slice(0, isComparing() ? 2 : 1).forEach(chart => chart.draw()); showLogs(); });
}

/** Shows the logs at the selected time. The slider covers the part of the run that is in view. */
function showLogs() {
  const {chart, time} = chosen, {run, view} = chart;
  $('replication').hidden = run.replicas.isEmpty;
  if (run.replicas.isEmpty) return;
  $('logs-at').textContent = (chart === charts[0] ? 'Logs at ' : 'Logs of the second run at ') + run.clock(time);
  if (document.activeElement !== $('time')) $('time').value = $('time').max * (chart.scale.place(time) - view[0]) / (view[1] - view[0]);
  $('quorum').textContent = run.replicas.lossAt(time);
  renderLogs($('logs'), run.replicas.logsAt(time));
}

function isComparing() { return charts.length > 1 && $('compared').open; }

/** Shows or hides the other run. Its data is parsed when it is first shown. */
function compare() {
  if ($('compared').open && charts.length === 1) {
    charts.push(new Chart(new Run(JSON.parse($('other').textContent)), $('compared')));
    const differing = charts.map((chart, at) => [chart, data.titles[at]]).filter(([chart]) => chart.run.difference >= 0);
    $('compared').append(
      element('h2', '', differing.length ? 'The runs do the same up to the dashed line, and then continue with:' : 'The runs do not differ.'),
      element('div', 'differences', ...differing.map(([chart, title]) =>
        element('div', '', element('span', 'at', title), element('ol', 'links', button(chart, chart.run.difference, '≠'))))),
      data.isOtherPartial ? element('p', 'soft', 'This run is long, so only the activities around the first difference are shown.') : '');
  }
  axis.compareWith(isComparing() ? charts[1].run : null);
  if (!isComparing() && chosen.chart !== charts[0]) selectEnd();
  fit();
}

/** Returns a button that copies a command. If the browser denies that, the button shows the command instead. */
function copyButton(label, command) {
  const press = element('button', 'copy', label);
  press.type = 'button';
  press.title = command;
  press.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(command);
      press.textContent = 'Copied';
      setTimeout(() => { press.textContent = label; }, 1500);
    } catch {
      prompt('Copy this command:', command);
    }
  });
  return press;
}

function button(chart, i, number) {
  const run = chart.run, item = document.createElement('li'), press = document.createElement('button');
  press.type = 'button';
  press.dataset.event = i;
  const [mark, text, at, source] = Array.from({length: 4}, () => document.createElement('span'));
  mark.className = 'number';
  mark.textContent = number;
  at.className = 'at';
  at.textContent = run.clock(run.t[i]) + '  ' + run.who(i) + ' ';
  source.className = 'source';
  source.textContent = run.source(i).split('\n')[0];
  text.append(at, run.text(i), source);
  if (chart.isWrong(i)) item.className = 'end';
  press.append(mark, text);
  press.addEventListener('click', () => select(chart, i));
  item.append(press);
  return item;
}

/** Returns the causes and the effects of an event. */
function related(run, i) {
  const at = run.sliceAt.get(i);
  const causes = at === undefined ? (run.c[i] ? [run.c[i] - 1] : []) : run.why[at];
  const effects = run.slice.filter((event, place) => run.why[place].includes(i));
  for (let next = i + 1; next < run.n && effects.length < 12; next++) {
    if (run.c[next] === i + 1 && !effects.includes(next)) effects.push(next);
  }
  return [causes, effects];
}

/** Returns the nearest earlier and later events on the same machine, or on any machine for a global event. */
function neighbours(run, i) {
  const [before, after] = [-1, 1].map(by => {
    const found = [];
    for (let next = i + by; next >= 0 && next < run.n && found.length < 5; next += by) {
      if (!run.lane(i) || run.lane(next) === run.lane(i)) found.push(next);
    }
    return found;
  });
  return [before.reverse(), after];
}

function select(chart, i) {
  chosen.chart = chart;
  chosen.event = i;
  const run = chart.run, [causes, effects] = (run.programs ? neighbours : related)(run, i);
  $('what').textContent = run.clock(run.t[i], true) + '  ' + run.who(i) + '  ' + run.text(i);
  $('source').textContent = run.source(i);
  const command = chart === charts[0] && data.debug[i];
  $('debug').replaceChildren(...(command ? [element('b', '', 'Debug'), element('code', '', command), copyButton('Copy', command)] : []));
  $('code').replaceChildren(...sources.excerpts(sources.placesIn(run.source(i) + '\n' + run.text(i))));
  $('causes').replaceChildren(...causes.map(cause => button(chart, cause, '←')));
  $('effects').replaceChildren(...effects.map(effect => button(chart, effect, '→')));
  document.querySelectorAll('#steps button[data-event]').forEach(step =>
    step.setAttribute('aria-current', chart === charts[0] && Number(step.dataset.event) === i));
  const at = run.sliceAt.get(i), listed = chart === charts[0] && $('steps').children[at];
  $('step').replaceChildren(element('b', '', at === undefined ? '' : `Step ${at + 1} of ${run.slice.length}: `), $('what').textContent);
  if (listed) $('steps').scrollTop = Math.min(listed.offsetTop, Math.max($('steps').scrollTop, listed.offsetTop + listed.offsetHeight - $('steps').clientHeight));
  chart.show(i);
  selectTime(chart, run.t[i]);
}

/** Shows the state of every node at an instant. */
function selectTime(chart, time) {
  Object.assign(chosen, {chart, time, event: chart === chosen.chart ? chosen.event : -1});
  $('instant').textContent = 'State at ' + chart.run.clock(time);
  $('states').replaceChildren(...chart.run.lanes.map(lane => {
    const row = document.createElement('tr'), name = document.createElement('th'), state = document.createElement('td');
    const now = chart.run.stateAt(lane, time);
    name.textContent = lane.name;
    state.textContent = now ? now.label : lane.client ? 'idle' : 'not started';
    row.append(name, state);
    return row;
  }));
  draw();
}

/** Selects the previous or next numbered event, or else a related event. The caption says which step that is, because the list may be out of view. */
function step(by) {
  const {chart, event} = chosen, slice = chart.run.slice, at = chart.run.sliceAt.get(event);
  if (at !== undefined) select(chart, slice[Math.min(slice.length - 1, Math.max(0, at + by))]);
  else if (event < 0 && slice.length) select(chart, slice[by > 0 ? 0 : slice.length - 1]);
  else if (chart.run.violation < 0 && slice.length) {
    const later = slice.findIndex(i => (chart.run.t[i] - chart.run.t[event] || i - event) > 0);
    select(chart, slice[Math.max(0, Math.min(slice.length - 1, (later < 0 ? slice.length : later) - (by < 0)))]);
  } else {
    document.querySelector(by < 0 ? '#causes li:last-child button' : '#effects button')?.click();
  }
  $('step').hidden = chosen.event < 0;
}

function search(by) {
  const words = $('search').value.trim().toLowerCase(), chart = chosen.chart, run = chart.run;
  if (!words) {
    searched = null;
    $('found').textContent = '';
    draw();
    return;
  }
  if (!searched || searched.words !== words || searched.chart !== chart) {
    const texts = new Set(), events = [];
    run.texts.forEach((text, i) => { if (text.toLowerCase().includes(words)) texts.add(i); });
    for (const i of run.order) if (texts.has(run.x[i]) || texts.has(run.f[i]) || run.kind(i) === words) events.push(i);
    searched = {words, chart, events, at: by > 0 ? -1 : 0};
  }
  const count = searched.events.length;
  if (count) {
    searched.at = (searched.at + by + count) % count;
    select(chart, searched.events[searched.at]);
  }
  $('found').textContent = count ? (searched.at + 1).toLocaleString('en') + ' of ' + count.toLocaleString('en') : 'not found';
  draw();
}

function selectEnd() {
  chosen.chart = charts[0];
  chosen.event = -1;
  if (axis.run.violation >= 0) select(charts[0], data.impossible >= 0 ? data.impossible : axis.run.violation); else selectTime(charts[0], axis.run.end);
}

// The panel shows the source of the cause first.
sources.annotate([...document.querySelectorAll('#cause'), ...document.querySelectorAll('#findings > :not(#cause)'), document.querySelector('h1')], $('excerpts'));
$('replay')?.append(copyButton('Copy', $('replay').querySelector('code').textContent));
$('perfetto').hidden = !data.perfetto;
$('perfetto').href = encodeURIComponent(data.perfetto);
$('steps').replaceChildren(...axis.run.slice.map((i, at) => {
  const item = button(charts[0], i, at + 1);
  if (data.debug[i]) item.append(copyButton('Debug', data.debug[i]));
  return item;
}));
$('steps').parentElement.hidden = !charts[0].run.slice.length;
$('steps').classList.toggle('long', axis.run.violation < 0);
$('omitted').hidden = !data.omittedSteps;
$('omitted').textContent = `The list omits ${data.omittedSteps.toLocaleString('en')} later steps. The chart and the search have them.`;
$('even').setAttribute('aria-pressed', axis.isSpread);
$('in').addEventListener('click', () => charts[0].zoom(0.6));
$('out').addEventListener('click', () => charts[0].zoom(1 / 0.6));
$('fit').addEventListener('click', fit);
$('even').addEventListener('click', () => {
  axis.isSpread = !axis.isSpread;
  $('even').setAttribute('aria-pressed', axis.isSpread);
  fit();
});
$('time').addEventListener('input', ({target}) => {
  const chart = chosen.chart;
  selectTime(chart, Math.max(0, Math.min(chart.run.end, chart.timeAt(chart.width * target.value / target.max))));
});
$('back').addEventListener('click', () => step(-1));
$('on').addEventListener('click', () => step(1));
$('search').addEventListener('keydown', event => { if (event.key === 'Enter') search(event.shiftKey ? -1 : 1); });
$('search').addEventListener('search', () => { if (!$('search').value) search(1); });
document.addEventListener('keydown', event => {
  if (event.target.matches('input') || event.ctrlKey || event.metaKey || event.altKey) return;
  const keys = {ArrowLeft: () => step(-1), ArrowRight: () => step(1), '+': () => $('in').click(), '-': () => $('out').click(), '0': () => $('fit').click(), '/': () => $('search').focus()};
  if (keys[event.key]) { event.preventDefault(); keys[event.key](); }
});
if ($('history')) {
  $('history').addEventListener('click', () => {
    const frame = document.querySelector('dialog iframe');
    if (!frame.srcdoc) frame.srcdoc = JSON.parse($('checked').textContent);
    document.querySelector('dialog').showModal();
  });
  $('close').addEventListener('click', () => document.querySelector('dialog').close());
}
window.addEventListener('resize', () => axis.isFitted ? fit() : draw());
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', draw);
fit();
if ($('compared')) {
  $('compared').querySelector('summary').append(data.titles[1]);
  $('compared').addEventListener('toggle', compare);
  $('compared').open = !axis.run.programs || axis.run.violation < 0;
}
selectEnd();
