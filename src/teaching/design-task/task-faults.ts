/** The faults that a teacher can choose for a task, and their times. Pure. */

import { isSameValue } from "../../lab-editor/raw-data.ts";
import { writtenDurationUs, writtenTimeUs } from "../../shared/command/written-line.ts";
import { formatDurationText } from "../../shared/time-text.ts";
import { formatDurationUs } from "../../shared/units.ts";
import { toTaskFault } from "./lab-faults.ts";
import { type DividedLab, type NamedKind, roleSelectorOf } from "./model-lab.ts";
import type { TaskEdits } from "./task-edits.ts";

export interface OfferedFault {
	readonly id: string;
	readonly label: string;
	readonly commands: readonly string[];
	/** The form lists a `rare` one only after a search has found that it breaks a wrong design. */
	readonly origin: "lab" | "common" | "rare";
	/** The title of the variant that a lab fault is from; null for the lab's scenario. */
	readonly variant?: string | null;
}

/** Its sentence has no full stop. */
type UntimedFault = readonly [id: string, sentence: string, ...commands: string[]];

export type TaskTimes = Record<
	"durationUs" | "faultAtUs" | "randomDelayUs" | "faultDurationUs" | "limitUsDefault",
	number
>;

/**
 * A passing fault outlasts the default time limit, so that waiting for its end is no solution.
 * @param preludeUs time that is added to the start of each run, for the lab's own faults
 */
export function taskTimes(labDurationUs: number, preludeUs = 0): TaskTimes {
	const tenthUs = Math.ceil(labDurationUs / 10);
	return {
		durationUs: preludeUs + labDurationUs,
		faultAtUs: preludeUs + 2 * tenthUs,
		randomDelayUs: tenthUs,
		faultDurationUs: 4 * tenthUs,
		limitUsDefault: 2 * tenthUs,
	};
}

/**
 * Many designs must refuse requests during a fault of their lab, such as a partition. So these faults are over, with
 * time to recover, before the standard faults begin and the time limit applies.
 */
export function preludeUsFor(labFaults: readonly OfferedFault[], labDurationUs: number): number {
	const { faultAtUs, randomDelayUs: recoveryUs } = taskTimes(labDurationUs);
	const endsUs = labFaults
		.flatMap(({ commands }) => commands)
		.map((line) => (writtenTimeUs(line) ?? 0) + (writtenDurationUs(line) ?? 0));
	return Math.max(0, ...endsUs.map((endUs) => endUs + recoveryUs - faultAtUs));
}

/** The edit with this prefix and a fault's id has the commands of a lab fault in a reopened task. */
export const savedCommandsPrefix = "commands ";

/** The distinct faults of the lab's scenario and breaking variants. A saved task has lost these, so its edits have them. */
export function labFaults(lab: DividedLab, kinds: readonly NamedKind[], edits: TaskEdits): readonly OfferedFault[] {
	const startUsMax = taskTimes(lab.description.durationUs).faultAtUs;
	const saved = Object.entries(edits).flatMap(([key, lines]): OfferedFault | [] => {
		if (!key.startsWith(savedCommandsPrefix)) return [];
		const id = key.slice(savedCommandsPrefix.length);
		return { id, label: String(lines), commands: String(lines).split("\n"), origin: "lab" };
	});
	const written = lab.episodes.flatMap((episode): OfferedFault | [] => {
		const fault = toTaskFault(episode, { lab, kinds, startUsMax });
		return fault === null ? [] : { ...fault, id: episode.id, origin: "lab", variant: episode.variant };
	});
	return [...saved, ...written].filter(
		(fault, index, all) => all.findIndex(({ commands }) => isSameValue(commands, fault.commands)) === index,
	);
}

/** The faults that end by themselves, and that the form always lists. */
function commonPassingFaults({ machines, graph }: DividedLab, durationUs: number): readonly UntimedFault[] {
	const lasting = `for ${formatDurationUs(durationUs)}`;
	const duration = formatDurationText(durationUs);
	const isGiven = (name: string): boolean =>
		graph.vertex(name)?.kind === "node" && !machines.some((machine) => machine.name === name);
	const canCut = graph.edges.some(
		({ between }) => !between.some(isGiven) && machines.some(({ name }) => between.includes(name)),
	);
	const faults: UntimedFault[] = [
		["restart", `Any one machine crashes and restarts after ${duration}`, `crash <machine> ${lasting}`],
		["pause", `Any one machine pauses for ${duration}`, `pause <machine> ${lasting}`],
	];
	if (canCut)
		faults.push(["cut", `One link is cut for ${duration}, but never a link of a given node`, `cut <link> ${lasting}`]);
	const partition = `partition {<machine>} {<other machine>} ${lasting}`;
	if (machines.length > 1) faults.push(["contact", `Two machines lose contact for ${duration}`, partition]);
	return faults;
}

