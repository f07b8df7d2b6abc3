/** Thousands of drives in a lesson: racks with the copies of a few blocks, below the coordinator's counts. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { bad, captionEach, plain } from "../../../shared/view/captions.ts";
import { placeGauge, placeId } from "../../../shared/view/gauges.ts";
import { listMembers, selectFacts } from "../../../shared/view/members.ts";
import type { Gauge, LabOutline, NodeGroup } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import { stateSampled } from "../fact-names.ts";
import { listRacks, type Rack, type RackState, readRacks } from "./racks.ts";
import { drivesLessonStrings as labels } from "./strings.ts";

export interface BlockCopy {
	readonly block: number;
	readonly node: number;
	readonly drive: number | null;
	readonly isLost: boolean;
}

const copiesPerRackMax = 4;
const idOf = ({ region, name }: Rack): string => `rack:${region}:${name}`;

function toGroup(rack: Rack): NodeGroup {
	const title = labels.rack(rack);
	return { id: idOf(rack), title, name: title, nodes: rack.nodes, isFolded: true };
}

function toPlace(rack: Rack): ShelfPlace {
	const look = { slots: copiesPerRackMax, sample: "99999", hasNote: true, noun: labels.noun };
	return { ...look, id: idOf(rack), owner: "group", nodes: rack.nodes };
}

/** The racks of a region stand below each other. */
export function outlineForLesson(outline: LabOutline, plan: Plan): LabOutline {
	const racks = listRacks(plan);
	const coordinators = nodesWith(plan, "drives-coordinator");
	const rows = Map.groupBy(racks, (rack) => racks.filter(({ region }) => region === rack.region).indexOf(rack));
	const rackTiers = [...rows.values()].map((row) => row.flatMap(({ nodes }) => nodes));
	return {
		...outline,
		groups: racks.map(toGroup),
		shelves: racks.map(toPlace),
		places: coordinators.map((node) => placeGauge("repairs", node, { legend: labels.gaugeLegend })),
		calls: [],
		peers: [],
		tiers: { kind: "rows", nodes: [coordinators, ...rackTiers] },
	};
}

function describeRack({ driveCount, failedDrives, liveNodes, isWiped }: RackState): Shelf["note"] {
	if (liveNodes === 0) return { texts: [isWiped ? labels.destroyed : labels.down], tone: "bad" };
	return { texts: labels.drives({ driveCount, failedDrives }), tone: "plain" };
}

function readCopies(rack: RackState, copies: readonly BlockCopy[]): Shelf {
	const own = copies.filter(({ node }) => rack.nodes.includes(node)).sort((a, b) => a.block - b.block);
	const tokens = own.map(
		({ block, isLost }, slot): Token => ({
			slot,
			text: String(block),
			state: isLost ? "missing" : "held",
			hue: block,
			legend: isLost ? labels.lostCopy : labels.copy,
			description: labels.describe({ block, isLost }, rack),
			event: undefined,
		}),
	);
	return { place: idOf(rack), tokens, note: describeRack(rack) };
}

export function readRackCaptions(props: CaptionProps, copies: readonly BlockCopy[]): Captions {
	const shelves = readRacks(props).map((rack) => readCopies(rack, copies));
	const sample = selectFacts(props, stateSampled).at(-1)?.value;
	if (sample === undefined) return { byNode: new Map(), gauges: [], shelves };
	const { stripes, missing, lost } = sample;
	const coordinators = listMembers(props, "drives-coordinator");
	const gauges = coordinators.map(
		({ node }): Gauge => ({
			place: placeId("repairs", node),
			value: missing,
			max: Math.max(1, stripes),
			texts: labels.incomplete(missing),
			tone: missing > 0 ? "warning" : "plain",
		}),
	);
	const caption = lost > 0 ? bad(labels.lost(lost)) : plain(labels.noLoss);
	return { byNode: captionEach(coordinators, () => caption), gauges, shelves };
}
