/** Stands in for @types/node, so that the lab service is checked against the replacements in this folder. */
/// <reference path="../../../../node_modules/@types/node/buffer.d.ts" />
/// <reference path="../../../../node_modules/@types/node/buffer.buffer.d.ts" />

declare const process: typeof import("./globals.ts").process;
declare const setImmediate: typeof import("./globals.ts").setImmediate;
declare function setTimeout(callback: () => void, delayMs?: number): NodeJS.Timeout;
declare function setInterval(callback: () => void, delayMs: number): NodeJS.Timeout;

// biome-ignore lint/style/noNamespace: Node's types have it
declare namespace NodeJS {
	type Timeout = number & { unref(): Timeout };
	type ErrnoException = Error & { code?: string; path?: string; syscall?: string };
	type Platform = string;
	type ProcessEnv = typeof process.env;
}

interface ImportMeta {
	readonly dirname: string;
}
