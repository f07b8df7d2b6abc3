/**
 * The runtime's way out of the sandbox. All files under `guest/` run inside QuickJS, bundled into `guest-code.ts` by
 * `node scripts/build-guest.ts`.
 */
import type { Effect } from "../protocol.ts";

export type ModuleFactory = (
	exports: unknown,
	require: unknown,
	module: unknown,
	filename: string,
	dirname: string,
) => (this: unknown) => unknown;

/** See core/sandbox/sandbox-api.ts. `define` is called by the scripts of scripts.ts. */
interface Host {
	emit(text: string): void;
	onCall?(input: string): void;
	onIdle?(): void;
	onRejection?(reason: unknown): void;
	define?(factory: ModuleFactory, path: string, imports: { readonly [specifier: string]: string }): void;
}

declare const quorateHost: Host;
export const host = quorateHost;

// Captured before a program can replace them.
export const { parse, stringify } = JSON;

export function emit(effect: Effect): void {
	host.emit(stringify(effect));
}

/** Defines writable, non-enumerable properties, like those of built-in objects. */
export function defineHidden(target: object, properties: { readonly [name: string]: unknown }): void {
	for (const [name, value] of Object.entries(properties))
		Object.defineProperty(target, name, { value, writable: true, configurable: true });
}
