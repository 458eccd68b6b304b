// Lets tests recognise the page's requests to its worker. The first byte of a request is the index of its variant in `enum Request`.
import { readFileSync } from 'node:fs';

const source = readFileSync(new URL('../../src/ui/worker/protocol.rs', import.meta.url), 'utf8');
const variants = source.match(/^pub enum Request \{$.*?^\}$/ms)[0].match(/(?<=^ {4})[A-Z]\w*/gm);

/**
 * The first byte of a request.
 * @param {string} variant
 */
export function requestTag(variant) {
  if (!variants.includes(variant)) throw new Error(`Request has no variant ${variant}`);
  return variants.indexOf(variant);
}
