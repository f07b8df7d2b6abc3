/** What servers and clients of the store publish. The store's invariant and the drawing of a lesson read it. */
import { factName } from "../../shared/fact.ts";

/** What a client requests for a key. Values are texts (their canonical encoding). */
export type KeyRequest =
	| { readonly kind: "read"; readonly value: null }
	| { readonly kind: "write"; readonly value: string }
	| { readonly kind: "swap"; readonly expected: string; readonly value: string };

/** A client sends a request. `id` is unique for the node and its start. */
export const requestSent = factName<{ readonly id: string; readonly key: string; readonly operation: KeyRequest }>(
	"store.called",
);

/**
 * The client has the answer; missing if there was none. `value`: the result of a read or a swap. `found`: the value
 * that a write or a swap replaced; clients of older sessions do not publish it.
 */
export const answerReceived = factName<{
	readonly id: string;
	readonly value: string | null;
	readonly succeeded: boolean;
	readonly found?: string | null;
}>("store.answered");

/**
 * A server stores a value of this key, or no value any more. `version`: number of the change that wrote it; the same on
 * every server.
 */
export const copyStored = factName<
	{ readonly key: string; readonly version: number } | { readonly key: string; readonly gone: true }
>("store.copy");
