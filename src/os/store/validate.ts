/** Checks requests from clients, which can contain anything. Only valid transactions reach the log. Pure. */

import { encode, type PlainValue } from "../../shared/codec.ts";
import { isPlainMap } from "../../shared/encoding/plain-value.ts";
import {
	type Condition,
	keyLengthMax,
	type Operation,
	operationsMax,
	type ReadRequest,
	type RunRequest,
	rangeLimitMax,
	valueBytesMax,
} from "./contract.ts";

function isKey(value: unknown): value is string {
	return typeof value === "string" && value.length > 0 && value.length <= keyLengthMax;
}

function isCount(value: unknown): value is number {
	return Number.isSafeInteger(value) && (value as number) >= 0;
}

/** @returns the reason why a list is invalid, or null */
function firstError(value: unknown, errorOf: (item: unknown) => string | null): string | null {
	if (!Array.isArray(value)) return "a list is missing";
	if (value.length > operationsMax) return `there are more than ${operationsMax} items in a list`;
	for (const item of value) {
		const why = errorOf(item);
		if (why !== null) return why;
	}
	return null;
}

function valueError(value: PlainValue | undefined): string | null {
	if (value === undefined) return "a value is missing";
	return encode(value).length > valueBytesMax ? `a value is larger than ${valueBytesMax} bytes` : null;
}

function conditionError(item: unknown): string | null {
	if (!isPlainMap(item) || !isKey(item.key)) return `a key must be a text of 1 to ${keyLengthMax} characters`;
	const { is } = item as Partial<Condition>;
	if (is === "absent") return null;
	if (is === "version") return isCount(item.version) ? null : "a version must be a whole number";
	return is === "value" ? valueError(item.value) : "a condition must be absent, version or value";
}

function operationError(item: unknown, mayWrite: boolean): string | null {
	if (!isPlainMap(item)) return "an operation is missing";
	const { do: what } = item as Partial<Operation>;
	if (what === "range") {
		const isBounded = isCount(item.limit) && (item.limit as number) <= rangeLimitMax;
		return typeof item.from === "string" && typeof item.to === "string" && isBounded
			? null
			: `a range needs from, to and a limit of at most ${rangeLimitMax}`;
	}
	if (!isKey(item.key)) return `a key must be a text of 1 to ${keyLengthMax} characters`;
	if (what === "get") return null;
	if (!mayWrite) return "a read can only contain get and range";
	if (what === "put") return valueError(item.value);
	return what === "delete" ? null : "an operation must be get, range, put or delete";
}

/** @returns the reason why this is not a valid run request, or null */
export function runRequestError(body: unknown): string | null {
	if (!isPlainMap(body)) return "the request is empty";
	const { session, sequence, answered, transaction } = body as Partial<RunRequest>;
	if (!isCount(session) || !isCount(sequence) || !isCount(answered))
		return "session, sequence and answered must be whole numbers";
	if (!isPlainMap(transaction)) return "the transaction is missing";
	return (
		firstError(transaction.when, conditionError) ??
		firstError(transaction.run, (item) => operationError(item, true)) ??
		firstError(transaction.otherwise, (item) => operationError(item, true))
	);
}

/** @returns the reason why this is not a valid read request, or null */
export function readRequestError(body: unknown): string | null {
	if (!isPlainMap(body)) return "the request is empty";
	return firstError((body as Partial<ReadRequest>).operations, (item) => operationError(item, false));
}
