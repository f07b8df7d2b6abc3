/** Counts the work of the services that make requests. Written from the services' code, not from their declarations. */

import { transactionBegun, transactionDecided, transactionVoted } from "../../../src/os/commit/fact-names.ts";
import { workBegun, workDone } from "../../../src/os/coupling/fact-names.ts";
import { entryAppended } from "../../../src/os/database/fact-names.ts";
import { readMessage, writeMessage } from "../../../src/os/database/protocol.ts";
import { answerReceived, jobRecorded } from "../../../src/os/jobs/fact-names.ts";
import { queueChanged } from "../../../src/os/queue/fact-names.ts";
import { readSent } from "../../../src/os/quorum-store/fact-names.ts";
import { commandSpan, lineTyped } from "../../../src/os/shell/fact-names.ts";
import { requestSent } from "../../../src/os/store/fact-names.ts";
import { asMap } from "../../../src/shared/encoding/plain-value.ts";
import type { ListedEvent } from "../../support/kernel/event-list.ts";
import type { Counter, Outcome, Unit } from "./work-ledger.ts";

const attributeOf = ({ body }: ListedEvent, name: string): string =>
	String((body as { readonly [name: string]: unknown } | null)?.[name] ?? "");

const isUsersMistake = (spanEnd: ListedEvent): boolean =>
	["notFound", "badName", "tooLarge"].includes(attributeOf(spanEnd, "error"));

function outcomeOf(spanEnd: ListedEvent): Outcome {
	if (spanEnd.fields.status === "ok") return "served";
	return isUsersMistake(spanEnd) ? "void" : "failed";
}

interface SpanOptions {
	/** The attribute of the span's end that names the key. */
	readonly keyAttribute?: string;
	/** A fact that directly follows the span's start, and its field that names the key. */
	readonly keyFact?: readonly [name: string, field: string];
}

/** Each span with one of these names is a unit. */
export function countSpans(names: readonly string[], { keyAttribute, keyFact }: SpanOptions = {}): Counter {
	return (ledger, nodes) => {
		const open = new Map<string, Unit>();
		const latest = new Map<string, Unit>();
		ledger.on("spanStarted", ({ node, fields }) => {
			if (!names.includes(String(fields.name)) || !nodes.includes(node)) return;
			const unit = ledger.begin({ kind: String(fields.name), asker: node });
			open.set(`${node} ${fields.spanSequence}`, unit);
			latest.set(node, unit);
		});
		ledger.on("spanFinished", (event) => {
			const unit = open.get(`${event.node} ${event.fields.spanSequence}`);
			if (unit?.outcome !== "waiting") return;
			if (keyAttribute !== undefined) unit.key = attributeOf(event, keyAttribute);
			ledger.end(unit, outcomeOf(event));
		});
		if (keyFact === undefined) return;
		ledger.on("factStated", (event) => {
			const unit = latest.get(event.node);
			if (event.fields.name === keyFact[0] && unit?.key === "") unit.key = attributeOf(event, keyFact[1]);
		});
	};
}

export const countStoreRequests = countSpans(["store-load.request"], { keyFact: [requestSent, "key"] });
export const countCartRequests = countSpans(["quorum-client.add", "quorum-client.look"], {
	keyFact: [readSent, "about"],
});

/** The keys of a shard fail together. A request counts for the shard of the server that it asks first. */
export const countDatabaseRequests: Counter = (ledger, nodes) => {
	countSpans(["db-client.read", "db-client.write"])(ledger, nodes);
	const shardOf = (server: unknown): string => {
		const { services = [] } = ledger.plan.nodes.find(({ name }) => name === server) ?? {};
		return String(asMap(services.find(({ service }) => service === "db-server")?.config).shard ?? "main");
	};
	ledger.on("messageSent", ({ node, fields }) => {
		const unit = ledger.units.at(-1);
		const isRequest = fields.name === readMessage || fields.name === writeMessage;
		if (isRequest && unit?.asker === node && unit.key === "") unit.key = shardOf(fields.to);
	});
};

