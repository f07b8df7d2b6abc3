/** Tells the faults and repairs of a run in the words of their descriptors. Pure. */

import type { CommandOwner } from "../command/command-owners.ts";
import { controlMarkOf } from "../command/control-marks.ts";
import type { RecountedEvent } from "../command/descriptor.ts";
import { faultEvents, isInjected } from "../command/fault-events.ts";
import { FaultSettings } from "../command/fault-settings.ts";
import { ClockSteps } from "../events/clock-steps.ts";
import type { DecodedEvent } from "../events/event-record.ts";
import type { EventKind } from "../events/event-schema.ts";
import { PartitionChanges } from "../events/partition-changes.ts";
import { decodeOrNull } from "../events/preview.ts";
import type { FaultPeriods, FaultTelling } from "../health/fault-periods.ts";
import type { Narration, Source } from "../narration/narration.ts";
import { who } from "../narration/turning-point.ts";
import { listText } from "../narration/turning-point-text.ts";
import { nodeNounOf } from "../plan/node-noun.ts";
import { planIndexOf } from "../plan/plan-index.ts";
import { formatAccountDuration } from "../time-text.ts";
import type { CommandNarration } from "./command-narration.ts";

function subjectOf(
	run: Narration,
	{ fields }: DecodedEvent,
	source: Source,
): Partial<FaultTelling> & { subject: string } {
	if (fields.link === undefined) return { subject: source.name };
	const link = run.plan.links[Number(fields.link)];
	if (link === undefined) return { subject: "a link" };
	const ends = fields.direction === "backward" ? [link.b, link.a] : [link.a, link.b];
	const [from, to] = ends.map((vertex) => planIndexOf(run.plan).vertexNames[vertex]);
	return {
		subject: fields.direction === "both" ? `the link between ${from} and ${to}` : `the link from ${from} to ${to}`,
		subjectNoun: "links",
		linkName: `${from} ${fields.direction === "both" ? "–" : "to"} ${to}`,
		nodes: ends.filter((vertex) => vertex < run.plan.nodes.length),
	};
}

function recountedEvent(
	run: Narration,
	event: DecodedEvent,
	{ isPlural, isUndoing }: { readonly isPlural: boolean; readonly isUndoing: boolean },
): RecountedEvent {
	return {
		subject: who,
		atUs: event.atUs,
		body: decodeOrNull(event.body),
		isUndoing,
		nodeCount: run.plan.nodes.length,
		agree: (singular, plural) => (isPlural ? plural : singular),
		number: (field) => Number(event.fields[field]),
		text: (field) => String(event.fields[field]),
		nodeList: (nodes) =>
			listText(
				nodes.map((node) => run.nameOf(Number(node))),
				nodeNounOf(run.plan).many,
			),
		duration: formatAccountDuration,
	};
}

function isCommanded(event: DecodedEvent): boolean {
	return event.kind === "driveFailed" ? event.fields.cause === "command" : isInjected(event);
}

/** Start it before the narrators of services, so that they find `run.faults` up to date. */
export function narrateFaults(run: Narration, commands: CommandNarration, periods: FaultPeriods): void {
	const settings = new FaultSettings(run.plan);
	const restartOwners = new Map<number, CommandOwner | null>();
	const clockSteps = new ClockSteps(run.plan);
	const partitions = new PartitionChanges();
	for (const [kind, wording] of faultEvents)
		run.onEvent(kind as EventKind, (event, source) => {
			// The rest of the partition is still a fault, so it begins a period.
			const isPartlyHealed = partitions.take(event);
			const isUndoing = kind === "linkHealed" ? run.faults.isHolding(event) : isPartlyHealed || clockSteps.take(event);
			const recount = wording.recount(recountedEvent(run, event, { isPlural: false, isUndoing }));
			run.faults.apply(event);
			if (!settings.apply(event)) return;
			const owner = isCommanded(event) ? commands.recordEffect() : null;
			if (kind === "nodeRestarting") restartOwners.set(event.node, owner);
			if (wording.role === "repair") periods.end(event);
			if (recount === null) return;
			const wordings = {
				...subjectOf(run, event, source),
				...recount,
				pluralText: wording.recount(recountedEvent(run, event, { isPlural: true, isUndoing }))?.text ?? recount.text,
			};
			if (wording.role === "start") {
				run.tell({ ...wordings, tone: "progress", importance: "major", owner });
				return;
			}
			const isRepair =
				wording.role === "repair" || recount.isRepair === true || controlMarkOf(event, run.plan) === "repair";
			const isConsequence = wording.role === "consequence";
			const telling = {
				...wordings,
				tone: isRepair || isPartlyHealed ? "repair" : isConsequence ? "problem" : "fault",
				importance: isConsequence ? "minor" : isRepair ? "normal" : "major",
				owner: kind === "nodeBooted" ? (restartOwners.get(event.node) ?? null) : owner,
			} as const;
			run.tell(telling);
			if (isRepair) periods.end(event);
			else if (isConsequence) run.addFaultEffect(recount.text.replace(who, () => source.name));
			else if (isCommanded(event)) periods.begin(event, source, telling, commands.latest);
			// Drives wear out all the time.
			else if (kind !== "driveFailed") periods.begin(event, source, telling, null);
		});
}
