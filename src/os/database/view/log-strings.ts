/** UI strings for the picture of a database's logs, and for the captions of its servers. */
import { pluralise } from "../../../shared/plural.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import type { Position } from "../fact-names.ts";

const entries = (count: number): string => pluralise(count, "entry", "entries");
/** A client without a list of keys writes each value under that value. */
const pair = (key: string, value: string): string => (key === value ? key : `${key} = ${value}`);
const replicasNamed = (names: readonly string[]): string =>
	names.length > 2 ? pluralise(names.length, "replica") : names.join(" and ");

export const logStrings = {
	title: "Logs",
	description: "The primary adds each write to its log, and the replicas copy it. Each new primary has a later epoch.",
	shard: (name: string) => `Shard ${name}`,
	logOf: (name: string, length: number, acknowledged: number) =>
		`The log of ${name}: ${entries(length)}, ${formatThousands(acknowledged)} acknowledged`,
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
	dropped: (count: number, atUs: number) => `dropped ${entries(count)} at ${formatAccountTime(atUs)}`,
	key: "Each entry shows its epoch.",
	acknowledged: "acknowledged",
	unacknowledged: "not acknowledged",
	conflicting: "conflicting",
	wrote: (key: string, value: string) => `wrote ${pair(key, value)}`,
	read: (key: string, value: string | null) => (value === null ? `found no ${key}` : `read ${pair(key, value)}`),
	failed: (operation: string, key: string) => `failed to ${operation} ${key}`,
	later: (outcome: string) => `then ${outcome}`,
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
	entryNoun: ["log entry", "log entries"],
	lostNoun: ["lost write", "lost writes"],
	lostTitle: "Lost writes",
	legends: { ...entryFates, held: "write in the log", bad: "not on the new primary" },
	laterEpoch: "entry of a new primary",
	/** The last digits tell neighbours apart. */
	number: (index: number) => (index < 1_000 ? String(index) : `’${String(index).slice(-2)}`),
	entry: ({ index, epoch }: Position, state: keyof typeof entryFates) =>
		`entry ${index} of epoch ${epoch}, ${entryFates[state]}`,
	skipped: "…",
	none: "none",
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
