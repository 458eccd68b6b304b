// Ids of containers, images and machines. They look like hashes, but are all cut from one sequence of digits so that the gallery compresses well.
import { createHash } from 'node:crypto';

/** @type {(text: string) => string} */
export const hash = (text) => createHash('sha256').update(text).digest('hex');

const ROW = Array.from({ length: 128 }, (_, i) => hash(`row ${i}`)).join('');

/**
 * Hexadecimal digits, the same for the same text.
 * @param {string} text
 * @param {number} [count]
 */
export function digits(text, count = 64) {
  const at = Number.parseInt(hash(text).slice(0, 8), 16) % (ROW.length - count);
  return ROW.slice(at, at + count);
}
