/** The verbs of the command grammar, each with its usage example and parser. Pure. */

import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";
import { driftPpmMax, driftPpmMin, tryParseFactorMilli, tryParsePpm, tryParseRatio } from "../text/quantities.ts";
import type { Cursor, Token } from "../text/scanner.ts";
import { tryParseDurationUs } from "../units.ts";
import type { CommandTemplate, Target } from "./command.ts";
import {
	checkRange,
	delayUsMax,
	diskKeyword,
	takeLinkProperty,
	takeLinks,
	takeNode,
	takeQuantity,
	takeTarget,
	takeTargets,
	verticesOf,
} from "./command-targets.ts";

interface Verb {
	readonly usage: string;
	parse(cursor: Cursor, plan: Plan): CommandTemplate;
}

const int32Max = 2_147_483_647;
const factorMilliMax = 1_000_000_000;
/** Fifty years: beyond any lab's clock error, yet small enough to format exactly. */
const clockStepUsMax = 18_250 * 86_400_000_000;

const diskFactorMax = 100_000;
const million = 1_000_000;

/** Parses targets up to the end of the line or a `for` clause. */
function takeFinalTargets(cursor: Cursor, plan: Plan): readonly Target[] {
	const isNodeName = planIndexOf(plan).vertexOf("for") !== undefined;
	return takeTargets(cursor, plan, ({ text }) => text === "for" && (!isNodeName || /^\d/.test(cursor.peek(1).text)));
}

/** The smallest number of drives among the targets; at least 1. */
function requireDrives(
	cursor: Cursor,
	plan: Plan,
	{ nodes, at }: { readonly nodes: readonly Target[]; readonly at: number },
): number {
	const driveCount = Math.min(...verticesOf(nodes).map((node) => plan.nodes[node]?.disk.drives ?? 0));
	if (driveCount === 0) cursor.failAt(at, "one of these nodes has no drives");
	return driveCount;
}

const diskSpaceVerb = (kind: "fillDisk" | "freeDisk", word: string): Verb => ({
	usage: `${word} disk web-3`,
	parse(cursor: Cursor, plan: Plan): CommandTemplate {
		if (!cursor.takeWord("disk")) cursor.fail(cursor.peek(), "disk", ["disk"]);
		const { at } = cursor.peek();
		const nodes = takeFinalTargets(cursor, plan);
		requireDrives(cursor, plan, { nodes, at });
		return { kind, nodes };
	},
});

function parseSlowDisk(cursor: Cursor, plan: Plan): CommandTemplate {
	const { at } = cursor.peek();
	const { nodes, token, value } = takeTargetsAndQuantity(cursor, plan, tryParseFactorMilli, "a factor such as 100x");
	requireDrives(cursor, plan, { nodes, at });
	const factor = value / 1_000;
	checkRange(cursor, token, Number.isInteger(factor) ? factor : 0, {
		min: 1,
		max: diskFactorMax,
		rangeText: `a whole factor from 1x to ${diskFactorMax}x`,
	});
	return { kind: "slowDisk", nodes, factor };
}

function parseFailRequests(cursor: Cursor, plan: Plan): CommandTemplate {
	const { nodes, token, value } = takeTargetsAndQuantity(
		cursor,
		plan,
		tryParseRatio,
		"a share of the requests, such as 50%",
	);
	if (value !== 0) checkRange(cursor, token, value, { min: 1 / million, max: 1, rangeText: "0%, or 0.0001% to 100%" });
	return { kind: "failRequests", nodes, errorPpm: Math.round(value * million) };
}

const nodeVerb = (kind: "crash" | "restart" | "pause" | "resume" | "wipe"): Verb => ({
	usage: `${kind} web-3`,
	parse: (cursor, plan) => ({ kind, nodes: takeFinalTargets(cursor, plan) }),
});

const linkVerb = (kind: "cut" | "clog", word: string = kind): Verb => ({
	usage: `${word} a b, or ${word} a -> b for one way`,
	parse: (cursor, plan) => ({ kind, ...takeLinks(cursor, plan) }),
});

function parsePartition(cursor: Cursor, plan: Plan): CommandTemplate {
	const groups: (readonly Target[])[] = [];
	const groupByNode = new Map<number, number>();
	while (groups.length === 0 || (cursor.peek().kind !== "end" && cursor.peek().text !== "for")) {
		const openBrace = cursor.peek();
		if (cursor.take("open") === undefined) cursor.fail(openBrace, "{ and the nodes of a group");
		const nodes = takeTargets(cursor, plan);
		if (cursor.take("close") === undefined) cursor.fail(cursor.peek(), "another node or }");
		for (const node of verticesOf(nodes.filter(({ standing }) => standing === null))) {
			if (groupByNode.has(node)) cursor.failAt(openBrace.at, `${plan.nodes[node]?.name} is in two groups`);
			groupByNode.set(node, groups.length);
		}
		groups.push(nodes);
	}
	if (groups.length < 2)
		cursor.fail(cursor.peek(), "a second group in braces; nodes without a group can reach all nodes");
	return { kind: "partition", groups };
}

