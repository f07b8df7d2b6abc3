/** Each branch's part of the latest snapshot, and the totals of the latest snapshots. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { latestByNode, listMembers, selectFacts, type TypedEntry } from "../../../shared/view/members.ts";
import { placeOnEach, placeOnLab } from "../../../shared/view/node-shelves.ts";
import { instancesOf } from "../../../shared/view/plan-nodes.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { partFinished, snapshotBegun } from "../fact-names.ts";
import { checkSnapshot, type SnapshotRow } from "./model.ts";
import { snapshotShelfStrings as labels } from "./strings.ts";

const partShelf = "snapshot-part";
const totalsShelf = "snapshot-totals";
const totalsMax = 3;

type Begun = TypedEntry<typeof snapshotBegun>;

export function usesMarkers(plan: Plan): boolean {
	return instancesOf(plan, "snapshot").some(({ config }) => readString(config, "mistake") !== "no-markers");
}

export function placeShelves(branches: readonly number[]): readonly ShelfPlace[] {
	return [
		...placeOnEach(partShelf, branches, { slots: 1, sample: labels.part(9_999, 9_999), noun: labels.partNoun }),
		...placeOnLab(totalsShelf, branches, {
			slots: totalsMax,
			sample: labels.noTotal(9),
			title: labels.totals,
			noun: labels.noun,
		}),
	];
}

function readParts(props: CaptionProps, begun: Begun): readonly Shelf[] {
	const { snapshot } = begun.value;
	// Snapshot numbers begin again when the first branch restarts.
	const parts = latestByNode(
		selectFacts(props, partFinished).filter(({ index, value }) => index > begun.index && value.snapshot === snapshot),
	);
	const branches = listMembers(props, "snapshot");
	const isSeparated = findSeparations(props);
	const tokenOf = (node: number): Token => {
		const part = parts.get(node);
		if (part !== undefined) {
			const { balance, underway } = part.value;
			const description = labels.describePart(part.value);
			return {
				slot: 0,
				text: labels.part(balance, underway),
				state: "held",
				legend: labels.legend.part,
				description,
				event: part.index,
			};
		}
		const isStuck = branches.some((other) => !other.isAlive || isSeparated(node, other.node));
		const state = isStuck ? "missing" : "pending";
		return {
			slot: 0,
			text: usesMarkers(props.plan) ? labels.noPart : labels.notAsked,
			state,
			legend: labels.legend[state],
			description: labels.describeNoPart(snapshot),
			event: begun.index,
		};
	};
	return branches
		.filter(({ isAlive }) => isAlive)
		.map(({ node }) => ({ place: placeId(partShelf, node), tokens: [tokenOf(node)] }));
}

function readTotals(rows: readonly SnapshotRow[], begun: Begun, isStuck: boolean): Shelf {
	const latest = begun.value.snapshot;
	const earlier = rows.map(({ snapshot }) => snapshot).filter((snapshot) => snapshot < latest);
	const shown = [latest, ...earlier].slice(0, totalsMax).reverse();
	const tokens = shown.map((snapshot, slot): Token => {
		const row = rows.find((each) => each.snapshot === snapshot);
		const event = row?.eventIndexes.at(-1) ?? begun.index;
		if (row === undefined || checkSnapshot(row) === "open") {
			const state = snapshot < latest || isStuck ? "missing" : "pending";
			return {
				slot,
				text: labels.noTotal(snapshot),
				state,
				legend: labels.legend[state],
				description: labels.describeNoTotal(snapshot),
				event,
			};
		}
		const state = checkSnapshot(row) === "right" ? "new" : "bad";
		const total = row.balances + row.inFlight;
		return {
			slot,
			text: labels.total(snapshot, total),
			state,
			legend: labels.legend[state],
			description: labels.describeTotal(snapshot, total),
			event,
		};
	});
	return { place: totalsShelf, tokens };
}

export function readShelves(props: CaptionProps, rows: readonly SnapshotRow[]): readonly Shelf[] {
	const begun = selectFacts(props, snapshotBegun).at(-1);
	if (begun === undefined) return [];
	const parts = readParts(props, begun);
	const isStuck = parts.some(({ tokens }) => tokens[0]?.state === "missing");
	return [...parts, readTotals(rows, begun, isStuck)];
}

/** For the lesson, whose own words say what the other branches are doing. */
export function readFinishedParts(props: CaptionProps): readonly Shelf[] {
	const begun = selectFacts(props, snapshotBegun).at(-1);
	return begun === undefined ? [] : readParts(props, begun).filter(({ tokens }) => tokens[0]?.state === "held");
}
