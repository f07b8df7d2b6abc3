/** Reads and writes of one key that are published as a history, for the checks of consistency. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { answerReceived, requestSent } from "./fact-names.ts";

export interface Register {
	/** @returns null if nothing was written yet, and undefined if the request failed */
	read(): Task<string | null | undefined>;
	/** @returns false if the write was not acknowledged; it may still take effect */
	write(value: string): Task<boolean>;
}

interface Request {
	/** Unique on the node, also after a restart. */
	readonly id: string;
	readonly key: string;
	readonly spanName: string;
	/** Null for a read. */
	readonly written: string | null;
}

/** @returns the value that was read or written, or undefined if the request failed */
export function* recordRequest(
	ctx: NodeContext,
	register: Register,
	{ id, key, spanName, written }: Request,
): Task<string | null | undefined> {
	const span = ctx.startSpan(spanName);
	const operation =
		written === null ? ({ kind: "read", value: null } as const) : ({ kind: "write", value: written } as const);
	ctx.fact(requestSent, { id, key, operation });
	let value: string | null | undefined;
	if (written === null) value = yield* register.read();
	else if (yield* register.write(written)) value = written;
	span.finish(value === undefined ? "error" : "ok");
	if (value !== undefined) ctx.fact(answerReceived, { id, value, succeeded: true });
	return value;
}
