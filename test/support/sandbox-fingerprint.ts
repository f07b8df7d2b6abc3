/**
 * A hash of everything that decides where a program stops: the engine, its limits and the code inside it. A change can
 * move that event by a single unit of fuel, which no fixed run would show. So the hash is stored with the version of
 * the service `program`.
 */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { instrumentedQuickJs } from "../../scripts/sandbox/instrument.ts";
import { prelude } from "../../src/main/sandbox/guest-call.ts";
import { sandboxLimits } from "../../src/main/sandbox/limits.ts";
import { limitMessage } from "../../src/main/sandbox/stop-messages.ts";
import { guestCode } from "../../src/os/program/guest-code.ts";
import { programDefinition } from "../../src/os/program/program.ts";
import { isVersionBumped } from "./fixed-runs.ts";

const file = new URL("../fixed-sandbox.json", import.meta.url);

function currentText(): string {
	const messages = (["fuel", "work", "memory", "stack", "output"] as const).map((reason) =>
		limitMessage(reason, sandboxLimits.heapBytes),
	);
	const hash = createHash("sha256").update(instrumentedQuickJs());
	const fingerprint = hash.update(JSON.stringify([sandboxLimits, messages, prelude, guestCode])).digest("hex");
	return `${JSON.stringify({ version: programDefinition.version, fingerprint }, null, "\t")}\n`;
}

export const sandboxAdvice =
	"The sandbox's engine, limits or guest code changed. Bump the version of the service program unless it is unreleased, then: node scripts/keep-fixed-runs.ts";

export const hasSandboxChanged = (): boolean => readFileSync(file, "utf8") !== currentText();

/** @returns false, without storing, if the service still has its released version */
export function storeSandbox(): boolean {
	if (isVersionBumped(programDefinition.name)) writeFileSync(file, currentText());
	return isVersionBumped(programDefinition.name);
}
