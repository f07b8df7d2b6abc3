/** The latest transactions on each member, and an arrow from each participant that is in doubt. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { isInMemory, isWipedSince } from "../../../shared/view/members.ts";
import { placeOnEach } from "../../../shared/view/node-shelves.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Arrow, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import type { CommitCell, CommitModel, Transaction } from "./model.ts";
import { commitStrings, commitShelfStrings as labels } from "./strings.ts";

const shelf = "transactions";
const slots = 4;

export function outline(plan: Plan): ServiceOutline {
	return {
		shelves: placeOnEach(shelf, nodesWith(plan, "commit"), {
			slots,
			sample: commitStrings.transactionId(999),
			noun: labels.noun,
			countsMissing: true,
		}),
	};
}

/** Oldest first. Those that block a member or are not atomic stay, but leave room for the latest. */
function selectShown(transactions: readonly Transaction[]): readonly Transaction[] {
	const troubled = transactions.filter(
		({ violatesAtomicity, cells }) => violatesAtomicity || cells.some(({ isBlocked }) => isBlocked),
	);
	const shown = new Set([...troubled.slice(0, slots - 1), ...transactions.slice(0, slots)]);
	return [...shown].slice(0, slots).sort((a, b) => a.number - b.number);
}

function lookOf(
	{ state, isBlocked }: CommitCell,
	{ violatesAtomicity }: Transaction,
): Pick<Token, "state" | "hue" | "legend"> {
	if (state === "commit") return { state: "held", legend: labels.legend.committed };
	if (state === "abort" || state === "votedNo")
		return violatesAtomicity
			? { state: "bad", legend: labels.legend.torn }
			: { state: "moved", legend: labels.legend.aborted };
	return isBlocked
		? { state: "missing", legend: labels.legend.blocked }
		: { state: "pending", hue: 1, legend: labels.legend.open };
}

function describe({ state, inDoubtUs }: CommitCell): string {
	const text = commitStrings.states[state];
	return inDoubtUs === null ? text : commitStrings.inDoubt(text, formatShortDuration(inDoubtUs));
}

export function drawTransactions(
	props: CaptionProps,
	{ members, transactions }: CommitModel,
): Pick<Captions, "shelves" | "arrows"> {
	const [coordinator] = members;
	if (coordinator === undefined) return {};
	const erased = new Set(
		props.facts.filter((entry) => isWipedSince(props, entry) && !isInMemory(props, entry)).map(({ index }) => index),
	);
	const isKept = (cell: CommitCell | undefined): cell is CommitCell =>
		cell !== undefined && cell.state !== "none" && !erased.has(cell.eventIndex);
	const shown = selectShown(transactions);
	const shelves = members.map(({ node }, position) => ({
		place: placeId(shelf, node),
		tokens: shown.flatMap((transaction, slot): readonly Token[] => {
			const cell = transaction.cells[position];
			if (!isKept(cell)) return [];
			const text = commitStrings.transactionId(transaction.number);
			return [
				{ slot, text, ...lookOf(cell, transaction), description: `${text}: ${describe(cell)}`, event: cell.eventIndex },
			];
		}),
	}));
	const arrows = members.flatMap(({ node, name, isAlive }, position): readonly Arrow[] => {
		const doubt = transactions
			.map(({ cells }) => cells[position])
			.find((cell) => isKept(cell) && cell.inDoubtUs !== null);
		if (doubt === undefined || !isAlive || node === coordinator.node) return [];
		const kind = doubt.isBlocked ? "stuck" : "wait";
		return [
			{
				from: { node },
				to: { node: coordinator.node },
				kind,
				legend: labels.legend[kind],
				description: labels.waitsFor(name, coordinator.name),
			},
		];
	});
	return { shelves, arrows };
}
