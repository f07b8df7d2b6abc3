/** The lab that a run's batches work on. It carries the files that the user has added, so that a batch can save them. */
import type { LabText } from "../../../engine/run/lab-text.ts";
import { attachmentIdOf } from "../../../shared/command/attachment-clause.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { ScenarioAttachments } from "../../../shared/lab/scenario-attachments.ts";
import type { ScheduledCommand } from "../../../shared/plan/plan.ts";
import { attachFiles, detachFiles } from "../../../shared/program/attached-files.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import { currentPlan } from "../runs/run-attachments.ts";
import type { RunEntry } from "../runs/run-entry.ts";

interface AttachedLab {
	/** The number of commands with an attachment. A run's commands only grow. */
	readonly commandCount: number;
	readonly text: string;
	readonly attachments: ScenarioAttachments;
}

/** A window asks for a batch at every step of its progress, and packing a file takes some milliseconds. */
const attachedLabs = new WeakMap<RunEntry, AttachedLab>();

function attachedLabOf(run: RunEntry): AttachedLab {
	const given: readonly ScheduledCommand[] = run.live?.commands ?? run.opened?.commands ?? [];
	const commands = given.filter(({ line }) => attachmentIdOf(line) !== undefined);
	const known = attachedLabs.get(run);
	if (known?.commandCount === commands.length) return known;
	const attachments = new ScenarioAttachments(detachFiles(run.labText).files, currentPlan(run));
	const added = attachments.adopt(commands);
	const text = added.size === 0 ? run.labText : attachFiles(run.labText, added);
	const lab = { commandCount: commands.length, text, attachments };
	attachedLabs.set(run, lab);
	return lab;
}

/** @throws QuorateError `usage` for a lesson's own run, whose questions may still be open */
export function labOf(run: RunEntry): LabText & { readonly isSaved: true } {
	if (run.scratch?.isWorkbench === false)
		throw new QuorateError("usage", "The run of a lesson cannot be swept or searched", {
			advice: "Use “Explore with all tools” first.",
		});
	return { text: attachedLabOf(run).text, guide: run.guide, fileName: run.plan.labId, isSaved: true };
}

/** The user's commands as lines for a batch on `labOf(run)`. */
export function toBatchLines(run: RunEntry, commands: readonly ScheduledCommand[]): string[] {
	const { attachments } = attachedLabOf(run);
	return commands
		.filter(({ line }) => attachments.findLackingFile(line) === undefined)
		.map(({ atUs, line }) => `${formatDurationUs(atUs)} ${attachments.unbind(line)}`);
}
