/** How the imports of the Python interpreter stop a program. */
import type { SandboxStop } from "../../../core/sandbox/sandbox-api.ts";

export type Limit = Exclude<SandboxStop["reason"], "work" | "exception">;

/** Thrown by an import, through the interpreter's frames. */
export class LimitReached extends Error {
	readonly limit: Limit;

	constructor(limit: Limit) {
		super(limit);
		this.limit = limit;
	}
}