/** A message waits until the database has its effect. The workers' own reports are not used. */
export const countMessages: Counter = (ledger) => {
	const messages = new Map<string, Unit>();
	ledger.onFact(queueChanged, ({ did, message }, queue) => {
		const key = `done ${message?.id}`;
		if (did === "append" && !messages.has(key))
			messages.set(key, ledger.begin({ kind: "message", asker: "users", key: queue }));
		if (did === "deadLetter" || did === "miss") ledger.end(messages.get(key), "failed");
	});
	ledger.onFact(entryAppended, ({ about }) => ledger.end(messages.get(about ?? ""), "served"));
};

/** The spans of nodes that work for each other. */
export function countMemberSpans(name: string): Counter {
	return (ledger, nodes) => {
		countSpans([name])(ledger, nodes);
		ledger.countDemand(name, nodes);
	};
}

export const countQueries: Counter = (ledger, nodes) => {
	countMemberSpans("query")(ledger, nodes);
	ledger.setCrashOutcome("query", "failed");
};

/** A lost marker is not sent again. So a snapshot has failed when a later one finishes. */
export const countSnapshots: Counter = (ledger, nodes) => {
	const open = new Map<number, Unit>();
	ledger.on("spanStarted", ({ node, fields }) => {
		if (fields.name === "snapshot")
			open.set(Number(fields.spanSequence), ledger.begin({ kind: "snapshot", asker: node }));
	});
	ledger.on("spanFinished", ({ fields }) => {
		const finished = fields.name === "snapshot" ? open.get(Number(fields.spanSequence)) : undefined;
		if (finished === undefined) return;
		ledger.end(finished, "served");
		for (const unit of open.values()) if (unit.beganUs < finished.beganUs) ledger.end(unit, "failed");
	});
	ledger.setCrashOutcome("snapshot", "failed");
	ledger.countDemand("snapshot", nodes.slice(0, 1));
};

export const countComputations: Counter = (ledger, nodes) => {
	const current = new Map<string, Unit>();
	ledger.onFact(workBegun, (_, node) => {
		if (nodes.includes(node)) current.set(node, ledger.begin({ kind: "computation", asker: node }));
	});
	ledger.onFact(workDone, (_, node) => ledger.end(current.get(node), "served"));
	ledger.setCrashOutcome("computation", "failed");
	for (const node of nodes) ledger.countDemand("computation", [node]);
};

export const countTransactions: Counter = (ledger, nodes) => {
	const units = new Map<number, Unit>();
	const vetoed = new Set<number>();
	const prepared = new Set<string>();
	ledger.onFact(transactionBegun, ({ transaction }, node) => {
		units.set(transaction, ledger.begin({ kind: "transaction", asker: node }));
	});
	ledger.onFact(transactionVoted, ({ transaction, yes }, node) => {
		if (yes) prepared.add(`${node} ${transaction}`);
		else vetoed.add(transaction);
	});
	ledger.onFact(transactionDecided, ({ transaction, outcome }, node) => {
		// A crash can swallow the coordinator's fact, but those that voted yes still learn its decision.
		if (node !== nodes[0] && !prepared.has(`${node} ${transaction}`)) return;
		const aborted = vetoed.has(transaction) ? "void" : "failed";
		ledger.end(units.get(transaction), outcome === "commit" ? "served" : aborted);
	});
	// The coordinator decides an open transaction when it restarts.
	ledger.setCrashOutcome("transaction", "waiting");
	ledger.countDemand("transaction", nodes.slice(0, 1));
};

/** The shell answers these by itself. `run` is counted as its submission and the steps of its job. */
const uncountedWords = ["date", "history", "help", "run"];

/**
 * Each span of a Unix shell is a line or a background process. One that ends well proves something only if a message was
 * sent for it, or for the process.
 */
