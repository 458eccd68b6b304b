// Reads the data that packaging/pack/src/embed.rs put into the page: the WebAssembly module and the gallery.

function fromBase64(text) {
  'use strict';
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const binary = atob(text),
    bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

// Decompresses a .lzma file. Browsers only have gzip built in, whose output is a fifth larger.
// Based on the LZMA specification by Igor Pavlov, 2015.
function unlzma(packed) {
  'use strict';
  const high = -2147483648; // XOR with the sign bit makes a comparison unsigned
  const context = packed[0] % 9,
    low = ((packed[0] / 9) | 0) % 5,
    places = (packed[0] / 45) | 0;
  const size = new DataView(packed.buffer, packed.byteOffset).getUint32(5, true),
    out = new Uint8Array(size);
  // Offsets of the models in the table of adaptive bit probabilities.
  const MATCH = 0,
    REPEAT = 192,
    NOT_LAST = 204,
    NOT_SECOND = 216,
    NOT_THIRD = 228,
    LONGER = 240,
    SLOT = 432,
    FAR = 688,
    NEAR = 802,
    LENGTH = 818,
    LENGTH_AGAIN = 1332,
    LITERAL = 1846;
  const chances = new Uint16Array(LITERAL + (768 << (context + low))).fill(1024);
  // The range decoder's range, code and input offset. A typed array, because V8 boxes large numbers that closures share.
  const now = new Int32Array([-1, (packed[14] << 24) | (packed[15] << 16) | (packed[16] << 8) | packed[17], 18]);

  function bit(of) {
    const chance = chances[of];
    let range = now[0],
      code = now[1],
      one = 0;
    const bound = Math.imul(range >>> 11, chance);
    if ((code ^ high) < (bound ^ high)) {
      range = bound;
      chances[of] = chance + ((2048 - chance) >> 5);
    } else {
      range = (range - bound) | 0;
      code = (code - bound) | 0;
      chances[of] = chance - (chance >> 5);
      one = 1;
    }
    if (range >>> 24 === 0) {
      range <<= 8;
      code = (code << 8) | packed[now[2]++];
    }
    now[0] = range;
    now[1] = code;
    return one;
  }
  function number(of, bits) {
    let value = 1;
    for (let i = 0; i < bits; i++) value = (value << 1) | bit(of + value);
    return value - (1 << bits);
  }
  function lowestFirst(of, bits) {
    let value = 1,
      number = 0;
    for (let i = 0; i < bits; i++) {
      const one = bit(of + value);
      value = (value << 1) | one;
      number |= one << i;
    }
    return number;
  }
  function evenChances(bits) {
    let value = 0;
    for (let i = 0; i < bits; i++) {
      let range = now[0] >>> 1,
        code = now[1];
      const one = (code ^ high) < (range ^ high) ? 0 : 1;
      if (one) code = (code - range) | 0;
      value = (value << 1) | one;
      if (range >>> 24 === 0) {
        range <<= 8;
        code = (code << 8) | packed[now[2]++];
      }
      now[0] = range;
      now[1] = code;
    }
    return value;
  }
  function length(of, place) {
    if (!bit(of)) return number(of + 2 + (place << 3), 3);
    if (!bit(of + 1)) return 8 + number(of + 130 + (place << 3), 3);
    return 16 + number(of + 258, 8);
  }
  function distance(slot) {
    if (slot < 4) return slot;
    const bits = (slot >> 1) - 1,
      start = (2 | (slot & 1)) << bits;
    return start + (slot < 14 ? lowestFirst(FAR + start - slot, bits) : (evenChances(bits - 4) << 4) + lowestFirst(NEAR, 4));
  }

  // `state` encodes the kinds of the last packets. The four most recent distances can be reused with a short code.
  let state = 0,
    last = 0,
    second = 0,
    third = 0,
    fourth = 0,
    at = 0;
  while (at < size) {
    const place = at & ((1 << places) - 1);
    if (!bit(MATCH + (state << 4) + place)) {
      const before = at ? out[at - 1] : 0,
        of = LITERAL + 768 * (((at & ((1 << low) - 1)) << context) + (before >> (8 - context)));
      let value = 1;
      if (state > 6) {
        // After a match, a literal is coded in the context of the byte that would have continued the match.
        for (let unlike = out[at - last - 1], same = true; same && value < 256; unlike <<= 1) {
          const expected = (unlike >> 7) & 1,
            one = bit(of + ((1 + expected) << 8) + value);
          value = (value << 1) | one;
          same = one === expected;
        }
      }
      while (value < 256) value = (value << 1) | bit(of + value);
      out[at++] = value;
      state = state < 4 ? 0 : state < 10 ? state - 3 : state - 6;
      continue;
    }
    let count;
    if (!bit(REPEAT + state)) {
      fourth = third;
      third = second;
      second = last;
      count = length(LENGTH, place);
      last = distance(number(SLOT + (Math.min(count, 3) << 6), 6));
      state = state < 7 ? 7 : 10;
    } else {
      if (bit(NOT_LAST + state)) {
        let again = second;
        if (bit(NOT_SECOND + state)) {
          again = third;
          if (bit(NOT_THIRD + state)) {
            again = fourth;
            fourth = third;
          }
          third = second;
        }
        second = last;
        last = again;
      } else if (!bit(LONGER + (state << 4) + place)) {
        out[at] = out[at - last - 1];
        at++;
        state = state < 7 ? 9 : 11;
        continue;
      }
      count = length(LENGTH_AGAIN, place);
      state = state < 7 ? 8 : 11;
    }
    for (let end = at + count + 2; at < end; at++) out[at] = out[at - last - 1];
  }
  return out;
}

// Decodes the data in an element.
function unpack(element) {
  const bytes = fromBase64(element.textContent);
  return element.hasAttribute('data-uncompressed') ? bytes : unlzma(bytes);
}
