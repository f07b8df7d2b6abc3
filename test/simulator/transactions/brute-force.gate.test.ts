/** Compares the transaction checker with brute force. `QUORATE_SEEDS=100` tries a hundred times as many histories. */
import { expect, test } from "vitest";
import { findAnomaly } from "../../../src/os/maelstrom/transactions/find-anomaly.ts";
import { indexHistory, type Transaction } from "../../../src/os/maelstrom/transactions/key-history.ts";
import {
	type ConsistencyModel,
	consistencyModels,
	type ModelRule,
	modelRules,
} from "../../../src/os/maelstrom/transactions/models.ts";
import type { Anomaly } from "../../../src/shared/check/anomaly.ts";
import { asValues, hasExecution, type SmallHistory } from "./executions.ts";
import { hasAdjacentMisses, NaiveGraph } from "./naive-cycles.ts";
import { randomHistory } from "./random-histories.ts";

const scale = Number(process.env.QUORATE_SEEDS ?? 1);
const historyCount = 600 * scale;

/** Whether some key has appends of two transactions that no read returned. */
function hasUnorderedAppends({ transactions }: SmallHistory): boolean {
	const reads = transactions.flatMap(({ steps }) => steps.filter(([kind]) => kind === "r"));
	const keys = transactions.flatMap(({ steps }) => {
		const appends = steps.filter(([kind]) => kind === "append");
		const unread = appends.filter(
			([, key, value]) => !reads.some((read) => read[1] === key && asValues(read[2]).includes(value as number)),
		);
		return [...new Set(unread.map(([, key]) => key))];
	});
	return new Set(keys).size < keys.length;
}

/** Where docs/reference/transactions.md claims that a pass proves the model. */
function isClaimedComplete(history: SmallHistory, { isolation }: ModelRule): boolean {
	if (isolation === "uncommitted" || isolation === "committed") return true;
	return history.datatype === "list" && (isolation === "serial" || !hasUnorderedAppends(history));
}

const isCycle = ({ name }: Anomaly): boolean => /^(G0|G1c|G-|G2)/.test(name);

/** What is wrong with a reported cycle, if anything. */
function cycleProblem(history: SmallHistory, rule: ModelRule, anomaly: Anomaly): string | null {
	const graph = new NaiveGraph(history, rule);
	const members = anomaly.transactions.map(
		({ calledUs }) => history.transactions.find((one) => one.calledUs === calledUs) as Transaction,
	);
	if (new Set(members).size !== anomaly.edges.length) return "it repeats a transaction";
	for (const [position, { kind, key, from, to }] of anomaly.edges.entries()) {
		if (from.transaction !== position || to.transaction !== (position + 1) % members.length) return "it is not closed";
		const pair = [members[from.transaction], members[to.transaction]] as [Transaction, Transaction];
		if (!graph.has(kind, pair, key as number | null)) return `edge ${position} does not exist`;
		if (key === null) continue;
		const ends = [pair[0].steps[from.operation ?? -1], pair[1].steps[to.operation ?? -1]];
		const endKinds = ends.map((step) => (step?.[1] !== key ? "?" : step[0] === "r" ? "r" : "w")).join("");
		if (endKinds !== kind) return `edge ${position} joins the wrong steps`;
	}
	if (rule.isolation === "snapshot" && hasAdjacentMisses(anomaly.edges.map(({ kind }) => kind))) return "it is allowed";
	const isSmallest = anomaly.conclusion.includes("limit") || members.length === graph.smallestCycleLength();
	return isSmallest ? null : "it is not the smallest";
}

function compare(history: SmallHistory, model: ConsistencyModel): { anomaly: Anomaly | null; problem: string | null } {
	const rule = modelRules[model];
	const indexed = indexHistory(history.datatype, history.transactions);
	const anomaly = findAnomaly(indexed, model);
	const isValid = hasExecution(history, rule);
	if (anomaly === null) {
		const hasCycle = new NaiveGraph(history, rule).smallestCycleLength() < Number.POSITIVE_INFINITY;
		const isMissed = hasCycle || (!isValid && isClaimedComplete(history, rule));
		return { anomaly, problem: isMissed ? "a violation is missed" : null };
	}
	if (isValid) return { anomaly, problem: "a valid history is blamed" };
	if (!isCycle(anomaly)) return { anomaly, problem: null };
	const hurried = findAnomaly(indexed, model, 0);
	if (hurried === null) return { anomaly, problem: "the budget changes the verdict" };
	return { anomaly, problem: cycleProblem(history, rule, anomaly) ?? cycleProblem(history, rule, hurried) };
}

const commonNames = ["G1a", "G1b", "G1c", "G-single", "G-nonadjacent", "G2-item", "G-single-process"];
const expectedNames = {
	list: [...commonNames, "G0", "G0-realtime", "incompatible-order", "duplicate-elements", "dirty-update"],
	register: [...commonNames, "G1c-realtime", "G-single-realtime", "lost-update", "internal", "garbage-read"],
};

test.for(["list", "register"] as const)(
	"verdicts on random %s histories agree with brute force, and each cycle is real and the smallest",
	{ timeout: 30_000 * scale },
	(datatype) => {
		const names = new Set<string>();
		const passCounts = new Map<ConsistencyModel, number>();
		let longestCycle = 0;
		for (let seed = 1; seed <= historyCount; seed++) {
			const history = randomHistory(seed, datatype);
			for (const model of consistencyModels) {
				const { anomaly, problem } = compare(history, model);
				if (problem !== null)
					expect.fail(`seed ${seed}, ${model}: ${problem}\n${JSON.stringify({ history, anomaly })}`);
				if (anomaly === null) passCounts.set(model, (passCounts.get(model) ?? 0) + 1);
				else names.add(anomaly.name);
				longestCycle = Math.max(longestCycle, anomaly?.edges.length ?? 0);
			}
		}
		expect([...names]).toEqual(expect.arrayContaining(expectedNames[datatype]));
		expect(longestCycle).toBeGreaterThanOrEqual(4);
		for (const model of consistencyModels) expect(passCounts.get(model)).toBeGreaterThan(historyCount / 5);
	},
);
