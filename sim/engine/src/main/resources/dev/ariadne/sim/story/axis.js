/** Maps times to places on the charts. The mapping is linear between its anchors, whose times and places never decrease. */
class Scale {
  constructor(times, places) {
    Object.assign(this, {times, places, from: places[0], to: places[places.length - 1]});
  }
  place(time) { return Scale.between(time, this.times, this.places); }
  time(place) { return Scale.between(place, this.places, this.times); }
  placeOf(run, i) { return this.place(run.t[i]); }
  /** Returns the first place of an instant. */
  startOf(time) { return this.place(time); }
  static between(value, from, to) {
    let low = 0, high = from.length - 1;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (from[middle] <= value) low = middle; else high = middle;
    }
    const width = from[high] - from[low];
    return to[low] + (width === 0 ? 0 : (value - from[low]) / width * (to[high] - to[low]));
  }
}

/**
 * A scale that stretches time so that the key events are readable. Its places are pixels of the fitted view.
 *
 * A longer interval between key events is wider than a shorter one, but not in proportion. Within a fault or an outage, time stays
 * proportional, so an event at the start of an outage is drawn at its start. Key events there are only moved as far as their numbers require.
 */
class SpreadScale extends Scale {
  static NUMBER = 22;
  static STEP = 5;
  static UNIT_MIN = 24;

  /**
   * @param width the pixels for the time up to the failure
   * @param end the time at which the longest run ends
   * @param pins times of the other run that need room before them, even within an outage of this run
   */
  constructor(run, width, end, pins) {
    const anchors = SpreadScale.anchors(run, pins);
    let low = SpreadScale.UNIT_MIN, high = Math.max(low, width * 2);
    while (high - low > 0.1) {
      const middle = (low + high) / 2;
      if (SpreadScale.layOut(anchors, middle).pop() <= width) low = middle; else high = middle;
    }
    const places = SpreadScale.layOut(anchors, low), times = anchors.map(anchor => anchor.time);
    const rest = end - times[times.length - 1];
    super([...times, end + 1], [...places, places[places.length - 1] + (rest > 0 ? Math.max(low, 100) : 20)]);
    this.even = true;
    this.run = run;
    this.keysAt = new Map();
    anchors.forEach(({time, event}, at) => {
      if (event !== undefined) this.keysAt.set(time, [...this.keysAt.get(time) || [], [event, places[at]]]);
    });
  }
  /** Several key events can share an instant. Any other event of that instant goes with the last one before it. */
  placeOf(run, i) {
    const keys = this.keysAt.get(run.t[i]);
    if (!keys) return this.place(run.t[i]);
    const isOwn = run === this.run || (i < run.difference && this.run.t[i] === run.t[i]); // the runs begin with the same events
    return (isOwn && (keys.find(([event]) => event === i) || keys.findLast(([event]) => event < i)) || keys[0])[1];
  }
  startOf(time) { return this.keysAt.get(time)?.[0][1] ?? this.place(time); }
  /** Returns the intervals of faults and outages that contain a key event. Overlapping intervals are joined. */
  static disruptions(run) {
    const times = run.slice.map(i => run.t[i]), last = Math.max(...times), joined = [];
    const outages = run.lanes.flatMap(lane => lane.states).filter(state => state.style === 'down' && state.label !== 'ended');
    const all = [...run.faults, ...outages.map(state => [state.from, state.to])]
      .map(([from, to]) => [from, Math.min(to, last)])
      .filter(([from, to]) => times.some(time => from <= time && time < to));
    for (const [from, to] of all.sort((a, b) => a[0] - b[0])) {
      const before = joined[joined.length - 1];
      if (before && from <= before[1]) before[1] = Math.max(before[1], to); else joined.push([from, to]);
    }
    return joined;
  }
  /** Returns the key events and the ends of the disruptions in order of time, each with the weight of the interval before it. */
  static anchors(run, pins) {
    const disruptions = SpreadScale.disruptions(run), keys = run.slice.map(event => ({time: run.t[event], event, row: run.middle(event)}));
    const last = Math.max(...keys.map(key => key.time));
    const ends = [...new Set([0, ...disruptions.flat(), ...pins.filter(time => time < last)])].filter(time => !keys.some(key => key.time === time));
    const anchors = [...ends.map(time => ({time})), ...keys].sort((a, b) => a.time - b.time);
    const lengths = anchors.map((anchor, at) => at && anchor.time - anchors[at - 1].time);
    const longest = Math.max(1, ...lengths, ...disruptions.map(([from, to]) => to - from));
    const weight = length => 0.6 + 1.4 * (length / longest) ** 0.25;
    anchors.forEach((anchor, at) => {
      const start = anchor.time - lengths[at], within = disruptions.find(([from, to]) => from <= start && start < to);
      if (within && !(lengths[at] > 0 && pins.includes(anchor.time))) {
        const length = within[1] - within[0], count = keys.filter(key => within[0] < key.time && key.time < within[1]).length;
        anchor.weight = (weight(length) + 0.6 * count) * lengths[at] / length;
      } else {
        const needsRoom = anchors.slice(0, at).some(other => other.time === anchor.time && other.row === anchor.row);
        anchor.weight = lengths[at] > 0 || needsRoom ? weight(lengths[at]) : 0;
      }
    });
    return anchors;
  }
  /** Returns the places of the anchors if a weight of 1 takes the given number of pixels. */
  static layOut(anchors, unit) {
    const lastOfRow = new Map();
    let place = 0;
    return anchors.map((anchor, at) => {
      place += Math.max(anchor.weight * unit, at && anchor.time > anchors[at - 1].time ? SpreadScale.STEP : 0);
      if (anchor.row !== undefined) {
        place = Math.max(place, (lastOfRow.get(anchor.row) ?? -Infinity) + SpreadScale.NUMBER);
        lastOfRow.set(anchor.row, place);
      }
      return place;
    });
  }
}

