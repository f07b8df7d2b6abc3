/**
 * The services and invariants that were corrected after release 0.6.0, and the labs that they affect. They keep the
 * versions that identify batches, so the results of all other labs stay valid. Pure.
 */
import { collectInvariants } from "../../core/invariants.ts";
import type { Invariant, ServiceRegistry } from "../../core/node-api.ts";
import { parseValueExpression } from "../../shared/check/value-expression.ts";
import type { CommandKind } from "../../shared/command/command.ts";
import { parseLoggedRule } from "../../shared/command/logged-command.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { nullOnError } from "../../shared/errors.ts";
import { listInstances, type Plan } from "../../shared/plan/plan.ts";

export interface Correction {
	/** A service can give other events. An invariant can give the same events another result. */
	readonly kind: "service" | "invariant";
	readonly name: string;
	/** The corrected version. */
	readonly version: number;
}

/** The highest result of `versionIn` in 0.6.0. Every other service had its `version` in all labs. */
const releasedVersions: ReadonlyMap<string, number> = new Map([["balancer", 3]]);

/** @param release such as `0.6.0` */
const isBefore = (release: string, minor: number): boolean => Number(/^0\.(\d+)\./.exec(release)?.[1]) < minor;

interface LaterCorrection {
	/** The minor version of the first release with it: 8 for 0.8.0. */
	readonly sinceMinor: number;
	readonly reason: string;
	/** Its earlier results were not wrong. */
	readonly isExtension?: true;
}

const seesCompactions = { sinceMinor: 9, reason: "it now sees when a compaction has restored a wiped server's disk" };
const readsJournal = { sinceMinor: 9, reason: "it now counts what a node saved just before a crash" };
const excusesLateFaults = { sinceMinor: 9, reason: "it no longer blames the program for a fault after settled" };

/** The corrections that came after 0.7.0, by name and version. */
const laterCorrections: ReadonlyMap<string, LaterCorrection> = new Map<string, LaterCorrection>([
	[
		"shell 5",
		{
			sinceMinor: 8,
			reason: 'ls with an option, a path or a wildcard no longer answers "no files" when there are some',
		},
	],
	["shell 6", { sinceMinor: 9, reason: "it now takes your own files, scripts and Python programs", isExtension: true }],
	["jobs 4", { sinceMinor: 9, reason: "it now also runs Python programs", isExtension: true }],
	["store 5", { sinceMinor: 9, reason: "a name server with a wiped disk now gets its vote back" }],
	["files-steward 6", { sinceMinor: 9, reason: "it now reports the exact free space of a nearly full disk" }],
	["db.noLostWrite 3", seesCompactions],
	["queue.noLostMessage 3", seesCompactions],
	["queue.noDuplicate 3", seesCompactions],
	["cache.boundedStaleness 3", seesCompactions],
	["pair.noLostOrder 3", readsJournal],
	["commit.atomic 2", readsJournal],
	["drives.noDataLost 3", { sinceMinor: 9, reason: "it no longer takes a partition or a pause for a loss" }],
	["payments.answered 2", excusesLateFaults],
	["lamport.answered 2", excusesLateFaults],
	["balancing.shared 2", excusesLateFaults],
]);
const laterCorrectionOf = ({ name, version }: Correction): LaterCorrection | undefined =>
	laterCorrections.get(`${name} ${version}`);

export const lacksCorrection = (release: string, correction: Correction): boolean =>
	isBefore(release, laterCorrectionOf(correction)?.sinceMinor ?? 7);

export const predatesCorrections = (release: string): boolean =>
	[...laterCorrections.values()].some(({ sinceMinor }) => isBefore(release, sinceMinor));

const remembersFailures = "it now remembers which servers of its store have failed";
const seesFailedDrives = "it no longer counts the copies on a failed drive";
const countsSavedSteps = "it now counts the posts and deliveries that a member saved just before a crash";
const separatesSnapshots = "it now tells apart the snapshots to which a restarted branch gave the same number";
const datesUnansweredWrites = "it now also dates a write whose client got no answer";
const keepsCallIds = "a call now keeps one id on its whole way";

