/**
 * Programs that only some slow tests need: Firefox, WebKit, Go, LibreOffice, Wireshark and xmllint. Such a test is
 * skipped without its program. A file that imports this module must be in the slow tier.
 */
import { spawnSync } from "node:child_process";

/**
 * @returns null if the program is installed, and otherwise `advice`
 * @throws Error instead if `QUORATE_REQUIRE_PROGRAMS=1`, so that a full run cannot pass by skipping
 */
export function skipReasonUnless(isInstalled: boolean, advice: string): string | null {
	if (isInstalled) return null;
	if (process.env.QUORATE_REQUIRE_PROGRAMS === "1") throw new Error(`A required program is missing: ${advice}`);
	return advice;
}

/** @throws Error if the program is missing although all are required */
export function hasProgram(command: string): boolean {
	const isInstalled = spawnSync(command, ["--version"]).status === 0;
	return skipReasonUnless(isInstalled, `install ${command}`) === null;
}
