// Seeded names, ids and numbers, so that every machine generates the same inputs.

const GENERATED_LETTERS = 'bcdfghjklmnpqrstvwxz2456789';
const SYLLABLES = 'ar bel cor dan el fin gor hal is jun kel lom mir nor os pel quin ras sol tam ul ven wil yor zan'.split(' ');

/** A xorshift generator. */
export class Random {
  /** @param {number} seed */
  constructor(seed) {
    this.state = Math.imul(seed + 1, 0x9e3779b1) | 1;
  }

  /** A whole number from 0 to `limit - 1`. @param {number} limit */
  below(limit) {
    this.state ^= this.state << 13;
    this.state ^= this.state >>> 17;
    this.state ^= this.state << 5;
    return Math.floor(((this.state >>> 0) / 2 ** 32) * limit);
  }

  /** @template T @param {readonly T[]} items */
  pick(items) {
    return items[this.below(items.length)];
  }

  /** @param {number} length */
  hex(length) {
    let digits = '';
    while (digits.length < length) digits += (0x1000000 + this.below(0x1000000)).toString(16).slice(1);
    return digits.slice(0, length);
  }

  uid() {
    return `${this.hex(8)}-${this.hex(4)}-4${this.hex(3)}-8${this.hex(3)}-${this.hex(12)}`;
  }

  ip() {
    return `10.${128 + this.below(4)}.${this.below(250)}.${2 + this.below(250)}`;
  }
}

/** The five letters that Kubernetes appends to a pod's name; different for each number. @param {number} number */
export function suffix(number) {
  const base = GENERATED_LETTERS.length;
  return [0, 1, 2, 3, 4].map((place) => GENERATED_LETTERS[Math.floor(number / base ** place) % base]).join('');
}

/**
 * A different word for each number below 390,625. It has no digits, because Porthole groups lines that differ only in numbers.
 * @param {number} number
 */
export function word(number) {
  const base = SYLLABLES.length;
  const scrambled = (number * 104_729 + 12_345) % base ** 4;
  return [0, 1, 2, 3].map((place) => SYLLABLES[Math.floor(scrambled / base ** place) % base]).join('');
}

/** @template T @param {number} count @param {(index: number) => T} make */
export function times(count, make) {
  return Array.from({ length: count }, (_, index) => make(index));
}

/** Joins what `make` returns until the text has at least `bytes` characters. @param {number} bytes @param {(written: number) => string} make */
export function fill(bytes, make) {
  let text = '';
  while (text.length < bytes) text += make(text.length);
  return text;
}
