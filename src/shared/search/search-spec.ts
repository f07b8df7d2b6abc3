/** The specification of a search for a failure, and its results. Pure. */
import { commandText, count, type Infer, list, text, timeUs, z } from "../encoding/schema.ts";
import { faultKinds, writtenFault } from "./fault-kinds.ts";

export const searchLimits = { seeds: 1_000_000, faults: 200 } as const;
export const reducedScenarioLinesMax = 500;
export const searchDefaults = { seeds: 200, faultsMax: 100 } as const;

export const searchSpec = z.strictObject({
	/** Empty for the base lab. */
	variant: text(200),
	/** One value for each parameter, as `--set` accepts it. */
	settings: list(z.strictObject({ name: text(200), value: text(100_000) }), 200),
	/** Commands added to the scenario of every run. They are never removed. */
	story: list(commandText, 10_000),
	/** This many entries at the start of `story` are the scenario of a level. The user gave the others. */
	levelCommandCount: count.optional(),
	withoutScenario: z.boolean(),
	untilUs: timeUs.nullable(),
	exploreRaces: z.boolean(),
	firstSeed: z.int().min(0),
	seeds: z.int().min(1).max(searchLimits.seeds),
	/** Check ids and invariant names. Empty: all of both, except those that say nothing about added faults. */
	checks: list(text(200), 1_000),
	/** Empty: the usual kinds that are inside the fault models of the checked invariants. */
	kinds: list(z.enum(faultKinds), faultKinds.length),
	/** Runs each seed once with the scenario alone. A search does so only if `kinds` is empty. */
	withoutAddedFaults: z.boolean().optional(),
	/** Targets such as `server-*` or `role:web`. Empty: all nodes except clients. */
	nodes: list(text(1_000), 1_024),
	/** For each run. */
	faultsMax: z.int().min(1).max(searchLimits.faults),
	/** Null: an eighth of the run. */
	faultDurationUsMax: timeUs.nullable(),
	/** Targets whose links and messages no fault hits, and which are in no group of a partition. */
	spared: list(text(1_000), 1_024).optional(),
	/** The time by which all faults have ended. Default: two thirds of the run. */
	faultsUntilUs: timeUs.optional(),
	/** Whether some seeds get further runs with aimed restarts. Default: true. */
	aimedRestarts: z.boolean().optional(),
	/**
	 * Makes the search a test (`test-spec.ts`), which ends at the first seed that does not finish within this many events
	 * per run.
	 */
	testEventsMax: z.int().min(1).optional(),
});
export type SearchSpec = Infer<typeof searchSpec>;

export const isTest = (spec: SearchSpec): boolean => spec.testEventsMax !== undefined;

export const searchSpecDefault: SearchSpec = {
	variant: "",
	settings: [],
	story: [],
	withoutScenario: false,
	untilUs: null,
	exploreRaces: false,
	firstSeed: 1,
	checks: [],
	kinds: [],
	nodes: [],
	faultDurationUsMax: null,
	...searchDefaults,
};

const checkIds = list(text(200), 10_000);
const reasons = list(text(100_000), 10_000);
const faultCounts = list(z.strictObject({ kind: z.enum(faultKinds), count }), faultKinds.length);

/** The outcome of one seed, which may take several runs. */
export const seedResult = z.discriminatedUnion("status", [
	z.strictObject({
		status: z.literal("finished"),
		runs: count,
		faults: faultCounts,
		undecidedRuns: count,
		/** The checks that none of the seed's runs decided. */
		undecided: checkIds,
		/** In a test: why checks were not decided in the first run that has such checks. */
		undecidedReasons: reasons.optional(),
		failure: z.strictObject({ check: text(200), faults: list(writtenFault, searchLimits.faults) }).nullable(),
	}),
	/** `error` is a bug in Quorate. `faults`: in a test, those of the run that had too many events. */
	z.strictObject({
		status: z.enum(["overLimit", "error"]),
		reason: z.string(),
		faults: list(writtenFault, searchLimits.faults).optional(),
		/** In a test: the event limit that the run exceeded. */
		eventsMax: count.optional(),
		/** With `eventsMax`: what filled that run, such as `2,400 “gossip” messages`. */
		sources: reasons.optional(),
	}),
]);
export type SeedResult = Infer<typeof seedResult>;

export const hasFailure = (result: SeedResult): boolean => result.status === "finished" && result.failure !== null;

/** A search skips a seed that does not finish, whereas a test has failed by then. */
export const endsSearch = (spec: SearchSpec, result: SeedResult): boolean =>
	hasFailure(result) || (isTest(spec) && result.status !== "finished");

/** Counts the seeds up to the first failure, and neither the run without faults nor those of the shrinker. */
const searchTried = z.strictObject({
	seeds: count,
	runs: count,
	faults: faultCounts,
	/** Runs in which no check failed and at least one was not decided. */
	undecidedRuns: count,
	/** The checks that no run decided. */
	neverDecided: checkIds,
	/** In a test: the first seed with `undecidedReasons`. */
	firstUndecided: z.strictObject({ seed: count, reasons }).optional(),
	/** Seeds that were given up at a limit. */
	overLimit: count,
	/** Seeds that hit a bug in Quorate. */
	errors: count,
	/** The first seed that went over a limit or hit a bug, with the reason; otherwise empty. */
	firstProblem: text(100_000),
	/** In a test: why its last seed did not finish, and the event limit if that was the cause. */
	unfinished: z
		.strictObject({ reason: text(100_000), eventsMax: count.nullable(), sources: reasons.optional() })
		.optional(),
	/** In a test that ended at the event limit: the faults of that run as scenario lines. They are not shrunk. */
	overLimitCommands: list(commandText, searchLimits.faults).optional(),
});
export type SearchTried = Infer<typeof searchTried>;

