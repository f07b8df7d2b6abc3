/**
 * A hash of everything that decides where a program stops: the engine, its limits and the code inside it. A change can
 * move that event by a single unit of fuel, which no fixed run would show. So the hash is stored with the
 * sandbox's version, and may change only until that version is released.
 */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { instrumentedQuickJs } from "../../../scripts/sandbox/instrument.ts";
import { prelude } from "../../../src/main/sandbox/guest-call.ts";
import { sandboxLimits } from "../../../src/main/sandbox/limits.ts";
import { interpreterHash } from "../../../src/main/sandbox/python/python-engine.ts";
import * as pythonLimits from "../../../src/main/sandbox/python/python-limits.ts";
import { limitMessage } from "../../../src/main/sandbox/stop-messages.ts";
import { guestCode } from "../../../src/os/program/guest-code.ts";
import { pythonGuestCode } from "../../../src/os/program/python-guest-code.ts";
import { latestSandboxVersion } from "../../../src/shared/program/sandbox-version.ts";
import { isVersionBumped } from "../runs/fixed-runs.ts";
import { describeModuleHost } from "./module-fingerprint.ts";

const file = new URL("../../fixtures/fixed-sandbox.json", import.meta.url);

const readStored = (): { readonly [version: string]: string } => JSON.parse(readFileSync(file, "utf8"));

/**
 * Builds of the interpreter that count like an earlier one, whose fingerprints they therefore keep. List a build only if
 * test/programs/sandbox/python-fuel.gate.test.ts passes with it, unchanged.
 */
const equivalentInterpreters: { readonly [hash: string]: string } = {
	// With time slices for processes, and that of 0.8.0.
	bf0973e2e405f6b7411fcc1fd6e19feedb1a108dca776ea38aadef351571b7d3:
		"824c348a9eec9841988ebe0e9059cfa3a57bf4aa5cd190fdf0ab416e0e424309",
};

function computeFingerprint(): string {
	const messages = (["fuel", "work", "memory", "stack", "output"] as const).map((reason) =>
		limitMessage(reason, { heapBytes: sandboxLimits.heapBytes, fuel: sandboxLimits.callFuel }),
	);
	return createHash("sha256")
		.update(instrumentedQuickJs())
		.update(describeModuleHost())
		.update(JSON.stringify([equivalentInterpreters[interpreterHash] ?? interpreterHash, pythonLimits, pythonGuestCode]))
		.update(JSON.stringify([sandboxLimits, messages, prelude, guestCode]))
		.digest("hex");
}

export const sandboxAdvice =
	"The sandbox's engine, limits or guest code changed. If its version is released, raise it in src/shared/program/sandbox-version.ts, then: node scripts/keep-fixed-runs.ts";

export const hasSandboxChanged = (): boolean => readStored()[latestSandboxVersion] !== computeFingerprint();

/** @returns false, without storing, if a released version has changed */
export function storeSandbox(): boolean {
	if (!isVersionBumped("sandbox")) return !hasSandboxChanged();
	writeFileSync(file, `${JSON.stringify({ [latestSandboxVersion]: computeFingerprint() }, null, "\t")}\n`);
	return true;
}
