/** Pages through a list of which the API gives only what comes after a name or a position. */

import { el } from './text.js';

export class Pager {
  #before = [];
  #after = '';
  #next = null;

  /** @param onTurn called when another page is wanted */
  constructor(nav, onTurn) {
    this.previous = el('button', { type: 'button', onclick: () => this.#turn(() => this.#showPrevious()) }, 'Previous');
    this.next = el('button', { type: 'button', onclick: () => this.#turn(() => this.#showNext()) }, 'Next');
    this.nav = nav;
    this.onTurn = onTurn;
    nav.append(this.previous, this.next);
    this.show(null);
  }

  get after() {
    return this.#after;
  }

  reset() {
    this.#before = [];
    this.#after = '';
  }

  /** @param next the name or position that the next page comes after, or null if there is none */
  show(next) {
    this.#next = next ?? null;
    this.previous.disabled = this.#before.length === 0;
    this.next.disabled = this.#next === null;
    this.nav.hidden = this.previous.disabled && this.next.disabled;
  }

  #showPrevious() {
    this.#after = this.#before.pop();
  }

  #showNext() {
    this.#before.push(this.#after);
    this.#after = this.#next;
  }

  #turn(move) {
    move();
    this.onTurn();
    this.nav.closest('section').scrollIntoView(); // the buttons are below the list, which is read from its top
  }
}
