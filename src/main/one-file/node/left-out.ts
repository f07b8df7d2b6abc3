/** Replaces the modules and functions that only marking, WebAssembly programs and node threads use. */
import { QuorateError } from "../../../shared/errors.ts";

/** @param action such as "run Python programs" */
export function refuse(action: string): never {
	throw new QuorateError("not-here", `This page cannot ${action}`, { advice: "Use the installed Quorate instead." });
}

export function leftOut(..._args: unknown[]): never {
	return refuse("do that");
}

export { leftOut as buffer, leftOut as once, leftOut as parse, leftOut as pipeline };
// biome-ignore lint/style/noDefaultExport: the replaced packages have one
export default Object.assign(leftOut, { fromBufferPromise: leftOut, openPromise: leftOut });
