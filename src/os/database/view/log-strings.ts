/** UI strings for a database's logs, and for the captions of its servers. */

import type { FactValue } from "../../../shared/fact.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import type { Position, requestEnded } from "../fact-names.ts";

type Outcome = FactValue<typeof requestEnded>;

const entries = (count: number): string => pluralise(count, "entry", "entries");
/** A client without a list of keys writes each value under that value. */
const pair = (key: string, value: string): string => (key === value ? key : `${key} = ${value}`);
const replicasNamed = (names: readonly string[]): string =>
	names.length > 2 ? pluralise(names.length, "replica") : names.join(" and ");

export const logStrings = {
	details: { state: "Replication", log: "Log", dropped: "Dropped", read: "Last read", write: "Last write" },
	log: (length: number, acknowledged: number) => `${entries(length)}, ${formatThousands(acknowledged)} acknowledged`,
	roles: { primary: "primary", replica: "replica" },
	outdated: "outdated primary",
	epoch: (epoch: number) => `epoch ${epoch}`,
	inSync: "in sync",
	countedInSync: "still counts as in sync",
	notInSync: "not in sync",
	cutOff: (primary: string) => `cut off from ${primary}`,
	wiped: "disk was wiped",
	receivesCopy: "gets a full copy",
	refuses: "refuses writes",
	waits: (names: readonly string[]) => `waits for ${replicasNamed(names)}`,
	behind: (count: number) => `${entries(count)} behind`,
	diverged: (count: number, newest: string) => `has ${entries(count)} that ${newest} lacks`,
	dropped: (count: number, atUs: number) => `${entries(count)} at ${formatAccountTime(atUs)}`,
	outcome({ about, value, isOk }: Outcome): string {
		if (!isOk) return `failed for ${about}`;
		return value === null ? `found no ${about}` : pair(about, value);
	},
} as const;

export const logLessonStrings = {
	primary: (epoch: number) => `primary of epoch ${epoch}`,
	inSyncList: (replicas: readonly string[]) => `in sync: ${replicas.join(",\u00a0") || "no replica"}`,
	ownWrite: (client: string) => `write by ${client}`,
	failed: (operation: string) => `a ${operation} failed`,
	outcome: ({ key, value }: Outcome) => `${key === "write" ? "wrote" : "read"}\u00a0${value ?? "nothing"}`,
} as const;

export const logCaptionStrings = {
	refusing: "primary, refusing",
	waiting: "primary, waiting",
	wasPrimary: "was the primary",
	cutOff: "cut off from primary",
	diverged: "replica, log differs",
	behind: (count: number) => `replica, ${formatThousands(count)} behind`,
	watches: (primary: string) => `watches ${primary}`,
	choosing: "choosing a primary",
	isPrimary: (name: string) => `${name} is the primary`,
	severalPrimaries: (count: number) => `${count} servers act as the primary`,
	noPrimary: "no primary is running",
	isOutdated: (name: string) => `${name} is an outdated primary`,
	isPaused: "the primary is paused",
	isRefusing: "the primary refuses writes",
	isWaiting: (names: readonly string[]) => `the primary waits for ${replicasNamed(names)}`,
} as const;

const entryFates = {
	held: "acknowledged",
	pending: "not acknowledged",
	bad: "acknowledged, but not on the new primary",
	missing: "acknowledged, but lost",
} as const;

export const logShelfStrings = {
	lastLost: (index: number) =>
		`The event below acknowledged entry ${index}, the last of the writes that were lost with this one.`,
	latestChange: "The event below is the latest change to this log. It may be about another entry.",
	entryNoun: ["log entry", "log entries"],
	lostNoun: ["lost write", "lost writes"],
	lostTitle: "Lost writes",
	lostFromTitle: "Lost from the old log",
	legends: { ...entryFates, bad: "not on the new primary" },
	heldLegend(shown: keyof Position, epoch: number): string {
		if (shown === "epoch") return "log entry, with its epoch";
		return epoch > 1 ? "entry of a new primary" : "write in the log";
	},
	/** The last digits tell neighbours apart. */
	number: (index: number) => (index < 1_000 ? String(index) : `’${String(index).slice(-2)}`),
	entry: ({ index, epoch }: Position, state: keyof typeof entryFates) =>
		`entry ${index} of epoch ${epoch}, ${entryFates[state]}`,
	skipped: "…",
	none: "none",
	noneYet: "none yet",
	lost: (count: number, isExact: boolean) =>
		[
			pluralise(count, "acknowledged write is lost", "acknowledged writes are lost"),
			pluralise(count, "write is lost", "writes are lost"),
			`${formatThousands(count)} lost`,
		].map((text) => (isExact ? text : `at least ${text}`)),
	diverged: (count: number, newest: string) => [
		logStrings.diverged(count, newest),
		`${formatThousands(count)} not on ${newest}`,
	],
	dropped: (count: number) => [`dropped ${entries(count)}`, `dropped ${formatThousands(count)}`],
	behind: (count: number) => [logStrings.behind(count), `${formatThousands(count)} behind`],
} as const;
