/** The faults that a teacher can choose for a task, and their times. Pure. */
import { formatDurationText } from "../../shared/time-text.ts";
import { formatDurationUs } from "../../shared/units.ts";
import type { DividedLab } from "./model-lab.ts";

export interface OfferedFault {
	readonly id: string;
	readonly label: string;
	readonly commands: readonly string[];
}

/** A passing fault outlasts the default time limit, so that waiting for its end is no solution. */
export function taskTimes(
	durationUs: number,
): Record<"faultAtUs" | "randomDelayUs" | "faultDurationUs" | "limitUsDefault", number> {
	const tenthUs = Math.ceil(durationUs / 10);
	return {
		faultAtUs: 2 * tenthUs,
		randomDelayUs: tenthUs,
		faultDurationUs: 4 * tenthUs,
		limitUsDefault: 2 * tenthUs,
	};
}

export function offeredFaults(
	{ description, machines, graph }: DividedLab,
	kinds: readonly { readonly id: string; readonly title: string }[],
): readonly OfferedFault[] {
	const { faultAtUs, faultDurationUs } = taskTimes(description.durationUs);
	const lasting = `for ${formatDurationUs(faultDurationUs)}`;
	const duration = formatDurationText(faultDurationUs);
	const faults: OfferedFault[] = [];
	const offer = (id: string, label: string, ...commands: readonly string[]): void => {
		faults.push({ id, label, commands: commands.map((command) => `${formatDurationUs(faultAtUs)} ${command}`) });
	};
	const isGiven = (name: string): boolean =>
		graph.vertex(name)?.kind === "node" && !machines.some((machine) => machine.name === name);
	const canCut = graph.edges.some(
		({ between }) => !between.some(isGiven) && machines.some(({ name }) => between.includes(name)),
	);
	// The first fault is a level of its own, so the easier ones come first.
	for (const { id, title } of kinds.length > 1 ? kinds : [])
		offer(`crash ${id}`, `One “${title}” crashes and stays down.`, `crash <${id}>`);
	offer("crash", "Any one machine crashes and stays down.", "crash <machine>");
	offer("restart", `Any one machine crashes and restarts after ${duration}.`, `crash <machine> ${lasting}`);
	offer("pause", `Any one machine pauses for ${duration}.`, `pause <machine> ${lasting}`);
	if (canCut)
		offer("cut", `One link is cut for ${duration}, but never a link of a given node.`, `cut <link> ${lasting}`);
	if (machines.length > 1)
		offer(
			"contact",
			`Two machines lose contact for ${duration}.`,
			`partition {<machine>} {<other machine>} ${lasting}`,
		);
	if (new Set(machines.map(({ region }) => region)).size > 1) {
		offer("region", "A whole region is lost.", "crash <region>");
		offer("region-and-machine", "A region and one more machine are lost.", "crash <region>", "crash <other machine>");
	}
	return faults;
}
