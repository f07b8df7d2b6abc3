/**
 * Folds a log into flows and backlogs, without looking ahead. Only calls count, so a one-way message never fails.
 *
 * A request ends once: when it or its reply is lost, when the reply arrives, or when its sender stops waiting. The end
 * of its span does not mean the last, because a quorum needs only some of the replies. So the timeout decides. It names
 * only the message, and is taken to be that of the sender's oldest such call. Where that is a guess, the sender's flows
 * are uncertain. Pure.
 */
import {
	bodyOf,
	kindId,
	offsetsOf,
	readUs,
	recordAtWord,
	recordKindWord,
	recordNodeWord,
} from "../../events/event-record.ts";
import { messageExpectations, spanStatuses } from "../../events/event-schema.ts";
import { decodeOrNull } from "../../events/preview.ts";
import type { Backlog, Flow, Traffic } from "../../events/traffic.ts";
import type { Plan } from "../../plan/plan.ts";
import { programMessageName } from "../../program/message.ts";
import { usPerSecond } from "../../units.ts";
import { FlowWindow, type Outcome } from "./flow-window.ts";
import { type Call, keyAt, makeRoom, OpenCalls } from "./open-calls.ts";
import type { ReplyVerdict, RequestRule } from "./request-rule.ts";

const ids = {
	sent: kindId("messageSent"),
	delivered: kindId("messageDelivered"),
	dropped: kindId("messageDropped"),
	duplicated: kindId("messageDuplicated"),
	timerFired: kindId("timerFired"),
	spanStarted: kindId("spanStarted"),
	spanFinished: kindId("spanFinished"),
	crashed: kindId("nodeCrashed"),
	booted: kindId("nodeBooted"),
	resumed: kindId("nodeResumed"),
	linkHealed: kindId("linkHealed"),
	partitionHealed: kindId("partitionHealed"),
};
const sent = offsetsOf("messageSent");
const delivered = offsetsOf("messageDelivered");
const dropped = offsetsOf("messageDropped");
const duplicated = offsetsOf("messageDuplicated");
const fired = offsetsOf("timerFired");
const started = offsetsOf("spanStarted");
const finished = offsetsOf("spanFinished");
const expectsReply = messageExpectations.indexOf("reply");
const statusError = spanStatuses.indexOf("error");
const redirectsPerSpanMax = 1_024;
/** By then, the calls that a wrong guess has mixed up have ended and left the counts. */
const doubtDurationUs = 30 * usPerSecond;

/** A request or reply of which no copy has arrived yet. */
interface Transit {
	readonly callKey: number;
	readonly content: "request" | ReplyVerdict;
	readonly copyCount: number;
}

export interface TrafficOptions {
	readonly rules: ReadonlyMap<string, RequestRule>;
	/** In a recording without timers, a request times out when its span fails. */
	readonly hasTimers: boolean;
}

export class TrafficFold {
	readonly kindIds: ReadonlySet<number> = new Set(Object.values(ids));
	readonly #plan: Plan;
	readonly #options: TrafficOptions;
	/** By index into the plan's names. */
	readonly #rules: readonly (RequestRule | undefined)[];
	readonly #programName: number;
	#window = new FlowWindow();
	#calls = new OpenCalls();
	#inTransit = new Map<number, Transit>();
	/** The requests that were delivered and not answered, oldest first. */
	#unanswered = new Map<number, { readonly from: number; readonly node: number; readonly sinceUs: number }>();
	/** By scope. */
	#redirected = new Map<number, readonly Call[]>();
	#crashedNodes = new Set<number>();
	/** By node and name: the senders of requests that also send probes with that name. */
	#probers = new Set<number>();
	/** By sender, the time of the latest timeout that may have been another call's. */
	#guessesUs = new Map<number, number>();
	/** The latest end of a call or a span, until its node replies or starts a span. */
	#lastTryEnd: { readonly node: number; readonly atUs: number } | null = null;
	#nowUs = 0;

	constructor(plan: Plan, options: TrafficOptions) {
		this.#plan = plan;
		this.#options = options;
		this.#rules = plan.names.map((name) => options.rules.get(name));
		this.#programName = plan.names.indexOf(programMessageName);
	}

