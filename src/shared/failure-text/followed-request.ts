/** Follows a client's request through the messages that programs sent for it. Pure. */
import { type Citations, type CitedRequest, citedRequestsMax } from "../check/violation.ts";
import type { PlainValue } from "../codec.ts";
import { preview } from "../events/preview.ts";
import { programNodesOf, spellingOf } from "../projection/program-nodes.ts";
import { answerOf, type Crash, type Message, type ProgramTraffic } from "../projection/program-traffic.ts";
import { byIndex, type Clause, keptMax, type LineContext, wordLines } from "./followed-lines.ts";

/** One request, or several that overlap in time. */
export interface FollowedRequest {
	/** In order of time. */
	readonly lines: readonly (readonly Clause[])[];
	/** The indexes of its sends, deliveries, timeouts and crashes. */
	readonly events: readonly number[];
}

/** A note of omitted items can precede each kept one. */
export const requestLimits = {
	events: 1_000,
	lines: 2 * keptMax.lines * citedRequestsMax,
	clauses: 2 * keptMax.messages,
} as const;

/** Maelstrom's error code. */
const keyDoesNotExistCode = 20;

/** Whether the message has some of the request's fields, and all of these with the same value. */
function repeatsFields(message: Message, request: Message): boolean {
	const shared = Object.keys(request.fields).filter((name) => Object.hasOwn(message.fields, name));
	const valuesOf = ({ fields }: Message): string => JSON.stringify(shared.map((name) => fields[name]));
	return shared.length > 0 && valuesOf(message) === valuesOf(request);
}

/** Gossip passes on the one value of a broadcast in a list, and at any later time. */
function listsValue({ fields }: Message, request: Message): boolean {
	const values = Object.values(request.fields);
	return (
		values.length === 1 && Object.values(fields).some((field) => Array.isArray(field) && field.includes(values[0]))
	);
}

/** The request, the client's repeats of it, and the messages that they caused, in log order. */
function chainOf(request: Message, messages: readonly Message[], { isProgram }: LineContext): readonly Message[] {
	const chain = new Set([request]);
	const belongs = (message: Message): boolean => {
		if (message.call !== undefined) return chain.has(message.call);
		const isSameTrace = message.trace === request.trace;
		if (message.from === request.from)
			return isSameTrace && message.type === request.type && repeatsFields(message, request);
		const subject = message.trigger?.subject ?? "unknown";
		if (!isProgram(message.from)) return false;
		if (listsValue(message, request)) return true;
		if (subject !== "timerOrDisk") return subject !== "unknown" && chain.has(subject);
		// A periodic timer, which no request has started, can retry for any of them.
		if (message.trace === null && repeatsFields(message, request)) return true;
		// Timers pass a trace on without end, so it counts only until the reply.
		const isAtWork = request.trace !== null && message.index < (request.replies[0]?.index ?? Number.POSITIVE_INFINITY);
		return isSameTrace && (isAtWork || repeatsFields(message, request));
	};
	for (const message of messages)
		if (message.index > request.index && chain.size < requestLimits.events && belongs(message)) chain.add(message);
	return [...chain];
}

const withReplies = (calls: readonly Message[]): readonly Message[] =>
	[...calls, ...calls.flatMap(({ replies }) => replies)].sort(byIndex);

/** A program's call, those that it sent together with it or repeated with the same token, and their replies. */
function roundOf(first: Message, { token }: CitedRequest, messages: readonly Message[]): readonly Message[] {
	const calls = messages.filter(
		(message) =>
			message.from === first.from &&
			message.type === first.type &&
			(message.atUs === first.atUs || (token !== undefined && repeatsFields(message, first))),
	);
	return withReplies(calls);
}

/** The services acknowledge a change in the step that applies it, so the order of their replies is that of the changes. */
function findNewerValue(read: Message, messages: readonly Message[]): PlainValue | undefined {
	const [answer] = read.replies;
	if (read.type !== "read" || answer === undefined || read.fields.key === undefined) return undefined;
	const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
	const change = messages.findLast(
		({ index, from, type, call }) =>
			index < answer.index &&
			from === read.to &&
			isSame(call?.fields.key, read.fields.key) &&
			(type === "write_ok" || (type === "cas_ok" && !isSame(call?.fields.from, call?.fields.to))),
	)?.call;
	const value = change?.fields[change.type === "cas" ? "to" : "value"];
	const isValue = answer.type === "read_ok" || answer.fields.code === keyDoesNotExistCode;
	return isValue && !isSame(value, answer.fields.value) ? value : undefined;
}

