/**
 * Reads from the text of a crash event which limit of the sandbox stopped a program. The event has no field for that,
 * and its text is frozen: it is in the digest, and a released version of the sandbox never changes.
 */
import { restrictions, workMessage } from "../sandbox/wasi/limit-messages.ts";

/** A WebAssembly module computed too much, or a module or a script used a feature that only real processes have. */
export type SandboxLimit = "moduleWork" | "moduleFeature" | "scriptFeature";

/** The refusals of src/os/program/guest. */
const scriptRefusalPattern =
	/a program in the sandbox cannot|the sandbox has only a part of Node|(not available|only process\.stdin) in the sandbox|by a fixed name/;

export function parseSandboxLimit(crashText: string): SandboxLimit | null {
	if (crashText.includes(workMessage)) return "moduleWork";
	if (Object.values(restrictions).some((sentence) => crashText.includes(sentence))) return "moduleFeature";
	return scriptRefusalPattern.test(crashText) ? "scriptFeature" : null;
}