/** The scale and the visible part of it. All charts share them, so that the same time is at the same position in each run. */
class Axis {
  static MARGIN = 20;

  constructor(run) {
    Object.assign(this, {run, end: run.end, pins: [], isSpread: run.violation >= 0});
  }
  /** Makes room for another run, or for none. */
  compareWith(other) {
    this.end = Math.max(this.run.end, other?.end ?? 0);
    this.pins = other?.programs && other.difference >= 0 ? [other.t[other.difference], other.end] : [];
  }
  /** Fills the width with the events that led to the failure, or with the last of them if their numbers would overlap. A passing run is shown from its start. */
  fit(width) {
    const run = this.run, room = Math.max(1, width - 2 * Axis.MARGIN), isSpread = this.isSpread && run.slice.length > 1;
    const scale = this.scale = isSpread ? new SpreadScale(run, room, this.end, this.pins) : new Scale([0, this.end + 1], [0, (this.end + 1) / 1e6]);
    scale.even = isSpread;
    const to = run.violation >= 0 ? scale.placeOf(run, run.violation) : isSpread ? room : scale.to;
    const from = isSpread ? to - room : Math.min(run.slice.length > 1 && run.violation >= 0 ? scale.placeOf(run, run.slice[0]) : 0, to - 0.001);
    const margin = (to - from) * Axis.MARGIN / room;
    this.view = [from - margin, to + margin];
    this.isFitted = true;
  }
  /** Zooms around a point, which is given as a share of the width. */
  zoom(factor, share = 0.5) {
    const wide = this.view[1] - this.view[0], at = this.view[0] + share * wide;
    const least = this.scale.even ? 1e-3 : 1e-5, most = Math.max(wide, (this.scale.to - this.scale.from) * 2);
    const real = Math.min(most, Math.max(least, wide * factor)) / wide;
    this.view = this.view.map(end => at + (end - at) * real);
    this.isFitted = false;
  }
  move(share) {
    this.centre((this.view[0] + this.view[1]) / 2 + share * (this.view[1] - this.view[0]));
  }
  centre(place) {
    const half = (this.view[1] - this.view[0]) / 2;
    this.view = [place - half, place + half];
    this.isFitted = false;
  }
}
