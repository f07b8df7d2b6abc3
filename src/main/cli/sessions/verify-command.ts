/** `quorate verify`: runs sessions again and compares all events. */

import { registry } from "../../../os/registry.ts";
import { pluralise } from "../../../shared/plural.ts";
import { branchLabel } from "../../../shared/projection/common-labels.ts";
import { executorDefaultsFor, executorOptionsFor } from "../../run/options.ts";
import { type ChangedPart, changedParts, correctionNotes } from "../../run/parts.ts";
import {
	type BranchVerification,
	obstacleMessages,
	overallResult,
	type VerifyResult,
	verifyBranch,
} from "../../run/verify-session.ts";
import type { Session } from "../../session-store/reader.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { formatCount, printable } from "../format.ts";
import { parseExecutorName } from "../run-flags.ts";
import type { Terminal } from "../terminal.ts";
import { forEachSession } from "./session-batch.ts";

interface VerifyFlags {
	readonly executor: string;
	readonly json?: boolean;
}

const exitCodeByResult: { readonly [result in VerifyResult]: ExitCode } = {
	same: exitCodes.ok,
	partly: exitCodes.notVerified,
	nothing: exitCodes.notVerified,
	differs: exitCodes.verifyDiffers,
};

export function addVerifyCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("verify")
		.argument("<files...>", "session files, or their folders")
		.description("run saved runs again and compare all events")
		.option("--executor <name>", "threads or inline; same result", "inline")
		.option("--json", "print JSON")
		.action(async (files: readonly string[], flags: VerifyFlags) =>
			finish(await verifyCommand(files, flags, terminal)),
		);
}

async function verifyCommand(paths: readonly string[], flags: VerifyFlags, terminal: Terminal): Promise<ExitCode> {
	const executorName = parseExecutorName(flags.executor);
	return forEachSession(paths, { json: flags.json === true }, terminal, async (session, batchItem) => {
		const executor = executorOptionsFor(
			executorName,
			executorDefaultsFor(Object.keys(session.header.serviceVersions), executorName),
		);
		const verdicts: BranchVerification[] = [];
		for (const { branch } of session.branches)
			verdicts.push(await verifyBranch(session, branch, { registry, executor }));
		const result = overallResult(verdicts);
		const changed = changedParts(session, registry);
		const corrections = result === "same" ? [] : correctionNotes(session, registry);
		const verified = { result, changed, corrections, verdicts };
		if (flags.json === true) terminal.line(JSON.stringify(toJson(session, verified)));
		else if (batchItem === null) {
			for (const verification of verdicts)
				for (const line of branchLines(session, verification, terminal)) terminal.line(line);
			for (const line of changedLines(changed)) terminal.line(line);
			for (const note of corrections) terminal.line(`  ${note}`);
		} else terminal.line(`${batchItem.label}: ${summaryLine(session, verified, terminal)}`);
		return exitCodeByResult[result];
	});
}

interface SessionVerification {
	readonly result: VerifyResult;
	readonly changed: readonly ChangedPart[];
	/** The corrections that can explain a result other than `same`. */
	readonly corrections: readonly string[];
	readonly verdicts: readonly BranchVerification[];
}

function toJson(
	{ path, header, run, runCount }: Session,
	{ result, changed, corrections, verdicts }: SessionVerification,
): object {
	const runField = runCount === 1 ? {} : { run: run + 1 };
	return {
		file: path,
		...runField,
		lab: header.labId,
		seed: header.seed,
		same: result === "same",
		result,
		changed,
		...(corrections.length > 0 && { corrections }),
		branches: verdicts,
	};
}

function changedLines(changed: readonly ChangedPart[]): readonly string[] {
	if (changed.length === 0) return [];
	return [
		`  changed since the run: ${changed.map(({ part, recorded, present }) => `${part} (version ${recorded}, now ${present === 0 ? "none" : present})`).join(", ")}`,
	];
}

/** One-line summary for a batch, taken from the worst branch. */
function summaryLine(
	session: Session,
	{ result, changed, corrections, verdicts }: SessionVerification,
	terminal: Terminal,
): string {
	if (result === "same") {
		const events = verdicts.reduce(
			(sum, verification) => sum + (verification.kind === "same" ? verification.events : 0),
			0,
		);
		return `${terminal.style("PASS", "green")}: ${pluralise(events, "event")} match in ${pluralise(verdicts.length, "branch", "branches")}`;
	}
	const worst =
		verdicts.find((verification) => overallResult([verification]) === result) ??
		verdicts.find(({ kind }) => kind !== "same");
	const [firstLine = ""] = worst === undefined ? [] : branchLines(session, worst, terminal);
	const summary = [firstLine, ...changedLines(changed).map((line) => line.trim())].join("; ");
	return corrections.length === 0 ? summary : `${summary}. ${corrections.join(" ")}`;
}

/** The first line states the result. */
function branchLines(session: Session, verification: BranchVerification, terminal: Terminal): readonly string[] {
	const branch = session.branches.length > 1 ? `${branchLabel(verification.branch)}: ` : "";
	const failLabel = `${branch}${terminal.style("FAIL", "red")}`;
	const warningLabel = (text: string): string => `${branch}${terminal.style(text, "yellow")}`;
	switch (verification.kind) {
		case "same": {
			const { finished } = session.head(verification.branch);
			const suffix = finished ? "" : " (the run is not finished)";
			return [
				`${branch}${terminal.style("PASS", "green")}: ${pluralise(verification.events, "event")} match${suffix}; digest ${verification.digest}`,
			];
		}
		case "partly":
			return [
				`${warningLabel("PARTLY VERIFIED")}: ${pluralise(verification.events, "event")} match. Not run again, because their services have changed: ${verification.leftOut.join(", ")}`,
			];
		case "rulesChanged":
			return [
				`${warningLabel("PARTLY VERIFIED")}: ${pluralise(verification.events, "event")} match. This version of Quorate judges these checks differently: ${verification.changes.join(", ")}`,
			];
		case "notRun":
			return [
				`${warningLabel("NOT VERIFIED")}: the file is undamaged, but it cannot be run again: ${obstacleMessages[verification.obstacle]}`,
			];
		case "empty":
			return [`${warningLabel("NOT VERIFIED")}: the file has no events`];
		case "verdicts":
			return [`${failLabel}: all events match, but these check results differ: ${verification.ids.join(", ")}`];
		case "differs": {
			const { index, exact, fromIndex, recorded, repeated } = verification.difference;
			const location = exact
				? `first difference at event ${formatCount(index)}`
				: `first difference between events ${formatCount(fromIndex)} and ${formatCount(index)} (not every event is in the file: detail ${session.header.detail})`;
			return [
				`${failLabel}: ${location}`,
				`  saved     ${printable(recorded ?? "nothing")}`,
				`  repeated  ${printable(repeated ?? "nothing")}`,
			];
		}
	}
}
