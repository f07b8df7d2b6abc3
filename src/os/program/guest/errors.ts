/** Reports the errors that a program does not catch. The service stops the node at the first one. */
import { inspect } from "./format.ts";
import { emit } from "./host.ts";

export type Callback = (...values: never[]) => unknown;

/** A mistake in the use of the API. Its message is shown without an error name. */
export class UsageError extends Error {}

/** A request that Node would grant. */
export class SandboxRefusal extends UsageError {}

/** Each returns true if the program has a listener that took the error. */
export const errorHooks = {
	onException: (_error: unknown): boolean => false,
	onRejection: (_reason: unknown): boolean => false,
};

export const currentStack = (): string => new Error("stack").stack ?? "";

/** A stack frame for the start of a function, from QuickJS's own properties. */
function frameOf(callback: Callback): string {
	const { fileName, lineNumber } = callback as { readonly fileName?: string; readonly lineNumber?: number };
	return `    at (${fileName}:${lineNumber})`;
}

function describe(error: unknown): string {
	if (error instanceof UsageError) return error.message;
	return error instanceof Error ? `${error.name}: ${error.message}` : `the program threw ${inspect(error)}`;
}

/** @param callback the program's function that failed; it locates errors whose stack has no line of the program */
export function reportError(
	error: unknown,
	callback?: Callback,
	message?: { readonly from: string; readonly type: string },
): void {
	const stack = error instanceof Error ? String(error.stack) : "";
	const hasOwnFrame = /\.[cm]?[jt]s:\d/.test(stack);
	emit([
		"failed",
		describe(error),
		hasOwnFrame || callback === undefined ? stack : frameOf(callback),
		message?.from ?? "",
		message?.type ?? "",
		error instanceof SandboxRefusal,
	]);
}

/** Calls a function of the program from the event loop. */
export function runCallback(callback: Callback, values: readonly unknown[] = [], receiver?: unknown): void {
	try {
		Reflect.apply(callback, receiver, values);
	} catch (error) {
		if (!errorHooks.onException(error)) reportError(error, callback);
	}
}

export function requireFunction(value: unknown, role: string): Callback {
	if (typeof value === "function") return value as Callback;
	throw new UsageError(`${role} must be a function, such as () => { ... }, but it is ${inspect(value)}`);
}