const reasons: ReadonlyMap<string, string> = new Map([
	["db.noLostWrite", "it now judges what the servers still hold"],
	["db.readOwnWrites", datesUnansweredWrites],
	["db.monotonicReads", datesUnansweredWrites],
	["queue.noLostMessage", "it now counts the effects that the database has committed"],
	["queue.noDuplicate", "it now counts the effects that the database has committed"],
	["cache.boundedStaleness", "it now counts from the database's commit, even if the writer got no answer"],
	["store.linearizable", "it now fails if every server of the store has lost its log"],
	[
		"files.noneLost",
		"it now fails if every server of the store has lost the names of the files, and if a crash has lost a file that was replaced later",
	],
	["pair.noLostOrder", seesFailedDrives],
	["quorum.nothingLost", seesFailedDrives],
	["quorum.converges", seesFailedDrives],
	["carts.nothingLost", "it now remembers the items that were confirmed before the shoppers' node crashed"],
	["broadcast.everyoneIsTold", countsSavedSteps],
	["broadcast.causalOrder", countsSavedSteps],
	["drives.noDataLost", "it no longer passes while the coordinator may not know of a wipe"],
	["snapshot.totalConstant", separatesSnapshots],
	["snapshot.allFinish", separatesSnapshots],
	["web-server", `${remembersFailures}, and ${keepsCallIds}`],
	["queue", remembersFailures],
	["queue-worker", remembersFailures],
	["crowd", keepsCallIds],
	["cart-server", remembersFailures],
	["shell", remembersFailures],
	["store-load", remembersFailures],
	["files-user", remembersFailures],
	["files-steward", remembersFailures],
	["db-server", "a replaced primary with an old shard map now sends its clients on"],
]);

interface Trigger {
	readonly kinds: readonly CommandKind[];
	/** Default: the command can act on any node. */
	readonly atService?: string;
}

const erasure: Trigger = { kinds: ["wipe", "failDrive"] };
const driveFailure: Trigger = { kinds: ["failDrive"] };
const crashOf = (atService: string): Trigger => ({ kinds: ["crash", "restart"], atService });
const databaseWipe: Trigger = { kinds: ["wipe"], atService: "db-server" };

/** By name and version: the corrections of invariants that matter only after certain commands. */
const triggers: ReadonlyMap<string, readonly Trigger[]> = new Map([
	["db.noLostWrite 2", [erasure]],
	["store.linearizable 2", [erasure]],
	["files.noneLost 2", [erasure, crashOf("files-blocks")]],
	["pair.noLostOrder 2", [driveFailure]],
	["quorum.nothingLost 2", [driveFailure]],
	["quorum.converges 2", [driveFailure]],
	["carts.nothingLost 2", [crashOf("shoppers")]],
	["broadcast.everyoneIsTold 2", [crashOf("broadcast")]],
	["broadcast.causalOrder 2", [crashOf("broadcast")]],
	["drives.noDataLost 2", [{ kinds: ["wipe"], atService: "drives" }]],
	["snapshot.totalConstant 2", [crashOf("snapshot")]],
	["snapshot.allFinish 2", [crashOf("snapshot")]],
	["pair.noLostOrder 3", [crashOf("pair-database")]],
	["commit.atomic 2", [crashOf("commit")]],
	["drives.noDataLost 3", [{ kinds: ["partition", "pause"] }]],
	["db.noLostWrite 3", [databaseWipe]],
	["queue.noLostMessage 3", [databaseWipe]],
	["queue.noDuplicate 3", [databaseWipe]],
	["cache.boundedStaleness 3", [databaseWipe]],
]);

/** By name and version: the corrections of invariants that matter only if this judge has the basic rules. */
const basicJudges: ReadonlyMap<string, string> = new Map([
	["payments.answered 2", "exercise-customer"],
	["lamport.answered 2", "exercise-lamport-judge"],
	["balancing.shared 2", "exercise-visitor"],
]);

/** What the runs of a plan have besides the plan's own checks and scenario. */
export interface RunAdditions {
	readonly expressions?: readonly string[];
	/** `any` if the commands are not known beforehand. */
	readonly lines?: readonly string[] | "any";
}

function mayBeTriggered({ name, version }: Correction, plan: Plan, added: NonNullable<RunAdditions["lines"]>): boolean {
	const judge = basicJudges.get(`${name} ${version}`);
	if (judge !== undefined)
		return listInstances(plan.nodes, judge).some(({ config }) => asMap(config).rules !== "strict");
	const own = triggers.get(`${name} ${version}`);
	return own === undefined || added === "any" || own.some((trigger) => hasTrigger(trigger, plan, added));
}

