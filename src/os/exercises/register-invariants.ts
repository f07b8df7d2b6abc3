/** Judges the exercise on a replicated register, from the history of requests and the true faults. Pure. */
import type { ClusterView, Invariant, InvariantFold } from "../../core/node-api.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { readSettings } from "../common/config/read-settings.ts";
import { historyFacts } from "../maelstrom/fact-names.ts";
import { History, isAnswer, type Operation, problemText } from "../maelstrom/history.ts";
import { foldOf, workloadInvariants } from "../maelstrom/invariants.ts";
import { registerChecker } from "../maelstrom/register-checker.ts";
import { findCalmPeriod, noFaults } from "./calm-periods.ts";
import { ms, nodesSetting, raceRunsSetting } from "./judging.ts";

export const registerJudgeService = "exercise-register-judge";
export const registerJudgeSettings = [
	nodesSetting,
	// Labs that were handed out with assignments may not set these, so the defaults must never change an event.
	{
		key: "opening",
		label: "Opening",
		help: "A patient opening repeats refused requests, and adapts its faults to the program's speed. It catches programs that stall or refuse.",
		type: { kind: "choice", choices: ["none", "patient"] },
		default: "none",
		isBasic: true,
	},
	{
		key: "losses",
		label: "Losses",
		help: "A loss by value hits only the messages with one written value. It catches programs that gossip or ping instead of asking a majority.",
		type: { kind: "choice", choices: ["by-link", "also-by-value"] },
		default: "by-link",
	},
	{
		key: "disks",
		label: "Disks",
		help: "A stalling disk finishes no sync during a write. It catches programs that wait for a fixed time instead of the sync.",
		type: { kind: "choice", choices: ["steady", "stalling"] },
		default: "steady",
	},
	raceRunsSetting,
] as const satisfies readonly Setting[];
/** Enough for 13 messages in a row at the lab's longest latency. */
export const answerTimeoutUs = 1_000 * ms;
/** Enough to elect a primary, for solutions that have one. */
export const recoveryUs = 2_000 * ms;

export const hasReply = ({ outcome }: Operation): boolean =>
	outcome !== null && (outcome.kind === "ok" || outcome.code !== null);

function startLinearizable(): InvariantFold {
	const checker = registerChecker();
	let isVacuous = false;
	return foldOf({
		...checker,
		end(operations) {
			const hasWrite = operations.some(({ request, outcome }) => request.type === "write" && outcome?.kind === "ok");
			isVacuous = !hasWrite && operations.some(hasReply);
			return checker.end?.(operations) ?? null;
		},
		// Faults can keep a correct program from every write of a run. `register.available` judges refusals.
		undecided: () => (isVacuous ? null : checker.undecided()),
	});
}

function startAvailable(cluster: ClusterView): InvariantFold {
	const config = cluster.nodesWith(registerJudgeService)[0]?.config ?? null;
	const { nodes } = readSettings(registerJudgeService, registerJudgeSettings, config).config;
	const history = new History();
	let faults = noFaults;
	let isDecided = false;
	return {
		onFaults(current) {
			faults = current;
		},
		onFact(fact) {
			const operation = history.add(fact);
			isDecided ||= operation !== null && hasReply(operation);
			if (operation === null || operation.outcome === null || isAnswer(operation)) return null;
			const { client, server, calledUs } = operation;
			const calm = findCalmPeriod(faults, { client, nodes, askedUs: calledUs, recoveryUs });
			return calm?.working.includes(server) ? `${problemText(operation)}, although ${calm.text}` : null;
		},
		requests: () => history.latest,
		undecided: () => (isDecided ? null : "no request has got a reply"),
	};
}

export const registerInvariants: readonly Invariant[] = [
	workloadInvariants.validReplies,
	{
		name: "register.linearizable",
		shows: "The replicas behave like a single copy.",
		facts: historyFacts,
		start: startLinearizable,
	},
	{
		name: "register.available",
		shows: "Between faults, a majority of the nodes serves every read and write.",
		facts: historyFacts,
		start: startAvailable,
	},
];
