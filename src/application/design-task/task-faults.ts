/** The faults that a teacher can choose for a task, and their times. Pure. */
import { formatDurationText } from "../../shared/time-text.ts";
import { formatDurationUs } from "../../shared/units.ts";
import type { Vertex } from "../lab-editor/lab-graph.ts";
import type { DividedLab } from "./model-lab.ts";

export interface OfferedFault {
	readonly id: string;
	readonly label: string;
	readonly commands: readonly string[];
	/** The form lists it only after a search has found that it breaks a wrong design. */
	readonly isRare: boolean;
}

/** Its sentence has no full stop. */
type UntimedFault = readonly [id: string, sentence: string, ...commands: string[]];

interface FaultTarget {
	readonly id: string;
	readonly title: string;
	readonly members: readonly Vertex[];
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
function rarePassingFaults(
	lab: DividedLab,
	kinds: readonly FaultTarget[],
	durationUs: number,
): readonly UntimedFault[] {
	const time = formatDurationUs(durationUs);
	const duration = formatDurationText(durationUs);
	const ofKinds = kinds.flatMap(({ id, title, members }): UntimedFault[] => {
		const role = members[0]?.role;
		// The role must select this kind alone: given nodes never fail.
		if (members.length < 2 || lab.nodes.some((node) => node.role === role && !members.includes(node))) return [];
		const apart = `For ${duration}, one “${title}” loses its links to every other “${title}”. Its links to clients and other kinds of node still work`;
		return [
			[`apart ${id}`, apart, `cut <${id}> role:${role} for ${time}`],
			[`power ${id}`, `Every “${title}” crashes and restarts after ${duration}`, `crash role:${role} for ${time}`],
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
export function offeredFaults(lab: DividedLab, kinds: readonly FaultTarget[]): readonly OfferedFault[] {
	const { faultAtUs, faultDurationUs, randomDelayUs } = taskTimes(lab.description.durationUs);
	const at = (atUs: number, isRare: boolean, faults: readonly UntimedFault[]): readonly OfferedFault[] =>
		faults.map(([id, sentence, ...lines]) => {
			const commands = lines.map((line) => `${formatDurationUs(atUs)} ${line}`);
			return { id, label: `${sentence}.`, commands, isRare };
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
		...at(faultAtUs, false, common),
		...at(faultAtUs, true, rarePassingFaults(lab, kinds, faultDurationUs)),
		...at(faultAtUs, true, [
			["crash-two", "Any two machines crash and stay down", "crash <machine>", "crash <other machine>"],
		]),
		...at(faultAtUs - randomDelayUs, true, early).map((fault) => ({ ...fault, id: `early ${fault.id}` })),
	];
}
