/** Aborts an edit. `applyEdit` turns the error into its result, so it never reaches callers. Pure. */
import type { RefusalCode } from "../model.ts";

export class Refusal extends Error {
	readonly code: RefusalCode;

	constructor(code: RefusalCode, message: string) {
		super(message);
		this.code = code;
	}
}

export function refuse(code: RefusalCode, message: string): never {
	throw new Refusal(code, message);
}

export function refuseMissing(): never {
	refuse("not-found", "This part is no longer in the lab. Select another one.");
}