const countUnixCommands: Counter = (ledger) => {
	const open = new Map<string, { readonly unit: Unit; hasSent: boolean }>();
	ledger.on("spanStarted", ({ node, fields }) => {
		if (fields.name !== commandSpan) return;
		// The span of a background process begins within that of its line.
		const isProcess = open.has(`${fields.parentNode} ${fields.parentSequence}`);
		const unit = ledger.begin({ kind: "unix command", asker: node });
		open.set(`${node} ${fields.spanSequence}`, { unit, hasSent: isProcess });
	});
	ledger.on("messageSent", ({ fields }) => {
		const command = open.get(`${fields.traceNode} ${fields.traceSequence}`);
		if (command !== undefined) command.hasSent = true;
	});
	ledger.on("spanFinished", (event) => {
		const command = open.get(`${event.node} ${event.fields.spanSequence}`);
		if (command === undefined || event.fields.name !== commandSpan) return;
		const isServed = command.hasSent && attributeOf(event, "state") === "done";
		ledger.end(command.unit, event.fields.status !== "ok" ? "failed" : isServed ? "served" : "void");
	});
};

/**
 * A command that ends badly is the user's mistake if the cluster was not asked, or answered that it is one. But it is no
 * mistake to open a file that was saved.
 */
export const countCommands: Counter = (ledger, nodes) => {
	const commands = new Map<string, { readonly unit: Unit; readonly parts: Outcome[] }>();
	const parents = new Map<string, string>();
	const saved = new Set<string>();
	ledger.onFact(lineTyped, ({ line, answer, ok, span, state, tookUs }, node) => {
		if (state !== undefined) return;
		const [word = "", key = ""] = line.trim().split(/\s+/);
		if (span === 0 || uncountedWords.includes(word)) return;
		if (answer === null) {
			commands.set(`${node} ${span}`, { unit: ledger.begin({ kind: word, asker: node, key }), parts: [] });
			return;
		}
		const { unit, parts = [] } = commands.get(`${node} ${span}`) ?? {};
		const isMistake = tookUs === 0 || (parts.length > 0 && !parts.includes("failed"));
		const refused = isMistake && !(word === "open" && saved.has(key)) ? "void" : "failed";
		if (ok && word === "save") saved.add(key);
		if (word === "rm") saved.delete(key);
		ledger.end(unit, ok ? "served" : refused);
	});
	ledger.on("spanStarted", ({ node, fields }) => {
		if (fields.parentNode === node) parents.set(`${node} ${fields.spanSequence}`, `${node} ${fields.parentSequence}`);
	});
	ledger.on("spanFinished", (event) => {
		commands.get(parents.get(`${event.node} ${event.fields.spanSequence}`) ?? "")?.parts.push(outcomeOf(event));
	});
	countSpans(["jobs.submit"])(ledger, nodes);
	countUnixCommands(ledger, nodes);
};

/** The next step of each job that is not over, and then its answer, for which the user's `run` waits. */
export const countJobSteps: Counter = (ledger) => {
	const jobs = new Map<string, { readonly done: number; readonly step: Unit | undefined }>();
	const answers = new Map<string, Unit>();
	const runs = new Map<string, string>();
	ledger.onFact(lineTyped, ({ key, line, answer }, node) => {
		if (line.startsWith("run ") && answer === null) runs.set(node, key);
		else if (runs.get(node) === key) {
			runs.delete(node);
			ledger.end(answers.get(node), "failed");
		}
	});
	ledger.onFact(answerReceived, (_, node) => ledger.end(answers.get(node), "served"));
	ledger.on("nodeCrashed", ({ node }) => runs.delete(node));
	ledger.onFact(jobRecorded, ({ id, state, done, task }) => {
		// A user waits for a process, not for its tasks.
		if (task !== undefined) return;
		const known = jobs.get(id);
		const isOver = state !== "queued" && state !== "running";
		const hasAdvanced = known === undefined || done > known.done;
		if (!hasAdvanced && !isOver) return;
		ledger.end(known?.step, hasAdvanced ? "served" : "void");
		if (state === "done" && hasAdvanced)
			for (const asker of runs.keys()) answers.set(asker, ledger.begin({ kind: "answer", asker }));
		jobs.set(id, { done, step: isOver ? undefined : ledger.begin({ kind: "step", asker: "users", key: id }) });
	});
};
