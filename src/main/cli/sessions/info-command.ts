/** `quorate info`: describes session files without running them. */

import { statSync } from "node:fs";
import { toHex } from "../../../core/digest.ts";
import { checkStatusLabels, checkStatusOf, readStoredResult } from "../../../shared/check/result.ts";
import { withoutAttachmentId } from "../../../shared/command/attachment-clause.ts";
import { CommandOwnerFold } from "../../../shared/command/command-owners.ts";
import { withShortRequest } from "../../../shared/command/line-display.ts";
import { pluralise } from "../../../shared/plural.ts";
import { branchLabel, branchOriginLabel } from "../../../shared/projection/common-labels.ts";
import { personField, type RecordedCheckResult } from "../../../shared/session/session.ts";
import { formatTimestamp } from "../../../shared/time-text.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import { attachmentNamesOf } from "../../run/attachment-names.ts";
import type { Session } from "../../session-store/reader.ts";
import { checkStatusWidth } from "../check-status-style.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { formatCount, printable } from "../format.ts";
import type { Terminal } from "../terminal.ts";
import { forEachSession } from "./session-batch.ts";
import type { ReadFlags } from "./sessions.ts";

const commandsShownMax = 20;

interface InfoFlags extends ReadFlags {
	readonly json?: boolean;
}

export function addInfoCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("info")
		.argument("<files...>", "session files, or their folders")
		.description("show what is in a session file")
		.option("--json", "print JSON")
		.option("--salvage", "read the undamaged part of a damaged file")
		.action(async (files: readonly string[], flags: InfoFlags) => finish(await infoCommand(files, flags, terminal)));
}

async function infoCommand(paths: readonly string[], flags: InfoFlags, terminal: Terminal): Promise<ExitCode> {
	return forEachSession(paths, flags, terminal, (session, batchItem) => {
		if (flags.json === true) terminal.line(JSON.stringify(toJson(session)));
		else if (batchItem === null) for (const line of detailLines(session)) terminal.line(line);
		else terminal.line(`${batchItem.label}: ${summaryLine(session)}`);
		return exitCodes.ok;
	});
}

function summaryLine(session: Session): string {
	const { header, branches } = session;
	const { eventCount, untilUs, finished, verdicts } = session.head();
	const passed = verdicts.filter((verdict) => readStoredResult(verdict, finished) === "passed").length;
	const undecided = verdicts.filter((verdict) => readStoredResult(verdict, finished) === "undecided").length;
	const person = personOf(session);
	return [
		`${header.labId}, seed ${header.seed}`,
		...(person === null ? [] : [`by ${person}`]),
		`${pluralise(eventCount, "event")} up to ${formatDurationUs(untilUs)}${finished ? "" : ", not finished"}`,
		...(branches.length === 1 ? [] : [pluralise(branches.length, "branch", "branches")]),
		...(verdicts.length === 0 ? [] : [`${passed} of ${pluralise(verdicts.length, "check")} passed`]),
		...(undecided === 0 ? [] : [`${undecided} ${checkStatusLabels[finished ? "undecided" : "open"]}`]),
	].join(", ");
}

function personOf(session: Session): string | null {
	const person = session.field(personField) ?? session.field({ ...personField, subject: "run" });
	return typeof person === "string" ? person : null;
}

function createdAt(session: Session): string | null {
	const { createdMs } = session.header;
	return createdMs === 0 ? null : new Date(createdMs).toISOString();
}

function toJson(session: Session): object {
	const { header, plan, path } = session;
	return {
		file: path,
		bytes: statSync(path).size,
		...header,
		created: createdAt(session),
		title: plan.title,
		variant: plan.variant,
		parameters: plan.parameters,
		nodes: plan.nodes.map(({ name }) => name),
		damage: session.damage?.reasons ?? [],
		branches: session.branches.map(({ branch, parent, forkIndex, forkUs, name, head }) => ({
			branch,
			parent,
			forkIndex,
			forkUs,
			name,
			events: head.eventCount,
			untilUs: head.untilUs,
			finished: head.finished,
			digest: toHex(head.digest),
			checks: head.verdicts,
			commands: [...session.commands(branch)],
		})),
		notes: [...session.notes()],
		answers: [...session.answers()],
		person: personOf(session),
		labFiles: session.labFilePaths(),
		attachments: attachmentNamesOf(session),
		...(session.runCount === 1 ? {} : { run: session.run + 1, runs: session.runCount }),
	};
}

function detailLines(session: Session): string[] {
	const { header, plan, path } = session;
	const parameters = Object.entries(plan.parameters).map(([name, value]) => `${name}=${String(value)}`);
	const notes = [...session.notes()];
	const answers = [...session.answers()];
	const person = personOf(session);
	const attachments = attachmentNamesOf(session);
	return [
		`${path}, ${formatCount(statSync(path).size)} bytes`,
		`  lab       ${header.labId} (version ${header.labVersion}): ${plan.title}${plan.variant === "" ? "" : `, variant ${plan.variant}`}`,
		...(person === null ? [] : [`  person    ${person}`]),
		`  seed      ${header.seed}`,
		...(parameters.length === 0 ? [] : [`  set       ${parameters.join(" ")}`]),
		`  nodes     ${plan.nodes.length}, links ${plan.links.length}`,
		`  created   ${createdAt(session) ?? "unknown"}, executor ${header.executor}, detail ${header.detail}`,
		`  versions  engine ${header.engineVersion}, events ${header.eventSchemaVersion}, format ${header.formatVersion}`,
		...session.branches.flatMap(({ branch }) => branchLines(session, branch)),
		...(attachments.length === 0 ? [] : [`  files     ${printable(attachments.join(", "))}`]),
		...(notes.length === 0 ? [] : [`  notes     ${pluralise(notes.length, "note")}`]),
		...(answers.length === 0 ? [] : [`  answers   ${pluralise(answers.length, "answer")}`]),
	];
}

function checkStatusLabel(verdict: RecordedCheckResult, isFinished: boolean): string {
	return checkStatusLabels[
		checkStatusOf({ result: readStoredResult(verdict, isFinished), final: verdict.final === true }, isFinished)
	].padEnd(checkStatusWidth);
}

function branchLines(session: Session, branchNumber: number): string[] {
	const { head, parent, forkUs, forkIndex } = session.branches.find(
		({ branch }) => branch === branchNumber,
	) as Session["branches"][number];
	const origin =
		parent < 0
			? branchLabel(branchNumber)
			: `${branchOriginLabel(parent, formatDurationUs(forkUs))}, event ${formatCount(forkIndex)}`;
	const commands = [...session.commands(branchNumber)];
	const state = head.finished ? "finished" : "not finished";
	const owners = new CommandOwnerFold(session.plan);
	const commandLines = commands
		.slice(0, commandsShownMax)
		.map(
			(command) =>
				`              ${formatTimestamp(command.atUs).padStart(12)}  ${withShortRequest(withoutAttachmentId(command.line))} (${owners.takeLabel(command)})`,
		);
	if (commands.length > commandLines.length)
		commandLines.push(`              and ${commands.length - commandLines.length} more`);
	return [
		`  branch ${branchNumber}  ${origin}: ${pluralise(head.eventCount, "event")} up to ${formatDurationUs(head.untilUs)}, ${state}`,
		`              digest ${toHex(head.digest)}`,
		...head.verdicts.map(
			(verdict) =>
				`              ${checkStatusLabel(verdict, head.finished)}  ${verdict.id}${typeof verdict.observed === "string" ? `: ${printable(verdict.observed)}` : ""}`,
		),
		...commandLines,
	];
}