/** Those with few places come first, because a search tries them in this order. */
function rarePassingFaults(lab: DividedLab, kinds: readonly NamedKind[], durationUs: number): readonly UntimedFault[] {
	const time = formatDurationUs(durationUs);
	const duration = formatDurationText(durationUs);
	const ofKinds = kinds.flatMap(({ id, title, members }): UntimedFault[] => {
		const role = roleSelectorOf(lab, { members });
		if (members.length < 2 || role === undefined) return [];
		const apart = `For ${duration}, one “${title}” loses its links to every other “${title}”. Its links to clients and other kinds of node still work`;
		return [
			[`apart ${id}`, apart, `cut <${id}> ${role} for ${time}`],
			[`power ${id}`, `Every “${title}” crashes and restarts after ${duration}`, `crash ${role} for ${time}`],
		];
	});
	const ofOne = (id: string, effect: string, ...commands: readonly string[]): UntimedFault => [
		id,
		`For ${duration}, one machine ${effect}`,
		...commands.map((command) => `${command} for ${time}`),
	];
	const crashes = [`crash <machine> for ${time}`, `crash <other machine> for ${time}`] as const;
	return [
		...ofKinds,
		ofOne("isolated", "cannot reach any other node", "partition {<machine>} {*}"),
		ofOne("mute", "receives messages, but cannot send any", "cut <machine> -> *"),
		ofOne("lossy", "loses 30% of its messages", "set link <machine> * lossRatio 0.3"),
		ofOne("slow", "works 50 times more slowly", "slow <machine> 50x", "slow disk <machine> 50x"),
		ofOne("errors", "answers its HTTP requests with errors", "fail requests <machine> 100%"),
		ofOne("full", "has a full disk", "fill disk <machine>"),
		ofOne("ahead", `has a clock that is ${duration} ahead`, `clock <machine> +${time}`),
		ofOne("behind", `has a clock that is ${duration} behind`, `clock <machine> -${time}`),
		["wipe", `One machine crashes, and restarts with an empty disk after ${duration}`, crashes[0], "wipe <machine>"],
		["restart-two", `Any two machines crash and restart after ${duration}`, ...crashes],
	];
}

/** The first fault is a level of its own, so the easier ones come first. */
export function standardFaults(
	lab: DividedLab,
	kinds: readonly NamedKind[],
	times: TaskTimes,
): readonly OfferedFault[] {
	const { faultAtUs, faultDurationUs, randomDelayUs } = times;
	const at = (atUs: number, origin: OfferedFault["origin"], faults: readonly UntimedFault[]): readonly OfferedFault[] =>
		faults.map(([id, sentence, ...lines]) => {
			const commands = lines.map((line) => `${formatDurationUs(atUs)} ${line}`);
			return { id, label: `${sentence}.`, commands, origin };
		});
	const common: UntimedFault[] = [];
	for (const { id, title } of kinds.length > 1 ? kinds : [])
		common.push([`crash ${id}`, `One “${title}” crashes and stays down`, `crash <${id}>`]);
	common.push(["crash", "Any one machine crashes and stays down", "crash <machine>"]);
	common.push(...commonPassingFaults(lab, faultDurationUs));
	if (new Set(lab.machines.map(({ region }) => region)).size > 1)
		common.push(
			["region", "A whole region is lost", "crash <region>"],
			["region-and-machine", "A region and one more machine are lost", "crash <region>", "crash <other machine>"],
		);
	// These are over before the time limit applies, so a design may refuse requests as long as it stays correct.
	const early = [...commonPassingFaults(lab, randomDelayUs), ...rarePassingFaults(lab, kinds, randomDelayUs)];
	return [
		...at(faultAtUs, "common", common),
		...at(faultAtUs, "rare", rarePassingFaults(lab, kinds, faultDurationUs)),
		...at(faultAtUs, "rare", [
			["crash-two", "Any two machines crash and stay down", "crash <machine>", "crash <other machine>"],
		]),
		...at(faultAtUs - randomDelayUs, "rare", early).map((fault) => ({ ...fault, id: `early ${fault.id}` })),
	];
}
