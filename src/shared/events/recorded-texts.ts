/**
 * The texts in sessions that Quorate reads back. Each is formatted from a typed value and parsed into it again, so no
 * other module matches their wording. The wording is a frozen format: events are in the digest, and released sessions
 * hold only the text. Node threads load this module, so it imports no package. Pure.
 */

import { pluraliseUngrouped } from "../plural.ts";
import { formatDurationText } from "../time-text.ts";
import { formatDurationUs, tryParseDurationUs } from "../units.ts";

/** A pattern, and the value of a text that matches it. A group that did not take part is empty. */
type Reader<Value> = readonly [pattern: RegExp, read: (...groups: string[]) => Value | null];

/** The first matching reader decides. */
function parseWith<Value>(readers: readonly Reader<Value>[], text: string): Value | null {
	for (const [pattern, read] of readers) {
		const match = pattern.exec(text);
		if (match !== null) return read(...match.slice(1).map((group) => group ?? ""));
	}
	return null;
}

function keyOfText<Key extends string>(texts: Readonly<Record<Key, string>>, text: string): Key | undefined {
	return (Object.keys(texts) as Key[]).find((key) => texts[key] === text);
}

const playbackTexts = {
	ended: "ends here",
	otherMessages: "does not apply, because the node received other messages",
	otherStart: "does not include this start",
} as const;
export type PlaybackStop = keyof typeof playbackTexts;

type DiskError = "full" | "readError" | "notFound" | "corrupt" | "dead";

/** Why a service or the runtime crashed its node deliberately. */
export type StopReason =
	/** `subject` is the path or the operation that failed. */
	| { readonly code: "diskError"; readonly subject: string; readonly error: DiskError }
	/** Output waits for a sync that cannot succeed. */
	| { readonly code: "driveFailed" }
	/** The recording of a real process does not apply. */
	| { readonly code: "playbackStopped"; readonly cause: PlaybackStop }
	| { readonly code: "powerCut"; readonly controller: string };

/** The argument of `ctx.crash` for `playbackStopped`, and otherwise the message of an `Error` to throw. */
export function formatStopReason(reason: StopReason): string {
	switch (reason.code) {
		case "diskError":
			return `${reason.subject}: ${reason.error}`;
		case "driveFailed":
			return "the drive has failed, and what the node has yet to say depends on it";
		case "playbackStopped":
			return `The recording ${playbackTexts[reason.cause]}. This node was a real process, and only quorate test --bin starts one.`;
		case "powerCut":
			return `power cut by ${reason.controller}`;
	}
}

/**
 * The errors of programs and processes quote text that a program has chosen. They have several lines, so the reasons
 * that any node can have must match a single line. The others count only for a service with `stopsNode`.
 */
const stopReasonReaders: readonly Reader<StopReason>[] = [
	[/^[^\n]*: the drive has failed,[^\n]*$/, () => ({ code: "driveFailed" })],
	[
		/^(?:Error: )?([^\n]*): (full|readError|notFound|corrupt|dead)$/,
		(subject, error) => ({ code: "diskError", subject, error: error as DiskError }),
	],
	[
		/^The recording (.*)\. This node was a real process, and only quorate test --bin starts one\.$/,
		(text) => {
			const cause = keyOfText(playbackTexts, text);
			return cause === undefined ? null : { code: "playbackStopped", cause };
		},
	],
	[/: power cut by (.+)$/, (controller) => ({ code: "powerCut", controller })],
];

/**
 * @param errorText the body of a `nodeCrashed` event with the reason `exception`
 * @returns null for any other error
 */
export function parseStopReason(errorText: string): StopReason | null {
	return parseWith(stopReasonReaders, errorText);
}

const obstacleTexts = {
	step: "computing without waiting",
	work: "computing over time",
	memory: "memory",
	files: "files and sockets",
	signals: "signals",
	threads: "threads and other processes",
	environment: "environment variables",
	node: "packages and parts of Node",
	packages: "Python packages",
} as const;
/** A limit that a program has met in the sandbox, and that real processes do not have. */
export type SandboxObstacle = keyof typeof obstacleTexts;

/** Why a block server no longer has a replica. Its facts and reports use the same words. */
export const replicaLossTexts = {
	unwanted: "no longer needed",
	missing: "no longer on the drive",
	corrupt: "its data was corrupted",
	emptied: "the drive was emptied or replaced",
	dead: "the drive failed",
} as const;
export type ReplicaLoss = keyof typeof replicaLossTexts;

