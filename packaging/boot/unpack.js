// Reads the data that packaging/pack/src/embed.rs put into the page, and streams large data without blocking the page.

function fromBase64(text) {
  'use strict';
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const binary = atob(text),
    bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

// Unlike a timer, a message is not delayed in a background tab. The channel is global, so that it cannot be collected while a stream waits.
const taskChannel = new MessageChannel(),
  waitingForTask = [];
taskChannel.port1.onmessage = function () {
  waitingForTask.shift()();
};

function nextTask() {
  'use strict';
  return new Promise(function (resume) {
    waitingForTask.push(resume);
    taskChannel.port2.postMessage(null);
  });
}

/**
 * A stream of data in pieces, each in a task of its own. Browsers compress and decompress on the main thread, one whole piece at a time.
 * @param {number} length
 * @param {(from: number, to: number) => Uint8Array} piece
 */
function inPieces(length, piece) {
  'use strict';
  const PIECE_LENGTH = 512 * 1024;
  let from = 0;
  return new ReadableStream({
    pull: function (stream) {
      if (from >= length) return stream.close();
      stream.enqueue(piece(from, from + PIECE_LENGTH));
      from += PIECE_LENGTH;
      return nextTask();
    },
  });
}

/** Compiles a gzipped module while it is being unpacked. @param {string} base64 */
function compileEmbedded(base64) {
  'use strict';
  const packed = inPieces(base64.length, function (from, to) {
    return fromBase64(base64.slice(from, to));
  });
  const bytes = packed.pipeThrough(new DecompressionStream('gzip'));
  return WebAssembly.compileStreaming(new Response(bytes, { headers: { 'Content-Type': 'application/wasm' } }));
}
