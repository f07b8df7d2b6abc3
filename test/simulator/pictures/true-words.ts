/** The words that may describe the kernel's state. They are spelled out here, so that a mixed-up string table fails. */
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import type { Moment } from "./kernel-truth.ts";
import type { DirectionTruth } from "./link-probe.ts";

const truthByWord: { readonly [word: string]: DirectionTruth } = {
	up: "usable",
	link: "usable",
	changed: "usable",
	"changed link": "usable",
	cut: "cut",
	"holds messages": "held",
	"loses all": "losesAll",
	"loses all messages": "losesAll",
	blocked: "blocked",
	"blocked by the partition": "blocked",
};

const truthsOf = (moment: Moment, direction: number): ReadonlySet<DirectionTruth> =>
	required(moment.directions[direction], `direction ${direction}`);

export function isTrueOfDirection(word: string, moment: Moment, direction: number): boolean {
	const truth = truthByWord[word];
	return truth !== undefined && truthsOf(moment, direction).has(truth);
}

/** One word for both directions: "up" and "cut" must hold for both, and another fault for one. */
export function isTrueOfLink(word: string, moment: Moment, link: number): boolean {
	const countOf = (state: string): number =>
		[link * 2, link * 2 + 1].filter((direction) => isTrueOfDirection(state, moment, direction)).length;
	if (word === "cut one way") return countOf("cut") === 1;
	return ["up", "changed", "cut"].includes(word) ? countOf(word) === 2 : countOf(word) > 0;
}

/** For failure messages. */
export const describeLink = (moment: Moment, link: number): string =>
	[link * 2, link * 2 + 1].map((direction) => [...truthsOf(moment, direction)].join(" or ")).join(", and back ");

export function nodeWord(moment: Moment, node: number): string {
	const { status, isSlow } = required(moment.nodes[node], `node ${node}`);
	if (status === "booting") return "starting";
	return status === "up" && isSlow ? "slow" : status;
}

export const vertexName = ({ nodes, switches }: Plan, vertex: number): string =>
	required([...nodes, ...switches][vertex], `vertex ${vertex}`).name;

/** The true routes round a cut direction, such as `n0 → s0 → n1`. */
export const detourTexts = (plan: Plan, moment: Moment, direction: number): readonly string[] =>
	(moment.detours.get(direction) ?? []).map((route) => route.map((vertex) => vertexName(plan, vertex)).join(" → "));