/** A line that a built-in service logs about a change for which it publishes no fact with the same data. */
export type LogEntry =
	| { readonly code: "serverDown"; readonly server: string; readonly failures: number }
	/** `slowStartUs` is 0 without a slow start. */
	| { readonly code: "serverUp" | "serverUndrained"; readonly server: string; readonly slowStartUs: number }
	| { readonly code: "serverDraining"; readonly server: string; readonly outstanding: number }
	| { readonly code: "serverDrained"; readonly server: string }
	| { readonly code: "panicBegan" | "panicEnded"; readonly upCount: number; readonly serverCount: number }
	| { readonly code: "stewardActive"; readonly term: number }
	| { readonly code: "replicaLost"; readonly part: string; readonly drive: number; readonly cause: ReplicaLoss }
	| { readonly code: "steppedDown"; readonly server: string; readonly reason: string }
	/** Logged by the runtime of any node. `message` is a name, or "messages from programs". */
	| { readonly code: "messageUnhandled"; readonly message: string }
	/** A fact would need a new name in the plan, which would change the events of released labs. */
	| { readonly code: "sandboxObstacle"; readonly obstacle: SandboxObstacle };

const slowStartText = (us: number): string => (us === 0 ? "" : `; slow start over ${formatDurationUs(us)}`);

export function formatLogEntry(entry: LogEntry): string {
	switch (entry.code) {
		case "serverDown":
			return `${entry.server} is down: ${entry.failures} health checks in a row failed`;
		case "serverUp":
			return `${entry.server} is ${entry.slowStartUs === 0 ? "up" : "up again"}${slowStartText(entry.slowStartUs)}`;
		case "serverUndrained":
			return `${entry.server} is no longer draining${slowStartText(entry.slowStartUs)}`;
		case "serverDraining":
			return `${entry.server} is draining: ${entry.outstanding} outstanding`;
		case "serverDrained":
			return `${entry.server} is drained`;
		case "panicBegan":
			return `${entry.upCount} of ${entry.serverCount} servers are up; panic: requests go to all servers`;
		case "panicEnded":
			return `${entry.upCount} of ${entry.serverCount} servers are up; panic is over`;
		case "stewardActive":
			return `this steward is now active, term ${entry.term}`;
		case "replicaLost":
			return `${entry.part} on drive ${entry.drive}: ${replicaLossTexts[entry.cause]}`;
		case "steppedDown":
			return `${entry.server} is now on standby: ${entry.reason}`;
		case "messageUnhandled":
			return `no service here handles ${entry.message}`;
		case "sandboxObstacle":
			return `The program met a limit of the sandbox: ${obstacleTexts[entry.obstacle]}`;
	}
}

const logEntryReaders: readonly Reader<LogEntry>[] = [
	[
		/^(\S+) is down: (\d+) health checks in a row failed$/,
		(server, failures) => ({ code: "serverDown", server, failures: Number(failures) }),
	],
	[
		/^(\S+) is up(?: again; slow start over (\S+))?$/,
		(server, slowStart) => ({ code: "serverUp", server, slowStartUs: tryParseDurationUs(slowStart) ?? 0 }),
	],
	[
		/^(\S+) is no longer draining(?:; slow start over (\S+))?$/,
		(server, slowStart) => ({ code: "serverUndrained", server, slowStartUs: tryParseDurationUs(slowStart) ?? 0 }),
	],
	[
		/^(\S+) is draining: (\d+) outstanding$/,
		(server, outstanding) => ({ code: "serverDraining", server, outstanding: Number(outstanding) }),
	],
	[/^(\S+) is drained$/, (server) => ({ code: "serverDrained", server })],
	[
		/^(\d+) of (\d+) servers are up; panic: requests go to all servers$/,
		(up, all) => ({ code: "panicBegan", upCount: Number(up), serverCount: Number(all) }),
	],
	[
		/^(\d+) of (\d+) servers are up; panic is over$/,
		(up, all) => ({ code: "panicEnded", upCount: Number(up), serverCount: Number(all) }),
	],
	[/^this steward is now active, term (\d+)$/, (term) => ({ code: "stewardActive", term: Number(term) })],
	[
		/^(\S+) on drive (\d+): (.*)$/,
		(part, drive, text) => {
			const cause = keyOfText(replicaLossTexts, text);
			return cause === undefined ? null : { code: "replicaLost", part, drive: Number(drive), cause };
		},
	],
	[/^(\S+) is now on standby: (.*)$/, (server, reason) => ({ code: "steppedDown", server, reason })],
	[/^no service here handles (\S+|messages from programs)$/, (message) => ({ code: "messageUnhandled", message })],
	[
		/^The program met a limit of the sandbox: (.*)$/,
		(text) => {
			const obstacle = keyOfText(obstacleTexts, text);
			return obstacle === undefined ? null : { code: "sandboxObstacle", obstacle };
		},
	],
];

