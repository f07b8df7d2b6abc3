/**
 * A test service that dumps the shared database: `ask probe "job/ effect/"` returns all entries with these key prefixes
 * as JSON.
 */

import type { ServiceDefinition, Task } from "../../../src/core/node-api.ts";
import { StoreClient } from "../../../src/os/database/store-client.ts";
import { storeClientNames } from "../../../src/os/store/client-names.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import { service } from "../kernel/tiny-plan.ts";

export const probeDefinition: ServiceDefinition = service("probe", storeClientNames, (ctx) => {
	const store = new StoreClient(ctx);
	function* read(prefixes: readonly string[]): Task<string> {
		const result = yield* store.read(
			prefixes.map((prefix) => ({ do: "range", from: prefix, to: `${prefix}\uffff`, limit: 1_000 })),
		);
		if (!result.ok) return "the database does not answer";
		return JSON.stringify(Object.fromEntries(result.value.flat().map(({ key, value }) => [key, value])));
	}
	return { ask: (line) => read(line.split(" ")) };
});

export type ProbeEntries = { readonly [key: string]: PlainValue };

/** Parses the probe's answer. Returns null if the probe or the database did not respond. */
export function parseProbeAnswer(answer: string): ProbeEntries | null {
	return answer.startsWith("{") ? (JSON.parse(answer) as ProbeEntries) : null;
}

/** Entries whose key has the prefix, with the prefix removed. */
export function entriesWithPrefix<Value>(
	entries: ProbeEntries,
	prefix: string,
): readonly (readonly [rest: string, value: Value])[] {
	return Object.entries(entries).flatMap(([key, value]) =>
		key.startsWith(prefix) ? [[key.slice(prefix.length), value as Value] as const] : [],
	);
}
