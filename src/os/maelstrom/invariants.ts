/**
 * The invariants of Maelstrom's workloads. They read only the facts of clients, which programs cannot publish. Pure.
 */
import type { ClusterView, Invariant, InvariantFold } from "../../core/node-api.ts";
import { type ClientConfig, clientService, readClientConfig, type WorkloadName } from "./config.ts";
import { CounterChecker } from "./counter-checker.ts";
import { historyFacts, recoveryEnded } from "./fact-names.ts";
import { type Checker, History, problemText } from "./history.ts";
import { KafkaChecker } from "./kafka/checker.ts";
import { findLackOfProgress, type Lack } from "./progress.ts";
import { registerChecker } from "./register-checker.ts";
import { echoChecker, uniqueIdChecker } from "./reply-checkers.ts";
import { SetChecker } from "./set-checker.ts";
import { transactionChecker } from "./transactions/transaction-checker.ts";

export const checkers: { readonly [name in WorkloadName]: (config: ClientConfig) => Checker } = {
	echo: echoChecker,
	"unique-ids": uniqueIdChecker,
	broadcast: () => new SetChecker(),
	"g-set": () => new SetChecker(),
	"g-counter": () => new CounterChecker(),
	"pn-counter": () => new CounterChecker(),
	"lin-kv": registerChecker,
	kafka: () => new KafkaChecker(),
	"txn-rw-register": (config) => transactionChecker({ workload: "txn-rw-register", models: config.consistencyModels }),
	"txn-list-append": (config) => transactionChecker({ workload: "txn-list-append", models: config.consistencyModels }),
};

/** The first client's settings decide the rules. */
const configOf = (cluster: ClusterView): ClientConfig =>
	readClientConfig(cluster.nodesWith(clientService)[0]?.config ?? null);

export function foldOf(checker: Checker): InvariantFold {
	const history = new History();
	return {
		onFact(fact) {
			const operation = history.add(fact);
			return operation === null ? null : checker.onOperation(operation);
		},
		end() {
			history.latest = [];
			return checker.end?.(history.operations) ?? null;
		},
		requests: () => [...new Set([...(checker.cited?.() ?? []), ...history.latest])],
		undecided: () => checker.undecided(),
		history: () => checker.history?.() ?? null,
		anomaly: () => checker.anomaly?.() ?? null,
		finding: () => checker.finding?.() ?? null,
	};
}

function validReplies(): InvariantFold {
	let hasReply = false;
	return foldOf({
		onOperation(operation) {
			const { outcome } = operation;
			hasReply ||= outcome !== null && (outcome.kind === "ok" || outcome.code !== null);
			return outcome?.kind === "malformed" ? problemText(operation) : null;
		},
		undecided: () => (hasReply ? null : "no client has received a reply"),
	});
}

function progress(cluster: ClusterView): InvariantFold {
	const history = new History();
	let lack: Lack | null = null;
	const loading = new Set(cluster.nodesWith(clientService).map(({ name }) => name));
	return {
		onFact(fact) {
			if (fact.name === recoveryEnded) loading.delete(fact.node);
			history.add(fact);
			return null;
		},
		end() {
			lack = loading.size > 0 ? null : findLackOfProgress(history.operations, configOf(cluster));
			return lack === null ? null : `${lack.summary}: ${problemText(lack.example)}`;
		},
		requests: () => (lack === null ? [] : [lack.example]),
		undecided: () =>
			loading.size > 0 || history.operations.length === 0 ? "not every client has begun its final requests" : null,
	};
}

export const workloadInvariants = {
	validReplies: {
		name: "maelstrom.validReplies",
		shows: "Every reply has the type and the fields that the workload defines.",
		facts: historyFacts,
		start: validReplies,
	},
	progress: {
		name: "maelstrom.progress",
		shows: "Requests succeed, and the servers answer at the end of the run.",
		facts: historyFacts,
		isAboutEnd: true,
		start: progress,
	},
	consistent: {
		name: "maelstrom.consistent",
		shows: "The replies follow the rule of the workload: nothing acknowledged is lost, and nothing is made up.",
		facts: historyFacts,
		start(cluster) {
			const config = configOf(cluster);
			return foldOf(checkers[config.workload](config));
		},
	},
} as const satisfies { readonly [key: string]: Invariant };
