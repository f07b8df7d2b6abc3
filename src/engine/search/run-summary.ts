/**
 * Collects what `quorate test` reports about one run: message counts, the clients' statistics, and the errors of
 * programs.
 */

import type { CheckVerdict } from "../../core/checks/check-fold.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import { citationsOf } from "../../shared/check/violation.ts";
import { decode } from "../../shared/codec.ts";
import {
	bodyOf,
	kindId,
	offsetOf,
	RecordBuffer,
	readUs,
	recordAtWord,
	recordLengthWord,
	recordNodeWord,
} from "../../shared/events/event-record.ts";
import { crashReasons, logLevels } from "../../shared/events/event-schema.ts";
import { parseLogEntry, type SandboxObstacle } from "../../shared/events/recorded-texts.ts";
import { followRequests, requestLines } from "../../shared/failure-text/followed-request.ts";
import { explainViolation } from "../../shared/failure-text/violation-text.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { nameErrorSubject } from "../../shared/program/error-subject.ts";
import { ProgramTraffic } from "../../shared/projection/program-traffic.ts";
import type { HistoryReading, HistoryStatistics } from "../../shared/service/history-meter.ts";
import type { ServiceTables } from "../context.ts";

export interface RunStatistics extends HistoryStatistics {
	/** Sent messages, delivered or not. `servers` leaves out those from and to clients. */
	readonly messages: { readonly all: number; readonly servers: number };
	/** Null without operations. */
	readonly messagesPerOperation: { readonly all: number; readonly servers: number } | null;
}

export interface NodeError {
	readonly node: string;
	readonly atUs: number;
	/** May have several lines. */
	readonly error: string;
	/** The node's last log lines before the error. */
	readonly log: readonly string[];
}

export interface RunSummary {
	/** The first error of each node, in the order of time. */
	readonly errors: readonly NodeError[];
	/** The last limit of the sandbox that a program met, up to the first error. */
	readonly obstacle: SandboxObstacle | null;
	/** The time of the latest observed event. */
	readonly lastUs: number;
	readonly statistics: RunStatistics;
	/** By the id of a failed check: what became of the requests that it names. */
	readonly followed: ReadonlyMap<string, readonly string[]>;
	/** By the id of a failed check: its `observed`, in agreement with these requests. */
	readonly reasons: ReadonlyMap<string, string>;
}

const noHistory: HistoryStatistics = {
	operations: 0,
	succeeded: 0,
	availability: null,
	latency: null,
	stableLatency: null,
};
const logLinesMax = 10;
/** 32 MB. Requests after these events are not followed. */
const recordWordsMax = 8_000_000;
const sentKind = kindId("messageSent");
const factKind = kindId("factStated");
const logKind = kindId("logLine");
const crashKind = kindId("nodeCrashed");
const receiverOffset = offsetOf("messageSent", "to");
const factNameOffset = offsetOf("factStated", "name");
const logLevelOffset = offsetOf("logLine", "level");
const crashReasonOffset = offsetOf("nodeCrashed", "reason");

export class RunSummariser implements EventObserver {
	readonly kindIds: ReadonlySet<number>;
	readonly #errors: NodeError[] = [];
	#obstacle: SandboxObstacle | null = null;
	#lastUs = 0;
	readonly #plan: Plan;
	readonly #isClient: readonly boolean[];
	readonly #traffic: ProgramTraffic;
	/** The events for `#traffic`. Only a failed run needs them parsed. */
	readonly #records = new RecordBuffer();
	readonly #recordIndexes: number[] = [];
	readonly #historyFacts: readonly string[];
	readonly #history: HistoryReading | undefined;
	readonly #logs: readonly string[][];
	readonly #messages = { all: 0, servers: 0 };

	constructor({ historyMeter }: ServiceTables, plan: Plan) {
		this.#plan = plan;
		this.#historyFacts = historyMeter?.facts ?? [];
		this.#history = historyMeter?.start();
		this.#traffic = new ProgramTraffic(plan);
		this.kindIds = new Set([sentKind, factKind, logKind, crashKind, ...this.#traffic.kindIds]);
		this.#isClient = plan.nodes.map(({ role }) => role === "client");
		this.#logs = plan.nodes.map(() => []);
	}

	onEvent(words: Int32Array, start: number, eventIndex: number): void {
		if (this.#traffic.kindIds.has(words[start] as number) && this.#records.length < recordWordsMax) {
			this.#records.append(words, start, words[start + recordLengthWord] as number);
			this.#recordIndexes.push(eventIndex);
		}
		const index = words[start + recordNodeWord] as number;
		const node = this.#plan.nodes[index]?.name ?? "";
		const log = this.#logs[index] ?? [];
		const atUs = readUs(words, start + recordAtWord);
		this.#lastUs = atUs;
		switch (words[start]) {
			case sentKind:
				this.#messages.all++;
				if (!this.#isClient[index] && !this.#isClient[words[start + receiverOffset] as number])
					this.#messages.servers++;
				break;
			case factKind: {
				const name = this.#plan.names[words[start + factNameOffset] as number] ?? "";
				if (this.#historyFacts.includes(name))
					this.#history?.add({ node, name, atUs, value: decode(bodyOf(words, start)) });
				break;
			}
			case logKind: {
				const line = String(decode(bodyOf(words, start)));
				const entry = logLevels[words[start + logLevelOffset] as number] === "warn" ? parseLogEntry(line) : null;
				if (entry?.code === "sandboxObstacle" && this.#errors.length === 0) this.#obstacle = entry.obstacle;
				else if (log.push(line) > logLinesMax) log.shift();
				break;
			}
			case crashKind:
				if (
					crashReasons[words[start + crashReasonOffset] as number] === "command" ||
					this.#errors.some((error) => error.node === node)
				)
					break;
				this.#errors.push({
					node,
					atUs,
					error: nameErrorSubject(String(decode(bodyOf(words, start))), this.#plan),
					log: [...log],
				});
		}
	}

	summary(verdicts: readonly CheckVerdict[]): RunSummary {
		const history = this.#history?.statistics() ?? noHistory;
		const { all, servers } = this.#messages;
		const { operations } = history;
		const statistics = {
			...history,
			messages: { all, servers },
			messagesPerOperation: operations === 0 ? null : { all: all / operations, servers: servers / operations },
		};
		const failed = verdicts.filter(({ result }) => result === "failed");
		if (failed.length > 0) this.#parseRecords();
		const followed = new Map(
			failed.map((verdict) => [verdict.id, requestLines(followRequests(this.#traffic, citationsOf(verdict)))]),
		);
		const reasons = new Map(
			failed.map((verdict) => [verdict.id, explainViolation(verdict.observed, this.#traffic, citationsOf(verdict))]),
		);
		return { errors: this.#errors, obstacle: this.#obstacle, lastUs: this.#lastUs, statistics, followed, reasons };
	}

	#parseRecords(): void {
		const { words } = this.#records;
		let start = 0;
		for (const index of this.#recordIndexes.splice(0)) {
			this.#traffic.onEvent(words, start, index);
			start += words[start + recordLengthWord] as number;
		}
		this.#records.clear();
	}
}
