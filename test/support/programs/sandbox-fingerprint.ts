/**
 * A hash of everything that decides where a program stops: the engine, its limits and the code inside it. A change can
 * move that event by a single unit of fuel, which no fixed run would show. So each version of the sandbox has its hash
 * stored, and that of a released version must never change.
 */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { instrumentedQuickJs } from "../../../scripts/sandbox/instrument.ts";
import { prelude } from "../../../src/main/sandbox/guest-call.ts";
import { sandboxLimits } from "../../../src/main/sandbox/limits.ts";
import { interpreterHash } from "../../../src/main/sandbox/python/python-engine.ts";
import * as pythonLimits from "../../../src/main/sandbox/python/python-limits.ts";
import { limitMessage } from "../../../src/main/sandbox/stop-messages.ts";
import { guestCodeOf, pythonGuestCodeOf } from "../../../src/os/program/scripts.ts";
import {
	moduleSandboxVersion,
	pythonSandboxVersion,
	type SandboxVersion,
	sandboxVersions,
} from "../../../src/shared/program/sandbox-version.ts";
import { isPythonReleased, releasedSandboxVersion } from "../runs/fixed-runs.ts";
import { describeModuleHost } from "./module-fingerprint.ts";

const file = new URL("../../fixtures/fixed-sandbox.json", import.meta.url);

const readStored = (): { readonly [version: string]: string } => JSON.parse(readFileSync(file, "utf8"));

/** The Python of version 3 has a hash of its own, because it joined that version after its release. */
type Version = SandboxVersion | "python";

/**
 * Builds of the interpreter that count like an earlier one, whose fingerprints they therefore keep. List a build only if
 * test/programs/sandbox/python-fuel.gate.test.ts passes with it, unchanged.
 */
const equivalentInterpreters: { readonly [hash: string]: string } = {
	// With time slices for processes, and that of 0.8.0.
	bf0973e2e405f6b7411fcc1fd6e19feedb1a108dca776ea38aadef351571b7d3:
		"824c348a9eec9841988ebe0e9059cfa3a57bf4aa5cd190fdf0ab416e0e424309",
};

const describePython = (version: SandboxVersion): string =>
	JSON.stringify([
		equivalentInterpreters[interpreterHash] ?? interpreterHash,
		pythonLimits,
		pythonGuestCodeOf(version),
	]);

function fingerprintOf(version: Version): string {
	if (version === "python") return createHash("sha256").update(describePython(pythonSandboxVersion)).digest("hex");
	const limits = sandboxLimits[version];
	const messages = (["fuel", "work", "memory", "stack", "output"] as const).map((reason) =>
		limitMessage(reason, { heapBytes: limits.heapBytes, fuel: limits.callFuel }),
	);
	const hash = createHash("sha256").update(instrumentedQuickJs(version));
	if (version >= moduleSandboxVersion) hash.update(describeModuleHost());
	if (version > pythonSandboxVersion) hash.update(describePython(version));
	return hash.update(JSON.stringify([limits, messages, prelude, guestCodeOf(version)])).digest("hex");
}

export const sandboxAdvice =
	"The sandbox's engine, limits or guest code changed. Make the change only for an unreleased version in src/shared/program/sandbox-version.ts, then: node scripts/keep-fixed-runs.ts";

export function changedSandboxVersions(): readonly Version[] {
	const stored = readStored();
	return [...sandboxVersions, "python" as const].filter((version) => stored[version] !== fingerprintOf(version));
}

/** @returns false, without storing, if a released version has changed */
export function storeSandbox(): boolean {
	const changed = changedSandboxVersions();
	if (changed.some((version) => (version === "python" ? isPythonReleased : version <= releasedSandboxVersion)))
		return false;
	const fingerprints = Object.fromEntries(changed.map((version) => [version, fingerprintOf(version)]));
	writeFileSync(file, `${JSON.stringify({ ...readStored(), ...fingerprints }, null, "\t")}\n`);
	return true;
}