/** A fault that happened before a failure. */
const causeFault = z.strictObject({
	/** As in a scenario. */
	line: commandText,
	/** `scenario` includes the commands of `SearchSpec.story`. */
	origin: z.enum(["added", "scenario"]),
	/** The scenario's lines that end it. */
	repairs: list(text(100_000), 10_000),
	/** Those of `line` and `repairs` that come from the user's commands. Unset if none does. */
	userLines: list(commandText, 10_001).optional(),
	/** Set if another command of the reported run ends it sooner than `line` and `repairs` say. */
	interruption: z.strictObject({ atUs: timeUs, by: z.enum(["partition", "repair"]) }).optional(),
	/** The check's interval begins at an event of this fault, as in `after restart server`. */
	startsCheck: z.boolean(),
	/** Null, except in saved results of 0.3.0. */
	failsWithoutSeed: count.nullable(),
});
export type CauseFault = Infer<typeof causeFault>;

const failureCause = z.strictObject({
	/** In order of time. They repeat the failure without the scenario's other faults. */
	faults: list(causeFault, 100_000),
	/** Set if the failure was not shrunk to the end. `faults` are then the added ones before it, needed or not. */
	isUntested: z.literal(true).optional(),
	/** Null, except in saved results of 0.3.0. */
	unaffectedSeed: count.nullable(),
	/** Hidden faults stay in every run, and are never listed. */
	hasHiddenFault: z.boolean(),
	/** Only in marking, which saves no such result: the reported run keeps scenario faults that are not in `faults`. */
	hasNeedlessFaults: z.literal(true).optional(),
});

export const searchFailure = z.strictObject({
	seed: count,
	/** The id of the failed check, or the name of an invariant. */
	check: text(200),
	/** True if the lab has no check for this invariant, so that a run needs it as an added check. */
	isAddedInvariant: z.boolean(),
	/** The sentence of the check. */
	shows: text(100_000),
	expression: text(100_000),
	observed: text(100_000),
	/** Only in a test: `observed` as its report words it, if that differs. */
	reason: text(100_000).optional(),
	/** What happened, as a clause: "12 pings failed". Absent in results that earlier releases saved. */
	happened: text(100_000).optional(),
	/** The first event of the evidence, if it says more than `observed`. */
	evidence: text(100_000).optional(),
	/** The time of the first evidence, or else the end of the run. */
	atUs: timeUs,
	eventIndex: count.nullable(),
	/** The added faults of the run, as scenario lines. Empty if the check fails without an added fault. */
	commands: list(commandText, searchLimits.faults),
	/**
	 * Set if the reported run has these lines in place of the scenario and the user's commands: only the faults that the
	 * failure needs.
	 */
	reducedScenario: list(commandText, reducedScenarioLinesMax).optional(),
	/** Set if the run also has commands that the user gave, whether the failure needs them or not. */
	hasUserCommands: z.boolean().optional(),
	/** The number of faults before shrinking. */
	drawnFaults: count,
	cause: failureCause,
	/** The kinds among the needed faults under which the service does not promise this invariant. */
	outsideModel: list(z.enum(faultKinds), faultKinds.length),
	/** Added faults fail a check that is not an invariant, so that nothing promises it under them. */
	hasNoModel: z.boolean().optional(),
	/** In the test of a design: a sentence for each fault, and what they show about the design, which may be empty. */
	design: z.strictObject({ faults: reasons, diagnosis: text(100_000) }).optional(),
	digest: text(200),
});
export type SearchFailure = Infer<typeof searchFailure>;

const designSummary = z.strictObject({
	cost: count,
	budget: count,
	/** For each fault of the task, the number of places in which it is tried. */
	runsByFault: list(count, 100),
	randomRuns: count,
});
export type DesignSummary = Infer<typeof designSummary>;

export const searchResult = z.strictObject({
	/** `partFailed`: a seed of this part fails, and the merge will shrink the lowest of all parts. */
	status: z.enum(["found", "notFound", "partFailed", "cancelled"]),
	/** Set if the status is `found`. */
	failure: searchFailure.nullable(),
	/** The checks that were watched. */
	checks: checkIds,
	/** Invariants that the lab does not check and that are violated without any added fault. They were left out. */
	alreadyViolated: checkIds,
	/** Checks that were tested only without added faults: they describe a part of the scenario, or tolerate no fault. */
	withoutFaultsOnly: checkIds.optional(),
	/** Nodes that no other can replace. Their faults counted only for invariants and program errors. */
	soleNodes: list(text(200), 1_024).optional(),
	kinds: list(z.enum(faultKinds), faultKinds.length),
	nodes: list(text(200), 1_024),
	tried: searchTried,
	/** Set for the test of a design. */
	design: designSummary.optional(),
	/** In a test: the sentences of `tried.neverDecided`. */
	neverDecidedRules: list(text(100_000), 10_000).optional(),
});
export type SearchResult = Infer<typeof searchResult>;

/** While shrinking, `done` is the number of faults removed so far, out of `total`. */
export const searchProgress = z.strictObject({
	phase: z.enum(["searching", "shrinking", "explaining"]),
	done: count,
	total: count,
	/** Set after the phase `searching`. */
	found: searchFailure.pick({ seed: true, check: true, shows: true }).optional(),
});
export type SearchProgress = Infer<typeof searchProgress>;
