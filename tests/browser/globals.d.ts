// What the tests put into the page.
/// <reference path="../../packaging/boot/globals.d.ts" />

declare var axe: typeof import('axe-core').default;
declare var goOn: (value?: unknown) => void;
declare var terminated: number;
declare var drawn: Element[];
declare var headings: string[];