/** A node that has handled a message forgets it in its next crash. */
function crashesAfter(chain: readonly Message[], { crashes }: ProgramTraffic): readonly Crash[] {
	const next = chain.flatMap(({ to, deliveries }) =>
		deliveries.flatMap((delivery) => crashes.find(({ node, index }) => node === to && index > delivery.index) ?? []),
	);
	return [...new Set(next)];
}

/** The messages that a citation leads to, in log order. */
function findCited(cited: CitedRequest, messages: readonly Message[], context: LineContext): readonly Message[] {
	const { client, calledUs, untilUs, isFirstCall, server, token, type } = cited;
	const lastUs = untilUs ?? (isFirstCall === true ? Number.POSITIVE_INFINITY : calledUs);
	const matches = ({ atUs, from, to, call, type: sentType, fields }: Message): boolean =>
		atUs >= calledUs &&
		atUs <= lastUs &&
		call === undefined &&
		(client === "" ? context.isProgram(from) : context.nameOf(from) === client) &&
		(type === undefined || sentType === type) &&
		(server === undefined || context.nameOf(to) === server) &&
		(token === undefined || Object.values(fields).some((value) => preview(value) === token));
	if (untilUs !== undefined) return withReplies(messages.filter(matches).slice(-requestLimits.events));
	const first = messages.find(matches);
	if (first === undefined) return [];
	return isFirstCall === true ? roundOf(first, cited, messages) : chainOf(first, messages, context);
}

interface Group {
	readonly messages: Set<Message>;
	readonly firstIndex: number;
	lastIndex: number;
	requestCount: number;
}

/** Joins the chains that overlap, so that the lines of all groups are in order of time. */
function groupChains(chains: readonly (readonly Message[])[]): readonly Group[] {
	const groups: Group[] = [];
	for (const chain of [...chains].sort(([a], [b]) => byIndex(a as Message, b as Message))) {
		const firstIndex = (chain[0] as Message).index;
		if (firstIndex > (groups.at(-1)?.lastIndex ?? -1))
			groups.push({ messages: new Set(), firstIndex, lastIndex: firstIndex, requestCount: 0 });
		const group = groups.at(-1) as Group;
		group.requestCount++;
		for (const message of chain) {
			group.messages.add(message);
			if (message.call === undefined) group.lastIndex = Math.max(group.lastIndex, message.index);
		}
	}
	return groups;
}

/** The messages of each cited request, up to the violation. Leaves out the requests that are not in the traffic. */
export function citedChains(
	traffic: ProgramTraffic,
	{ requests, untilUs }: Citations,
): { readonly chains: readonly (readonly Message[])[]; readonly context: LineContext } {
	const messages = traffic
		.finish()
		.filter(({ atUs, call }) => (call?.atUs ?? atUs) <= (untilUs ?? Number.POSITIVE_INFINITY));
	const programNodes = programNodesOf(traffic.plan);
	const context: LineContext = {
		nameOf: (node) => traffic.plan.nodes[node]?.name ?? "?",
		isProgram: (node) => programNodes.includes(node),
		spellingOf: ({ from, to }) => spellingOf(traffic.plan.nodes[programNodes.includes(from) ? from : to]),
		newerValueOf: (read) => (programNodes.includes(read.to) ? undefined : findNewerValue(read, messages)),
	};
	const chains = requests.map((cited) => findCited(cited, messages, context)).filter(({ length }) => length > 0);
	return { chains, context };
}

/** In order of time. */
export function followRequests(traffic: ProgramTraffic, citations: Citations): readonly FollowedRequest[] {
	const { chains, context } = citedChains(traffic, citations);
	const heads = chains.flatMap((chain) => chain.slice(0, 1));
	const endUs = citations.untilUs ?? Math.max(...heads.map((request) => (answerOf(request) ?? request).atUs));
	const allCrashes = crashesAfter(chains.flat(), traffic).filter(({ atUs }) => atUs <= endUs);
	const groups = groupChains(chains);
	return groups.map((group) => {
		// A crash is listed once, under the last request before it.
		const crashes = allCrashes.filter(({ index }) => groups.findLast(({ firstIndex }) => firstIndex < index) === group);
		const chain = [...group.messages].sort(byIndex);
		const listed = [...chain.filter(({ call }) => call === undefined), ...crashes].sort(byIndex);
		const places = chain.flatMap((message) => [message, ...message.deliveries, message.timeout ?? []].flat());
		return {
			lines: wordLines(listed, group.requestCount, context),
			events: [...crashes, ...places].slice(0, requestLimits.events).map(({ index }) => index),
		};
	});
}

/** As plain text, in which the lines after a request's first are indented. */
export const requestLines = (requests: readonly FollowedRequest[]): readonly string[] =>
	requests.flatMap(({ lines }) =>
		lines.map((line, position) => `${position === 0 ? "" : "  "}${line.map(({ text }) => text).join("; ")}`),
	);
