// Globals that the page's scripts use, and looser DOM types for scripts and tests.

interface ParentNode {
  // biome-ignore lint/suspicious/noExplicitAny: a script knows what its selector finds
  querySelector(selectors: string): any;
  // biome-ignore lint/suspicious/noExplicitAny: as above
  querySelectorAll(selectors: string): NodeListOf<any>;
}

interface Element {
  // biome-ignore lint/suspicious/noExplicitAny: as above
  cloneNode(deep?: boolean): any;
}

interface CSSRule {
  selectorText?: string;
}

interface Uint8ArrayConstructor {
  fromBase64?(text: string): Uint8Array<ArrayBuffer>;
}

/** The module's glue, written by wasm-bindgen. */
declare var wasm_bindgen: ((options: { module_or_path: WebAssembly.Module }) => Promise<unknown>) & {
  worker_handle(request: Uint8Array, bytes?: Uint8Array, file?: File): Uint8Array[];
};
// biome-ignore lint/complexity/noBannedTypes: the functions that Rust calls have different signatures
declare var porthole: Record<string, Function>;
declare var portholePanic: (text: string) => void;
declare var portholeProgress: (read: number, total: number) => void;
declare var trustedTypes: { createPolicy(name: string, rules: object): { createScriptURL(url: string): string } } | undefined;
/** The signature in a worker. */
declare function postMessage(message: unknown, transfer: ArrayBufferLike[]): void;
