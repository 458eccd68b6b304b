// The fixed strings that Porthole searches every log for. This follows `Pattern::anchor` and crates/catalogue/build/compile.rs.
import { readdirSync, readFileSync } from 'node:fs';

const FOLDER = new URL('../crates/catalogue/src/entries/', import.meta.url);
const ANCHOR_LENGTH = 20;

/** The value of each `patterns` key: a scalar, a list in brackets, or a list of lines. */
const PATTERNS = /^ {2}patterns:(.*(?:\n {4}.*)*)/gm;
const ITEM_IN_BRACKETS = /'(?:[^']|'')*'|"(?:[^"\\]|\\.)*"|[^\s,][^,]*/g;

/** @param {string} scalar */
function unquote(scalar) {
  if (scalar.startsWith("'")) return scalar.slice(1, scalar.lastIndexOf("'")).replaceAll("''", "'");
  return scalar.startsWith('"') ? scalar.slice(1, scalar.lastIndexOf('"')) : scalar;
}

/** @param {string} value */
function scalars(value) {
  if (value.startsWith('\n')) return [...value.matchAll(/^ +- (.*)/gm)].map(([, item]) => item);
  const text = value.trim();
  return text.startsWith('[') ? (text.slice(1, text.lastIndexOf(']')).match(ITEM_IN_BRACKETS) ?? []) : [text];
}

/** The start of a pattern's longest fixed part. @param {string} pattern */
function anchor(pattern) {
  const parts = pattern.split(/^\^|\{[^{}]*\}|[{}…"'\\`]/).map((part) => part.trim());
  return parts.reduce((longest, part) => (part.length >= longest.length ? part : longest)).slice(0, ANCHOR_LENGTH);
}

export function anchors() {
  const texts = readdirSync(FOLDER).map((name) => readFileSync(new URL(name, FOLDER), 'utf8'));
  const patterns = texts.flatMap((text) => [...text.matchAll(PATTERNS)]).flatMap(([, value]) => scalars(value));
  return [...new Set(patterns.map((pattern) => anchor(unquote(pattern))))].filter(Boolean).sort();
}
