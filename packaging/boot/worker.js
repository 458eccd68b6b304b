// The worker's script. It runs after the same glue as the page, and its first message is the module that the page compiled.
// Requests and responses are encoded as in src/ui/worker/protocol.rs. The messages are:
//   from the page: [id, request, bytes, file], where an input is attached as either bytes or a file
//   on success:    [id, [response]] or [id, [response, attachment]]
//   on failure:    [id, null, { message, panic }], where panic is the location of a panic, or null
//   on progress:   [0, bytes read, bytes in total]; no request has the id 0
'use strict';
let ready;
let panic = null;
globalThis.portholePanic = (text) => {
  panic = text;
};
globalThis.portholeProgress = (read, total) => postMessage([0, read, total], []);

onmessage = async ({ data }) => {
  if (data instanceof WebAssembly.Module) {
    ready = wasm_bindgen({ module_or_path: data });
    ready.catch(() => {}); // every request reports the failure
    return;
  }
  const [id, request, bytes, file] = data;
  try {
    await ready;
    // A panic leaves the module in an inconsistent state.
    if (panic !== null) throw new Error('stopped by an earlier panic');
    const answer = wasm_bindgen.worker_handle(request, bytes, file);
    const transfer = answer.map((it) => it.buffer);
    postMessage([id, answer], transfer);
  } catch (error) {
    postMessage([id, null, { message: String(error?.message ?? error), panic }]);
  }
};