/** Programs can log any text, so pass only the lines of a node that runs the entry's service. */
export function parseLogEntry(line: string): LogEntry | null {
	return parseWith(logEntryReaders, line);
}

/** A web server's answers to `drain` and `undrain`. */
const drainAnswerTexts = { draining: "draining from the next health check on", serving: "not draining" } as const;
type DrainAnswer = keyof typeof drainAnswerTexts;

export function formatDrainAnswer(answer: DrainAnswer): string {
	return drainAnswerTexts[answer];
}

export function parseDrainAnswer(text: string): DrainAnswer | null {
	return keyOfText(drainAnswerTexts, text) ?? null;
}

/** The warning of a node that cannot obey `fail requests`. */
export const ignoredErrorRateText = "fail requests has no effect: no service of this node can answer with an error";

/** The body of a `commandRefused` event. */
export interface Refusal {
	readonly line: string;
	readonly reason: string;
}

export function formatRefusal({ line, reason }: Refusal): string {
	return `${line}: ${reason}`;
}

/** The line ends at the first colon outside quotes that a space follows, unlike that of `role:web`. Null without one. */
export function parseRefusal(text: string): Refusal | null {
	return parseWith([[/^((?:[^":]|:(?! )|"(?:[^"\\]|\\.)*")*): (.*)$/s, (line, reason) => ({ line, reason })]], text);
}

/** A message of the service `broadcast`. Users can post any text, and every text is a post. */
export interface Post {
	readonly isAnswer: boolean;
	/** The asking node, or a user's text. */
	readonly topic: string;
	/** The digits that number a node's question; empty for other texts. */
	readonly ordinal: string;
}

export function formatPost({ isAnswer, topic, ordinal }: Post): string {
	return `${isAnswer ? "re: " : ""}${topic}${ordinal === "" ? "" : ` asks ${ordinal}`}`;
}

export function parsePost(text: string): Post {
	const [, answerPrefix, topic = "", ordinal = ""] = /^(re: )?(.*?)(?: asks (\d+))?$/s.exec(text) ?? [];
	return { isAnswer: answerPrefix !== undefined, topic, ordinal };
}

/**
 * What a judge's violation says about a request, where the log may know more. The last three stand for a body that the
 * judge has cut.
 */
const judgeClaimPatterns = {
	noReply: /got no reply/,
	noAnswer: /had no answer(?= from)/,
	neverGot: /(?<=^\S+ )never got/,
	wrongType: /(?<=got the reply ).{120}…(?=, but its type)/,
	wrongField: /(?<=got the reply ).{120}…(?=, but it must)/,
	expectedSteps: /(?<=with the steps ).{120}…/,
} as const;

export interface JudgeClaim {
	readonly code: keyof typeof judgeClaimPatterns;
	readonly isLastTry: boolean;
}

/** A program's own words in a violation: the text of its error, or a JSON string, which may be cut. */
const quotedPattern = /got (?:error -?\d+|an error) \(.*\)|"(?:[^"\\]|\\.)*?(?:"|…(?=, (?:but|which) | at |$))/;

/** @param reword gets the text before the claim, and returns undefined to keep the claim */
export function replaceJudgeClaims(
	violation: string,
	reword: (claim: JudgeClaim, lead: string) => string | undefined,
): string {
	const codes = Object.keys(judgeClaimPatterns) as JudgeClaim["code"][];
	const claims = codes.map((code) => `(${judgeClaimPatterns[code].source})`);
	return violation.replace(new RegExp([...claims, quotedPattern.source].join("|"), "g"), (text, ...groups) => {
		const code = codes.find((_, position) => groups[position] !== undefined);
		const lead = violation.slice(0, groups[codes.length]);
		return (code && reword({ code, isLastTry: lead.includes("the last try") }, lead)) ?? text;
	});
}

/** Replaces the constants of JSON in a violation, except in a program's own words. */
export function replaceConstants(violation: string, spell: (constant: boolean | null) => string): string {
	const pattern = new RegExp(`${quotedPattern.source}|\\b(null|true|false)\\b`, "g");
	return violation.replace(pattern, (text, constant) => (constant === undefined ? text : spell(JSON.parse(constant))));
}

/** The value that a check measured. `count` is the number of samples. */
export type Measurement =
	| { readonly code: "number"; readonly value: number }
	/** The value at the time when it violated the check. */
	| { readonly code: "state"; readonly value: number; readonly atUs: number }
	| { readonly code: "rate"; readonly perSecond: number }
	| { readonly code: "mean"; readonly value: number; readonly count: number }
	| { readonly code: "duration"; readonly durationUs: number; readonly count: number }
	/** `value` spans did not succeed within a time limit. */
	| { readonly code: "late"; readonly value: number; readonly count: number }
	| { readonly code: "time"; readonly atUs: number };

/** What a check result says, as data. */
export type Finding =
	| Measurement
	/** The first sentence of the description. The others repeat the anomaly's picture. */
	| { readonly code: "anomaly"; readonly headline: string }
	/** The search for a linearization ran out of steps. Another version's search may decide the same history. */
	| { readonly code: "searchStopped" };

/** A check result's `observed`. */
export function formatMeasurement(measurement: Measurement): string {
	switch (measurement.code) {
		case "number":
			return String(measurement.value);
		case "state":
			return `${measurement.value} at ${formatDurationText(measurement.atUs)}`;
		case "rate":
			return `${measurement.perSecond} per second`;
		case "mean":
			return `${measurement.value} (${pluraliseUngrouped(measurement.count, "value")})`;
		case "duration":
			return `${formatDurationText(measurement.durationUs)} (${pluraliseUngrouped(measurement.count, "span")})`;
		case "late":
			return `${measurement.value} of ${pluraliseUngrouped(measurement.count, "request")} not answered in time`;
		case "time":
			return formatDurationText(measurement.atUs);
	}
}

/** The beginning of the `reason` of a result with the finding `searchStopped`. */
export function formatSearchStopped(keys: string): string {
	return `the search for an order of the requests to ${keys} took too long`;
}

function withDuration(text: string, toMeasurement: (us: number) => Measurement): Measurement | null {
	const us = tryParseDurationUs(text.replace(" ", "").replace("µ", "u"));
	return us === undefined ? null : toMeasurement(us);
}

const measurementReaders: readonly Reader<Measurement>[] = [
	[/^(-?\d{1,15}(?:\.\d+)?)$/, (value) => ({ code: "number", value: Number(value) })],
	[
		/^(-?\d{1,15}(?:\.\d+)?) at ([\d.]+ \S+)$/,
		(value, time) => withDuration(time, (atUs) => ({ code: "state", value: Number(value), atUs })),
	],
	[/^(\d{1,15}(?:\.\d+)?) per second$/, (rate) => ({ code: "rate", perSecond: Number(rate) })],
	[
		/^(-?\d{1,15}(?:\.\d+)?) \((\d+) values?\)$/,
		(value, count) => ({ code: "mean", value: Number(value), count: Number(count) }),
	],
	[
		/^([\d.]+ \S+) \((\d+) spans?\)$/,
		(duration, count) =>
			withDuration(duration, (durationUs) => ({ code: "duration", durationUs, count: Number(count) })),
	],
	[/^([\d.]+ \S+)$/, (time) => withDuration(time, (atUs) => ({ code: "time", atUs }))],
];

/** Derives the finding of a stored check result that has only its sentences. */
export function parseFinding(result: {
	readonly observed: string;
	readonly reason: string;
	readonly hasAnomaly: boolean;
}): Finding | null {
	if (/^the search for an order of the requests to .* took too long/.test(result.reason))
		return { code: "searchStopped" };
	if (result.hasAnomaly) return { code: "anomaly", headline: result.observed.split(". ", 1).join("") };
	return parseWith(measurementReaders, result.observed);
}
