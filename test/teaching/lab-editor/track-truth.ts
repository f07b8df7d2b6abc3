/**
 * Compares the time track with a run. The run's faults are read from its events alone, so this shares no rule with the
 * track's dry run.
 */

import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { candidateCommands } from "../../../src/lab-editor/scenario/dry-run.ts";
import { readScenario } from "../../../src/lab-editor/scenario/scenario.ts";
import { buildTrack, type Track, type TrackRow } from "../../../src/lab-editor/scenario/track.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Command } from "../../../src/shared/command/command.ts";
import { kindId } from "../../../src/shared/events/event-record.ts";
import { type EventKind, eventSchema } from "../../../src/shared/events/event-schema.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import { EventList, type ListedEvent } from "../../support/kernel/event-list.ts";
import { catalogue, outlineOf } from "./editing.ts";

/** A property of a node, a link direction or the network, such as `web-1 speed`, and its faulty value. */
type Fact = readonly [key: string, value: string];

export const trackOf = (text: string, variant = ""): Track =>
	buildTrack(readScenario(outlineOf(text), catalogue, variant));

/** The commands and faults of a run. */
export function controlEvents(plan: Plan, seed: number): readonly ListedEvent[] {
	const kinds = (Object.keys(eventSchema) as EventKind[]).filter((kind) => eventSchema[kind].class === "control");
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
	const list = new EventList(plan);
	kernel.log.observe({ kindIds: new Set(kinds.map(kindId)), onEvent: (words, start) => list.onEvent(words, start) });
	kernel.advance({ untilUs: plan.untilUs });
	kernel.close();
	return list.events.filter(({ atUs }) => atUs < plan.untilUs);
}

function directionKeys(plan: Plan, link: number, direction: unknown): readonly string[] {
	const { a, b } = plan.links[link] as Plan["links"][number];
	const { vertexNames } = planIndexOf(plan);
	const [forward, backward] = [`${vertexNames[a]}>${vertexNames[b]}`, `${vertexNames[b]}>${vertexNames[a]}`];
	return direction === "both" ? [forward, backward] : [direction === "forward" ? forward : backward];
}

const groupsText = (groups: readonly (readonly number[])[], plan: Plan): string =>
	groups.map((group) => group.map((node) => plan.nodes[node]?.name).join()).join("|");

/** The faults in force, by key. A healthy property has no entry. */
class RunState {
	readonly faults = new Map<string, string>();
	/** Nodes that a service has stopped, which no scenario can foresee. */
	readonly stoppedByService = new Set<string>();
	readonly #plan: Plan;

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	apply({ kind, node, fields, body }: ListedEvent): void {
		const link = this.#plan.links.findIndex(({ name }) => name === fields.link);
		const directions = link < 0 ? [] : directionKeys(this.#plan, link, fields.direction);
		const change = body as { readonly property: string; readonly value: number; readonly restored?: true };
		if (kind === "nodeCrashed" && fields.reason !== "command") this.stoppedByService.add(node);
		if (kind === "nodeCrashed") this.#set(`${node} status`, "down");
		if (kind === "nodePaused") this.#set(`${node} status`, "paused");
		if (kind === "nodeRestarting" || kind === "nodeResumed") this.#set(`${node} status`, null);
		if (kind === "nodeSlowed") this.#set(`${node} speed`, fields.factorMilli, 1_000);
		if (kind === "diskSlowed") this.#set(`${node} disk speed`, fields.factor, 1);
		if (kind === "diskFilled" || kind === "diskFreed") this.#set(`${node} disk`, kind === "diskFilled" ? "full" : null);
		if (kind === "errorRateChanged") this.#set(`${node} errors`, fields.errorPpm, 0);
		if (kind === "clockDriftChanged") this.#set(`${node} drift`, fields.driftPpm, this.#labDriftPpm(node));
		if (kind === "networkPartitioned") this.#set("partition", groupsText(body as number[][], this.#plan));
		if (kind === "partitionHealed" || kind === "networkHealed") this.#set("partition", null);
		if (kind === "networkHealed") for (const key of this.faults.keys()) if (key.includes(">")) this.#set(key, null);
		for (const direction of directions) {
			if (kind === "linkChanged") this.#set(`${direction} ${change.property}`, change.restored ? null : change.value);
			else this.#set(`${direction} state`, kind === "linkHealed" ? null : kind);
		}
	}

	#labDriftPpm(name: string): number {
		const clock = this.#plan.nodes.find((node) => node.name === name)?.clock;
		return clock?.kind === "linear" ? clock.driftPpm : 0;
	}

	#set(key: string, value: unknown, healthy: unknown = null): void {
		if (value === healthy) this.faults.delete(key);
		else this.faults.set(key, String(value));
	}
}

/** The faults in force in a run, at each time at which they change. Restarts and steps of clocks count as changes. */
export function faultHistory(plan: Plan, seed: number): readonly string[] {
	const state = new RunState(plan);
	const history: string[] = [];
	let before = "";
	for (const [atUs, events] of Map.groupBy(controlEvents(plan, seed), (event) => event.atUs)) {
		for (const event of events) state.apply(event);
		const momentary = events.filter(({ kind }) => ["nodeCrashed", "nodeRestarting", "clockStepped"].includes(kind));
		const faults = [...state.faults].sort().join("; ");
		if (faults !== before) history.push(`${atUs}: ${faults}`);
		history.push(...momentary.map(({ kind, node }) => `${atUs}: ${kind} ${node}`));
		before = faults;
	}
	return history;
}