function hasTrigger({ kinds, atService }: Trigger, plan: Plan, added: readonly string[]): boolean {
	const isAffected = (node: number): boolean =>
		plan.nodes[node]?.services.some(({ service }) => atService === undefined || service === atService) === true;
	const planned = [...plan.story, ...(plan.hiddenFaults ?? [])].map(({ line }) => line);
	return [...new Set([...planned, ...added])].some((line) => {
		const command = parseLoggedRule(line, plan)?.template;
		if (command === undefined || !kinds.includes(command.kind)) return false;
		if (command.kind === "partition") return true;
		const targets = "nodes" in command ? command.nodes : [];
		return targets.some(({ standing, vertices }) => standing !== null || vertices.some(isAffected));
	});
}

/** One sentence for users. */
export function describeCorrection(correction: Correction): string {
	const { kind, name } = correction;
	const subject = kind === "service" ? `The service ${name}` : `The rule of the check ${name}`;
	const reason = laterCorrectionOf(correction)?.reason ?? reasons.get(name);
	const verb = laterCorrectionOf(correction)?.isExtension ? "has changed" : "was corrected";
	return reason === undefined ? `${subject} ${verb}.` : `${subject} ${verb}: ${reason}.`;
}

export const invariantVersion = ({ version = 1 }: Invariant): number => version;

/** The invariants that these checks or value expressions evaluate. Ignores those that are invalid in this lab. */
export function invariantsIn(
	expressions: readonly string[],
	plan: Plan,
	registry: ServiceRegistry,
): readonly Invariant[] {
	const names = expressions.flatMap((expression) => {
		const subject = nullOnError(() => parseValueExpression(expression, plan))?.subject;
		return subject?.kind === "invariant" ? [plan.names[subject.name]] : [];
	});
	return collectInvariants(plan, registry).filter(({ name }) => names.includes(name));
}

/** Oldest first. */
export const correctionsOf = (invariant: Invariant): readonly Correction[] =>
	Array.from({ length: invariantVersion(invariant) - 1 }, (_, index) => ({
		kind: "invariant",
		name: invariant.name,
		version: index + 2,
	}));

/** @param lines the commands besides the plan's scenario */
export function correctedServices(
	plan: Plan,
	registry: ServiceRegistry,
	lines: readonly string[],
): readonly Correction[] {
	const { nodes, story } = plan;
	const requests = [...new Set([...story.map(({ line }) => line), ...lines])].flatMap((line) => {
		const command = parseLoggedRule(line, plan)?.template;
		return command?.kind === "ask" ? [command.line] : [];
	});
	const names = new Set(nodes.flatMap((node) => node.services.map(({ service }) => service)));
	return [...names].sort().flatMap((name): readonly Correction[] => {
		const service = registry.get(name);
		if (service?.versionIn === undefined) return [];
		const version = service.versionIn(nodes, requests);
		return version > (releasedVersions.get(name) ?? service.version) ? [{ kind: "service", name, version }] : [];
	});
}

/** The corrections that can change a result of this plan. */
export function correctionsIn(
	plan: Plan,
	registry: ServiceRegistry,
	{ expressions = [], lines = [] }: RunAdditions = {},
): readonly Correction[] {
	const evaluated = [...plan.checks.map(({ expression }) => expression), ...expressions];
	const invariants = invariantsIn(evaluated, plan, registry).flatMap(correctionsOf);
	return [
		// Commands that are not known beforehand are faults, and no requests.
		...correctedServices(plan, registry, lines === "any" ? [] : lines),
		...invariants.filter((correction) => mayBeTriggered(correction, plan, lines)),
	];
}

/** False if no plan that is compiled from this text can have a correction. Far cheaper than compiling one. */
export function mayHaveCorrections(text: string, registry: ServiceRegistry): boolean {
	return [...registry.values()].some(
		({ name, versionIn, invariants = [] }) =>
			(versionIn !== undefined && text.includes(name)) ||
			invariants.some((invariant) => invariantVersion(invariant) > 1 && text.includes(invariant.name)),
	);
}