/** Parses a message id such as `client-1#42`. */
function takeMessage(cursor: Cursor, plan: Plan): { readonly from: number; readonly sequence: number } {
	const expected = "a message as its sender and number, such as client-1#42";
	const token = cursor.expectWord(expected);
	const match = /^([^#]+)#([1-9]\d{0,9})$/.exec(token.text);
	const name = match?.[1];
	const sequence = Number(match?.[2]);
	if (name === undefined || !(sequence <= int32Max)) cursor.fail(token, expected);
	const senders = planIndexOf(plan).nodesMatching(name);
	if (senders.length !== 1)
		cursor.fail({ ...token, text: name }, "the sender's name before #", planIndexOf(plan).nodeNames);
	return { from: senders[0] as number, sequence };
}

function tryParseInteger(text: string): number | undefined {
	return /^\d{1,9}$/.test(text) ? Number(text) : undefined;
}

function takeInteger(cursor: Cursor, expected: string): number {
	return takeQuantity(
		cursor,
		(text) => (/^\d{1,10}$/.test(text) && Number(text) <= int32Max ? Number(text) : undefined),
		expected,
	);
}

function parseAsk(cursor: Cursor, plan: Plan): CommandTemplate {
	const node = takeTarget(cursor, plan);
	const token = cursor.peek();
	if (token.kind === "end") cursor.fail(token, 'what to ask, such as "save budget.pdf"');
	if (token.kind === "text" && cursor.peek(1).kind === "end") {
		cursor.next();
		return { kind: "ask", node, line: token.text };
	}
	// Unquoted, the rest of the line is the request, as in a shell.
	while (cursor.peek().kind !== "end") cursor.next();
	return { kind: "ask", node, line: cursor.line.slice(token.at).trim() };
}

function takeTargetsAndQuantity(
	cursor: Cursor,
	plan: Plan,
	parse: (text: string) => number | undefined,
	expected: string,
) {
	const isKeyword = ({ text }: Token): boolean => text === "for" && planIndexOf(plan).vertexOf(text) === undefined;
	const isLastArgument = (): boolean => cursor.peek(1).kind === "end" || isKeyword(cursor.peek(1));
	const nodes = takeTargets(
		cursor,
		plan,
		(token) => parse(token.text) !== undefined || isKeyword(token) || isLastArgument(),
	);
	const token: Token = cursor.peek();
	return { nodes, token, value: takeQuantity(cursor, parse, expected) };
}

const halt: Verb = {
	usage: "halt web-3 incarnation 1 step 17 hung",
	parse(cursor: Cursor, plan: Plan): CommandTemplate {
		const node = takeNode(cursor, plan);
		if (!cursor.takeWord("incarnation")) cursor.fail(cursor.peek(), "incarnation");
		const incarnation = takeInteger(cursor, "a number");
		if (!cursor.takeWord("step")) cursor.fail(cursor.peek(), "step");
		const step = takeInteger(cursor, "a number");
		const token = cursor.expectWord("hung or outOfMemory");
		const reason = token.text;
		if (reason !== "hung" && reason !== "outOfMemory") cursor.fail(token, "hung or outOfMemory");
		return { kind: "halt", node, incarnation, step, reason };
	},
};

const verbs: { readonly [verb: string]: Verb } = {
	crash: nodeVerb("crash"),
	restart: nodeVerb("restart"),
	pause: nodeVerb("pause"),
	resume: nodeVerb("resume"),
	wipe: nodeVerb("wipe"),
	fail: {
		usage: "fail drive web-3 0, or fail requests web-3 50%",
		parse(cursor: Cursor, plan: Plan): CommandTemplate {
			if (cursor.takeWord("requests")) return parseFailRequests(cursor, plan);
			if (!cursor.takeWord("drive")) cursor.fail(cursor.peek(), "drive or requests", ["drive", "requests"]);
			const { nodes, token, value } = takeTargetsAndQuantity(
				cursor,
				plan,
				tryParseInteger,
				"the number of a drive, from 0",
			);
			const lastDrive = requireDrives(cursor, plan, { nodes, at: token.at }) - 1;
			checkRange(cursor, token, value, {
				min: 0,
				max: lastDrive,
				rangeText: lastDrive === 0 ? "0, the only drive" : `0 to ${lastDrive}`,
			});
			return { kind: "failDrive", nodes, drive: value };
		},
	},
	fill: diskSpaceVerb("fillDisk", "fill"),
	free: diskSpaceVerb("freeDisk", "free"),
	slow: {
		usage: "slow web-3 4x, or slow disk web-3 100x",
		parse(cursor: Cursor, plan: Plan): CommandTemplate {
			if (cursor.takeWord(diskKeyword(plan))) return parseSlowDisk(cursor, plan);
			const { nodes, token, value } = takeTargetsAndQuantity(cursor, plan, tryParseFactorMilli, "a factor such as 4x");
			checkRange(cursor, token, value, { min: 1, max: factorMilliMax, rangeText: "0.001x to 1000000x" });
			return { kind: "slow", nodes, factorMilli: value };
		},
	},
	cut: linkVerb("cut"),
	// Formatted and recorded as `clog`, because digests cover the recorded line.
	hold: linkVerb("clog", "hold"),
	clog: linkVerb("clog"),
	heal: {
		usage: "heal a b, heal a -> b, heal partition, or heal all",
		parse(cursor: Cursor, plan: Plan): CommandTemplate {
			const isVertexName =
				cursor.peek(1).kind !== "end" && planIndexOf(plan).vertexOf(cursor.peek().text) !== undefined;
			if (!isVertexName && cursor.takeWord("all")) return { kind: "healAll" };
			if (!isVertexName && cursor.takeWord("partition")) return { kind: "healPartition" };
			return { kind: "heal", ...takeLinks(cursor, plan) };
		},
	},
	partition: { usage: "partition {a b} {c d e}", parse: parsePartition },
	set: {
		usage: "set link a b lossRatio 0.1, or set link a -> b lossRatio 0.1 for one way",
		parse(cursor: Cursor, plan: Plan): CommandTemplate {
			if (!cursor.takeWord("link")) cursor.fail(cursor.peek(), "link", ["link"]);
			const link = takeLinks(cursor, plan);
			return { kind: "setLink", ...link, ...takeLinkProperty(cursor) };
		},
	},
	clock: {
		usage: "clock web-3 +2s",
		parse(cursor: Cursor, plan: Plan): CommandTemplate {
			const { nodes, token, value } = takeTargetsAndQuantity(
				cursor,
				plan,
				tryParseDurationUs,
				"a clock change such as +2s or -500ms",
			);
			checkRange(cursor, token, value, { min: -clockStepUsMax, max: clockStepUsMax, rangeText: "at most 50 years" });
			return { kind: "clockStep", nodes, deltaUs: value };
		},
	},
	drift: {
		usage: "drift web-3 200ppm",
		parse(cursor: Cursor, plan: Plan): CommandTemplate {
			const { nodes, token, value } = takeTargetsAndQuantity(
				cursor,
				plan,
				tryParsePpm,
				"a drift such as 200ppm or -50ppm",
			);
			checkRange(cursor, token, value, {
				min: driftPpmMin,
				max: driftPpmMax,
				rangeText: "more than -1000000ppm, at which a clock stops, and at most 1000000ppm",
			});
			return { kind: "clockDrift", nodes, driftPpm: value };
		},
	},
	ask: { usage: 'ask client-1 "save budget.pdf"', parse: parseAsk },
	drop: { usage: "drop client-1#42", parse: (cursor, plan) => ({ kind: "drop", ...takeMessage(cursor, plan) }) },
	delay: {
		usage: "delay client-1#42 5ms",
		parse(cursor: Cursor, plan: Plan): CommandTemplate {
			const message = takeMessage(cursor, plan);
			const token = cursor.peek();
			const byUs = takeQuantity(cursor, tryParseDurationUs, "a duration such as 5ms");
			checkRange(cursor, token, byUs, { min: 1, max: delayUsMax, rangeText: "at least 1us and at most a day" });
			return { kind: "delay", ...message, byUs };
		},
	},
	halt,
};

/** User-facing verbs, in documentation order. */
export const commandVerbs: readonly string[] = Object.keys(verbs).filter((verb) => verb !== "halt");

export function verbUsage(verb: string): string | undefined {
	return Object.hasOwn(verbs, verb) ? verbs[verb]?.usage : undefined;
}

/** Parses a verb and its arguments. */
export function takeTemplate(cursor: Cursor, plan: Plan): CommandTemplate {
	const token = cursor.expectWord("a command", commandVerbs);
	const verb = Object.hasOwn(verbs, token.text) ? verbs[token.text] : undefined;
	if (verb === undefined) cursor.fail(token, "a command", [...commandVerbs, "every", "when"]);
	cursor.usage = verb.usage;
	return verb.parse(cursor, plan);
}
