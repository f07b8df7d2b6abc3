/** Finds the faults that stop the arrows of a story. Pure. */

import { parseLoggedRule } from "../../shared/command/logged-command.ts";
import type { DecodedEvent } from "../../shared/events/event-record.ts";
import type { FaultPeriod } from "../../shared/health/health.ts";
import { Reachability } from "../../shared/narration/reachability.ts";
import type { ScheduledCommand } from "../../shared/plan/plan.ts";
import { type Story, type StoryArrow, storyLimits } from "../../shared/story/story.ts";
import type { Wait } from "../../shared/story/storyteller.ts";
import { findFaultRequest } from "../faults/scenario-faults.ts";
import type { RunContext } from "./request-choice.ts";
import type { RunReading } from "./run-reading.ts";

function isStopped(arrow: StoryArrow, events: readonly DecodedEvent[], { plan }: RunReading): boolean {
	const reachability = new Reachability(plan);
	for (const event of events) reachability.apply(event);
	const { from, to, fate, kind, loss } = arrow;
	if (kind === "wait") return reachability.silencing(to, { observer: from }) !== null;
	if (fate === "delivered") return reachability.on(to, "paused") !== null;
	// The message never came as far as its receiver, whose state the drawing therefore does not show.
	if (loss === "partition" || loss === "cut" || loss === "noRoute") return reachability.blocking({ from, to }) !== null;
	return reachability.on(to, "down", "paused") !== null || reachability.blocking({ from, to }) !== null;
}

/** A fault stops an arrow if it does so alone, or if the other faults do not without it. */
function obstaclesOf(arrow: StoryArrow, storyUs: number, reading: RunReading): readonly FaultPeriod[] {
	const atUs = arrow.kind === "wait" ? storyUs : (arrow.endUs ?? storyUs);
	const events = reading.faultEvents.filter((event) => event.atUs <= atUs);
	if (!isStopped(arrow, events, reading)) return [];
	// A spare machine is down without any fault.
	const isStoppedAnyway = isStopped(arrow, [], reading);
	const { items } = reading.health.faults;
	const active = items.filter(
		(fault) => fault.line !== "" && fault.atUs <= atUs && (fault.endUs === null || fault.endUs >= atUs),
	);
	return active.slice(-storyLimits.obstacles).filter((fault) => {
		const endIndex = items.find(({ index }) => index > fault.index)?.index ?? Number.POSITIVE_INFINITY;
		const own = events.filter(({ index, kind }) => index >= fault.index && index < endIndex && kind === fault.kind);
		const others = events.filter((event) => !own.includes(event));
		return (!isStoppedAnyway && isStopped(arrow, own, reading)) || !isStopped(arrow, others, reading);
	});
}

/**
 * The command that destroyed what a wait is for, although its fault may be over. A request such as `rot` does its damage
 * over some time.
 */
function destroyerOf({ to, destroyedBy: event }: Wait, { reading, log }: RunContext): ScheduledCommand | undefined {
	if (event === undefined) return undefined;
	const { plan, services, health } = reading;
	const period = health.faults.items.findLast(({ atUs, index }) => atUs === event.atUs && index <= event.index);
	if (period !== undefined && period.line !== "") return period;
	const harmsNode = ({ line }: ScheduledCommand): boolean => {
		const template = parseLoggedRule(line, plan)?.template;
		if (template?.kind !== "ask" || !template.node.vertices.includes(log.nodeOf(to))) return false;
		return findFaultRequest(template, plan, services.registry) !== undefined;
	};
	return log
		.events({ fromUs: 0, toUs: event.atUs }, "commandApplied")
		.map(({ atUs, body }) => ({ atUs, line: String(body()) }))
		.findLast(harmsNode);
}

/** @param waits also those that are not drawn */
export function findObstacles(
	{ arrows, atUs }: Pick<Story, "arrows" | "atUs">,
	waits: readonly Wait[],
	context: RunContext,
): Story["obstacles"] {
	const isDrawn = (wait: Wait): boolean =>
		arrows.some(({ kind, to }) => kind === "wait" && to === context.log.nodeOf(wait.to));
	const faults = [
		...arrows.flatMap((arrow) => obstaclesOf(arrow, atUs, context.reading)),
		...waits.filter(isDrawn).flatMap((wait) => destroyerOf(wait, context) ?? []),
	];
	const distinct = new Map(faults.map(({ atUs, line }) => [`${atUs} ${line}`, { atUs, line }]));
	return [...distinct.values()].slice(0, storyLimits.obstacles);
}