/** What a bar of this command says about the run. */
function claimsOf(command: Command, plan: Plan): readonly Fact[] {
	const onNodes = (property: string, value: unknown): readonly Fact[] =>
		"nodes" in command ? command.nodes.map((node) => [`${plan.nodes[node]?.name} ${property}`, String(value)]) : [];
	const onLink = (property: string, value: unknown): readonly Fact[] =>
		"link" in command
			? directionKeys(plan, command.link, command.direction).map((key) => [`${key} ${property}`, String(value)])
			: [];
	switch (command.kind) {
		case "crash":
			return onNodes("status", "down");
		case "pause":
			return onNodes("status", "paused");
		case "slow":
			return onNodes("speed", command.factorMilli);
		case "slowDisk":
			return onNodes("disk speed", command.factor);
		case "fillDisk":
			return onNodes("disk", "full");
		case "failRequests":
			return onNodes("errors", command.errorPpm);
		case "clockDrift":
			return onNodes("drift", command.driftPpm);
		case "cut":
			return onLink("state", "linkCut");
		case "hold":
			return onLink("state", "linkClogged");
		case "setLink":
			return onLink(command.property, command.value);
		case "partition":
			return [["partition", groupsText(command.groups, plan)]];
		default:
			return [];
	}
}

function compareAt(
	atUs: number,
	track: Track,
	state: RunState,
	claims: ReadonlyMap<TrackRow, readonly Fact[]>,
): string[] {
	const isForeseeable = ([key]: Fact): boolean => !state.stoppedByService.has(key.replace(/ status$/, ""));
	// A bar for a group does not speak for a spare, which may have been off.
	const isOfSpare = ([key]: Fact): boolean =>
		track.scenario.plan.nodes.some(({ name, startsOff }) => startsOff && key.startsWith(`${name} `));
	const isTrue = (fact: Fact): boolean =>
		!isForeseeable(fact) || isOfSpare(fact) || state.faults.get(fact[0]) === fact[1];
	const mismatches: string[] = [];
	const shown = new Set<string>();
	for (const row of track.rows) {
		const facts = claims.get(row) ?? [];
		const extents = row.spans.flatMap(({ fromUs, toUs, extent }) => (fromUs <= atUs && atUs < toUs ? [extent] : []));
		const isOpen = ["trigger", "hidden"].includes(row.line.meaning?.timing.kind ?? "") && (row.startUs ?? 0) <= atUs;
		const isUncertain = isOpen || extents.includes("maybe");
		if (isOpen || extents.length > 0) for (const fact of facts) shown.add(fact.join(" is "));
		// The groups of a partition can depend on the leader.
		if (isUncertain && facts[0]?.[0] === "partition") shown.add(`partition is ${state.faults.get("partition")}`);
		const isWrong =
			(extents.includes("all") && !facts.every(isTrue)) ||
			(extents.includes("some") && facts.length > 0 && !facts.some(isTrue));
		if (isWrong) mismatches.push(`at ${atUs} us the run contradicts the bar of "${row.line.written}"`);
	}
	for (const fact of [...state.faults].filter(isForeseeable))
		if (!shown.has(fact.join(" is "))) mismatches.push(`at ${atUs} us ${fact.join(" is ")}, but no bar shows it`);
	return mismatches;
}

function compareFirings({ rows }: Track, events: readonly ListedEvent[], state: RunState): readonly string[] {
	const has = (kind: EventKind, atUs: number): boolean =>
		events.some((event) => event.kind === kind && event.atUs === atUs);
	return rows.flatMap(({ line, firings, spans }) => {
		const wrongMarks = firings.filter(({ atUs, acceptance }) => {
			if (acceptance === "maybe" || state.stoppedByService.size > 0) return false;
			return !has(acceptance === "yes" ? "commandApplied" : "commandRefused", atUs);
		});
		// A clock has no faulty state, so the ends of its bar are compared with its steps.
		const { template, durationUs } = line.meaning ?? {};
		const steps = template?.kind === "clockStep" ? spans.filter(({ extent }) => extent === "all") : [];
		const wrongSteps = steps.filter(
			({ fromUs, toUs }) =>
				!has("clockStepped", fromUs) ||
				(toUs === fromUs + (durationUs ?? 0) && !has("clockStepped", toUs) && toUs < (events.at(-1)?.atUs ?? 0)),
		);
		return [...wrongMarks, ...wrongSteps].map((wrong) => `"${line.written}" has no event for ${JSON.stringify(wrong)}`);
	});
}

/** Every way in which the track misleads: a bar without its fault, a fault without a bar, a mark without its command. */
export function findMismatches(track: Track, plan: Plan, seed: number): readonly string[] {
	const events = controlEvents(plan, seed);
	const drawnPlan = track.scenario.plan;
	const claims = new Map(
		track.rows.map((row) => {
			const commands = row.line.meaning === null ? [] : candidateCommands(row.line.meaning.template, drawnPlan);
			return [row, commands.flatMap((command) => claimsOf(command, drawnPlan))];
		}),
	);
	const eventsByTime = Map.groupBy(events, ({ atUs }) => atUs);
	const edges = track.rows.flatMap(({ spans }) => spans.flatMap(({ fromUs, toUs }) => [fromUs, toUs]));
	const times = [...new Set([...eventsByTime.keys(), ...edges])].filter((atUs) => atUs < plan.untilUs);
	const state = new RunState(plan);
	const mismatches = times
		.sort((a, b) => a - b)
		.flatMap((atUs) => {
			for (const event of eventsByTime.get(atUs) ?? []) state.apply(event);
			return compareAt(atUs, track, state, claims);
		});
	const unread = track.rows.flatMap(({ line }) =>
		line.meaning === null ? [`${line.written}: ${line.complaint}`] : [],
	);
	return [...unread, ...mismatches, ...compareFirings(track, events, state)];
}
