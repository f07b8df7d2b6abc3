/** Names the user's faults and repairs above the window's lanes: "You crash Rack B". Pure. */
import type { Plan } from "../../shared/plan/plan.ts";
import type { NodeGroup } from "../../shared/view/outline.ts";
import { groupIndexOf } from "./lane-groups.ts";
import { placeText, type Sheet, type TextMark } from "./marks.ts";
import { nameNodes } from "./node-names.ts";
import { stateTimelineStrings } from "./strings.ts";
import type { StateTimelineData, UserAction } from "./timeline-data.ts";

const strings = stateTimelineStrings.actions;
const targetCharsMax = 22;
const labelGapPx = 8;
/** A label that moves aside still reaches this far beyond its mark. */
const overhangPx = 8;

export interface NamedAction extends Pick<UserAction, "atUs" | "isRepair"> {
	readonly text: string;
	/** "You repair it", if the label of the previous action is there to explain it. */
	readonly followingText: string;
}

/** The group whose nodes these are, apart from the spares that were off. */
function findGroup(
	{ nodes, atUs }: UserAction,
	data: StateTimelineData,
	groups: readonly NodeGroup[],
): NodeGroup | undefined {
	const isOn = (node: number): boolean => {
		const { switchedOnUs = 0 } = data.nodes[node] ?? {};
		return switchedOnUs !== null && switchedOnUs <= atUs;
	};
	const hit = nodes.filter(isOn).join();
	// A rack's name server is drawn in another group, so the rack is whole with or without it.
	const forms = ({ nodes: all }: NodeGroup, index: number) => [
		all,
		all.filter((node) => groupIndexOf(groups, node) === index),
	];
	return groups.find(
		(group, index) => nodes.length > 1 && forms(group, index).some((form) => form.filter(isOn).join() === hit),
	);
}

export function nameActions(
	plan: Plan,
	data: StateTimelineData,
	groups: readonly NodeGroup[] = [],
): readonly NamedAction[] {
	const { actions = [], bands } = data;
	const bandsByTime = Map.groupBy(bands, ({ fromUs }) => fromUs);
	const word = (action: UserAction, previous?: UserAction): string => {
		const { atUs, nodes, isRepair, label } = action;
		if (nodes.length === 0) return strings.other(label);
		const group = findGroup(action, data, groups);
		const names = nameNodes(plan, nodes);
		const target = group?.name ?? names.find(({ length }) => length <= targetCharsMax) ?? names[0];
		const isSame = previous?.isRepair === false && previous.nodes.join() === nodes.join();
		if (isRepair) return strings.repair(isSame ? strings.sameTarget(nodes.length, group !== undefined) : target);
		const kind = (["down", "paused", "slow"] as const).find((each) =>
			nodes.every((node) => bandsByTime.get(atUs)?.some((band) => band.kind === each && band.node === node)),
		);
		return kind === undefined ? strings.other(label) : strings[kind](target);
	};
	return actions.map((action, i) => ({
		atUs: action.atUs,
		isRepair: action.isRepair,
		text: word(action),
		followingText: word(action, actions[i - 1]),
	}));
}

interface Extent {
	readonly left: number;
	readonly right: number;
}

/**
 * Each label stands over its own mark, or next to the obstacle if that is over the mark. One that has no room is left out.
 * @param obstacle the time of the cursor
 */
export function placeActionLabels(
	sheet: Sheet,
	actions: readonly NamedAction[],
	{ y, obstacle }: { readonly y: number; readonly obstacle: Extent | null },
): readonly TextMark[] {
	const labels: TextMark[] = [];
	const xs = actions.map(({ atUs }) => sheet.axis.xOf(atUs));
	const isClear = (box: Extent, other: Extent): boolean =>
		box.right + labelGapPx / 2 <= other.left || other.right + labelGapPx / 2 <= box.left;
	let lastLabelled = -1;
	for (const [i, action] of actions.entries()) {
		const text = lastLabelled === i - 1 ? action.followingText : action.text;
		const x = xs[i] ?? 0;
		const widthPx = sheet.measure(text, true);
		const isCovered = obstacle !== null && !isClear({ left: x - overhangPx, right: x + overhangPx }, obstacle);
		const beside = isCovered ? [obstacle.left - labelGapPx - widthPx, obstacle.right + labelGapPx] : [];
		if (obstacle !== null && x > (obstacle.left + obstacle.right) / 2 + 1) beside.reverse();
		const lefts = [x - widthPx / 2, x + overhangPx - widthPx, x - overhangPx, ...beside];
		const isFree = (left: number, sparesMarks: boolean): boolean => {
			const box = { left, right: left + widthPx };
			const taken = [...labels.slice(-2).map((label) => label.box), ...(obstacle === null ? [] : [obstacle])];
			const coversMark = xs.some((other) => Math.abs(other - x) > overhangPx && other > box.left && other < box.right);
			return (
				left >= 0 &&
				box.right <= sheet.widthPx &&
				taken.every((other) => isClear(box, other)) &&
				!(sparesMarks && coversMark)
			);
		};
		// Over the mark of another action, only a centred label is unambiguous.
		const left = lefts.find((each) => isFree(each, true)) ?? lefts.slice(0, 1).find((each) => isFree(each, false));
		if (left === undefined) continue;
		labels.push(placeText(sheet, text, { x: left, y, colour: action.isRepair ? "good" : "bad", isBold: true }));
		lastLabelled = i;
	}
	return labels;
}
