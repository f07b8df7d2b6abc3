/** Exit codes of the CLI. Documented in docs/reference/command-line.md; never renumber them. */
import type { CheckVerdict } from "../../core/checks/check-fold.ts";
import { programErrorsCheck } from "../../shared/check/check.ts";
import type { ErrorCode } from "../../shared/errors.ts";

export const exitCodes = {
	ok: 0,
	checkFailed: 1,
	/** Invalid arguments, or an input that cannot be used: a lab, a session, a disk. */
	usage: 2,
	verifyDiffers: 3,
	/** No check failed, and at least one could not be decided. */
	checkUndecided: 4,
	/** No lab check failed, but a node's program crashed on an error of its own. */
	programError: 5,
	/** No difference was found, but part of the session could not be re-run. */
	notVerified: 6,
	internal: 70,
	/** Ctrl-C: 128 + SIGINT, as in shells. */
	interrupted: 130,
} as const;
export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** Precedence: failed lab check, then program error, then undecided check. */
export function exitCodeOfChecks(checks: readonly Pick<CheckVerdict, "id" | "result">[]): ExitCode {
	const failed = checks.filter(({ result }) => result === "failed");
	if (failed.some(({ id }) => id !== programErrorsCheck.id)) return exitCodes.checkFailed;
	if (failed.length > 0) return exitCodes.programError;
	return checks.every(({ result }) => result === "passed") ? exitCodes.ok : exitCodes.checkUndecided;
}

export function exitCodeOf(code: ErrorCode): ExitCode {
	switch (code) {
		case "internal":
			return exitCodes.internal;
		case "verify-differs":
			return exitCodes.verifyDiffers;
		default:
			return exitCodes.usage;
	}
}
