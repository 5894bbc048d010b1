/** Creates an element with a class and children, which may be texts. */
function element(tag, className, ...children) {
  const made = document.createElement(tag);
  if (className) made.className = className;
  made.append(...children);
  return made;
}

/** Renders the source text around places such as `Ledger.java:21`. The page has the text of only some places. */
class Sources {
  /** SourceExcerpts.java uses the same pattern. */
  static PLACE = /(?<![\w$-])[\w$-]+\.[a-z]+:\d{1,7}\b/g;

  constructor({context, places, files}) {
    Object.assign(this, {context, places, files});
  }
  /** Returns the places with source text that a text names, without repetitions. */
  placesIn(text) { return [...new Set(text.match(Sources.PLACE))].filter(place => this.places[place]); }
  /** Returns one excerpt for each group of places whose lines touch, in the order in which the places are given. */
  excerpts(places) {
    const number = place => Number(place.slice(place.indexOf(':') + 1));
    const isNear = (one, other) => this.places[one] === this.places[other] && Math.abs(number(one) - number(other)) <= 2 * this.context + 1;
    const left = new Set(places), excerpts = [];
    for (const first of left) {
      const group = new Set([first]);
      for (const member of group) [...left].filter(place => isNear(member, place)).forEach(place => group.add(place));
      group.forEach(place => left.delete(place));
      excerpts.push(this.excerpt(this.places[first], new Map([...group].map(place => [number(place), place]))));
    }
    return excerpts;
  }
  /** @param named the places by their line numbers */
  excerpt(path, named) {
    const from = Math.min(...named.keys()) - this.context, to = Math.max(...named.keys()) + this.context;
    const lines = Object.entries(this.files[path]).filter(([number]) => number >= from && number <= to);
    const indent = Math.min(...lines.map(([, text]) => text.search(/\S/)).filter(column => column >= 0));
    const rows = lines.map(([number, text]) => {
      const place = named.get(Number(number)), row = element('div', place ? 'named' : '', element('i', '', number), text.slice(indent));
      if (place) row.dataset.place = place;
      return row;
    });
    return element('figure', 'excerpt', element('figcaption', '', path), element('pre', '', element('code', '', ...rows)));
  }
  /** Fills a panel with the excerpts of the places that some elements name, and turns each place into a link to its line. */
  annotate(parents, panel) {
    const named = [];
    for (const parent of parents) {
      const walker = document.createTreeWalker(parent, NodeFilter.SHOW_TEXT), texts = [];
      while (walker.nextNode()) texts.push(walker.currentNode);
      for (const text of texts) {
        named.push(...this.placesIn(text.data));
        const plain = text.data.split(Sources.PLACE), places = text.data.match(Sources.PLACE) || [];
        text.replaceWith(plain[0], ...places.flatMap((place, at) => [this.places[place] ? this.link(place, panel) : place, plain[at + 1]]));
      }
    }
    panel.append(element('div', '', ...this.excerpts(named)));
    panel.hidden = !named.length;
  }
  link(place, panel) {
    const link = element('a', 'place', place);
    link.href = '#' + panel.id;
    link.addEventListener('click', event => {
      event.preventDefault();
      const rows = [...panel.querySelectorAll('.named')], row = rows.find(one => one.dataset.place === place);
      rows.forEach(one => one.setAttribute('aria-current', one === row));
      row.closest('figure').scrollIntoView({block: 'nearest'});
      row.firstChild.scrollIntoView({block: 'nearest'});
    });
    return link;
  }
}