	clone(): TrafficFold {
		const copy = new TrafficFold(this.#plan, this.#options);
		copy.#window = this.#window.clone();
		copy.#calls = this.#calls.clone();
		copy.#inTransit = new Map(this.#inTransit);
		copy.#unanswered = new Map(this.#unanswered);
		copy.#redirected = new Map(this.#redirected);
		copy.#crashedNodes = new Set(this.#crashedNodes);
		copy.#probers = new Set(this.#probers);
		copy.#guessesUs = new Map(this.#guessesUs);
		copy.#lastTryEnd = this.#lastTryEnd;
		return copy;
	}

	/** Ignores events of other kinds than `kindIds`. */
	onEvent(words: Int32Array, start: number): void {
		const node = words[start + recordNodeWord] as number;
		this.#nowUs = readUs(words, start + recordAtWord);
		switch (words[start + recordKindWord]) {
			case ids.sent:
				if (words[start + sent.inReplyTo] !== 0) this.#onReply(words, start, node);
				else if (words[start + sent.expects] === expectsReply) this.#onCall(words, start, node);
				return;
			case ids.delivered:
				this.#onDelivered(words, start, node);
				return;
			case ids.dropped:
				this.#countCopies(keyAt(node, words[start + dropped.sequence] as number), -1);
				return;
			case ids.duplicated:
				this.#countCopies(keyAt(node, words[start + duplicated.sequence] as number), 1);
				return;
			case ids.timerFired:
				this.#onTimer({ from: node, name: words[start + fired.name] as number });
				return;
			case ids.spanStarted: {
				const parentNode = words[start + started.parentNode] as number;
				this.#moveOn(node, this.#scopeAt(node, parentNode, words[start + started.parentSequence] as number));
				return;
			}
			case ids.spanFinished: {
				const scope = this.#scopeAt(node, node, words[start + finished.spanSequence] as number);
				const hasFailed = words[start + finished.status] === statusError;
				this.#giveUp(scope, hasFailed && !this.#options.hasTimers ? "all" : "cancellable");
				this.#endRedirects(scope, hasFailed);
				this.#lastTryEnd = { node, atUs: this.#nowUs };
				return;
			}
			case ids.booted:
			case ids.resumed:
				this.#crashedNodes.delete(node);
				this.#window.repair(({ to }) => to === node);
				return;
			case ids.linkHealed:
			case ids.partitionHealed:
				// A flow that another link still cuts fails again with its next request.
				this.#window.repair(({ to }, failure) => failure === "lost" && !this.#crashedNodes.has(to));
				return;
			case ids.crashed:
				this.#crashedNodes.add(node);
				this.#calls.deleteFrom(node);
				for (const [key, request] of this.#unanswered) if (request.node === node) this.#unanswered.delete(key);
		}
	}

	/** Lists only nodes with a backlog. @param atUs not before the last event */
	at(atUs: number): Traffic {
		const backlogs = new Map<number, { -readonly [Field in keyof Backlog]: number }>();
		for (const [key, { from, node, sinceUs }] of this.#unanswered) {
			const backlog = backlogs.get(node) ?? { node, length: 0, abandonedCount: 0, oldestWaitUs: atUs - sinceUs };
			backlog.length++;
			if (this.#calls.get(key) === undefined && !this.isUncertain(from, atUs)) backlog.abandonedCount++;
			backlogs.set(node, backlog);
		}
		const flows = this.#window
			.flowsAt(atUs)
			.map((flow): Flow => (this.isUncertain(flow.from, atUs) ? { ...flow, isUncertain: true } : flow));
		return { flows, backlogs: [...backlogs.values()].sort((a, b) => a.node - b.node) };
	}

	/** Whether the outcomes of a sender's calls are a guess. */
	isUncertain(sender: number, atUs: number): boolean {
		return atUs < (this.#guessesUs.get(sender) ?? Number.NEGATIVE_INFINITY) + doubtDurationUs;
	}

	#onCall(words: Int32Array, start: number, from: number): void {
		const name = words[start + sent.name] as number;
		const to = words[start + sent.to] as number;
		if (name === this.#programName || this.#plan.nodes[to] === undefined) return;
		const key = keyAt(from, words[start + sent.sequence] as number);
		const scope = this.#scopeOf(words, start);
		const rule = this.#rules[name];
		const needsOutcome = from !== to && (scope !== null || rule?.countsUntraced === true);
		const call = { key, from, to, name, scope, needsOutcome };
		// Other calls are kept too, so that their timeouts are not taken for those of a flow.
		this.#calls.add(call);
		if (scope === null && rule?.isProbe?.(decodeOrNull(bodyOf(words, start)))) this.#probers.add(keyAt(from, name));
		if (needsOutcome) this.#window.add(call, "sent", this.#nowUs);
		// A probe that has the form of a request takes a place in the same queue.
		if (scope !== null || rule !== undefined) this.#launch(key, { callKey: key, content: "request", copyCount: 1 });
	}

	#onReply(words: Int32Array, start: number, node: number): void {
		const callKey = keyAt(words[start + sent.to] as number, words[start + sent.inReplyTo] as number);
		this.#unanswered.delete(callKey);
		const scope = this.#scopeOf(words, start);
		if (scope !== null) {
			this.#moveOn(node, scope);
			this.#endRedirects(scope, false);
		}
		const call = this.#calls.get(callKey);
		if (call === undefined) return;
		const content = this.#rules[call.name]?.judgeReply?.(decodeOrNull(bodyOf(words, start))) ?? "served";
		this.#launch(keyAt(node, words[start + sent.sequence] as number), { callKey, content, copyCount: 1 });
	}

	#launch(key: number, transit: Transit): void {
		makeRoom(this.#inTransit.set(key, transit));
	}

	#onDelivered(words: Int32Array, start: number, node: number): void {
		const from = words[start + delivered.from] as number;
		const key = keyAt(from, words[start + delivered.sequence] as number);
		const transit = this.#inTransit.get(key);
		if (transit === undefined) return;
		this.#inTransit.delete(key);
		const { content, callKey } = transit;
		if (content === "request") makeRoom(this.#unanswered.set(key, { from, node, sinceUs: this.#nowUs }));
		else if (content === "redirected") this.#onRedirected(this.#calls.get(callKey));
		else this.#endTry(this.#calls.get(callKey), content);
	}

	/** A probe has a shorter timeout than a request of the same name, whose end the sender's span shows instead. */
	#onTimer(timer: Pick<Call, "from" | "name">): void {
		const isMixed = this.#rules[timer.name]?.hasMixedTimeouts === true;
		if (isMixed && (this.#calls.hasSeveral(timer) || this.isUncertain(timer.from, this.#nowUs)))
			this.#guessesUs.set(timer.from, this.#nowUs);
		const hasProbes = this.#probers.has(keyAt(timer.from, timer.name));
		if (hasProbes) this.#end(this.#calls.oldestUntraced(timer), "timeout");
		else this.#endTry(this.#calls.oldest(timer), "timeout");
	}

	#endTry(call: Call | undefined, outcome: Outcome): void {
		if (call?.scope != null) this.#lastTryEnd = { node: call.from, atUs: this.#nowUs };
		this.#end(call, outcome);
	}

	#onRedirected(call: Call | undefined): void {
		if (call === undefined) return;
		this.#calls.delete(call.key);
		if (call.needsOutcome) this.#window.noteReply(call);
		if (call.scope === null) return;
		const calls = [...(this.#redirected.get(call.scope) ?? []), call];
		makeRoom(this.#redirected.set(call.scope, calls.slice(-redirectsPerSpanMax)));
	}

	#countCopies(key: number, change: 1 | -1): void {
		const transit = this.#inTransit.get(key);
		if (transit === undefined) return;
		const copyCount = transit.copyCount + change;
		if (copyCount > 0) {
			this.#inTransit.set(key, { ...transit, copyCount });
			return;
		}
		this.#inTransit.delete(key);
		const call = this.#calls.get(transit.callKey);
		if (!call?.needsOutcome) return;
		this.#window.add(call, "lost", this.#nowUs);
		// The sender does not know, and waits for its timeout.
		this.#calls.markCounted(call);
	}

	#giveUp(scope: number, which: "all" | "cancellable"): void {
		for (const call of this.#calls.allIn(scope))
			if (which === "all" || this.#rules[call.name]?.isCancellable) this.#end(call, "timeout");
	}

	/**
	 * A node that replies or tries again has given up one call, unless its try has just ended. Other calls in the scope
	 * are for a request that the client has repeated meanwhile.
	 */
	#moveOn(node: number, scope: number): void {
		const hasJustEnded = this.#lastTryEnd?.node === node && this.#lastTryEnd.atUs === this.#nowUs;
		this.#lastTryEnd = null;
		if (hasJustEnded) return;
		const oldest = this.#calls.oldestIn(scope);
		if (oldest !== undefined && this.#rules[oldest.name]?.isCancellable) this.#end(oldest, "timeout");
	}

	#endRedirects(scope: number, hasFailed: boolean): void {
		if (this.#redirected.size === 0) return;
		if (hasFailed) for (const call of this.#redirected.get(scope) ?? []) this.#end(call, "error");
		this.#redirected.delete(scope);
	}

	#end(call: Call | undefined, outcome: Outcome): void {
		if (call === undefined) return;
		this.#calls.delete(call.key);
		if (call.needsOutcome) this.#window.add(call, outcome, this.#nowUs);
	}

	/** The `Call.scope` of a message that is sent. */
	#scopeOf(words: Int32Array, start: number): number | null {
		const spanNode = words[start + sent.spanNode] as number;
		if (spanNode < 0) return null;
		return this.#scopeAt(words[start + recordNodeWord] as number, spanNode, words[start + sent.spanSequence] as number);
	}

	/** Unlike a nested `keyAt`, this stays a small integer, which a map finds much faster. */
	#scopeAt(node: number, spanNode: number, spanSequence: number): number {
		const nodeCount = this.#plan.nodes.length;
		return (spanSequence * nodeCount + spanNode) * nodeCount + node;
	}
}
