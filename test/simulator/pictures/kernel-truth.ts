/**
 * Runs a case and notes what the kernel did: its own state at each of the case's times, and the fate of every message.
 * Also keeps what the window and the exports would get from this run.
 */

import { vi } from "vitest";
import type { CallReply } from "../../../src/contract/calls.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import type { NodeStatus } from "../../../src/core/kernel/node-state.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { type InFlightSummary, Network } from "../../../src/core/network/network.ts";
import { listLiveFlights } from "../../../src/main/lab-service/runs/live-flights.ts";
import type { OpenLog } from "../../../src/main/session-store/log-location.ts";
import type { Session } from "../../../src/main/session-store/reader.ts";
import { LiveState } from "../../../src/main/simulation/live-state.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Command } from "../../../src/shared/command/command.ts";
import { required } from "../../../src/shared/errors.ts";
import { type DecodedEvent, decodeRecord, recordLengthWord } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { type LinksTruth, probeLinks } from "./link-probe.ts";
import type { PictureCase } from "./random-cases.ts";

/** What the window gets for one time. */
export type WindowState = CallReply<"log.view">;

export interface Moment extends LinksTruth {
	readonly atUs: number;
	readonly nodes: readonly { readonly status: NodeStatus; readonly isSlow: boolean; readonly skewUs: number }[];
	/** The groups of the partition; empty without one. */
	readonly groups: readonly (readonly number[])[];
	readonly onLinks: readonly InFlightSummary[];
	/** Keys of the messages on links and of those that wait for a paused node. */
	readonly inTransit: readonly string[];
	/** Not truth: the state that a live run pushes to the window. */
	readonly live: WindowState;
}

/** One copy of a message. */
export interface Journey {
	readonly key: string;
	readonly from: number;
	readonly to: number;
	readonly sentUs: number;
	/** "delivered" or the reason for its loss; null if the run ended first. */
	readonly end: { readonly atUs: number; readonly outcome: string } | null;
}

export interface RunTruth {
	readonly plan: Plan;
	readonly moments: readonly Moment[];
	readonly events: readonly DecodedEvent[];
	readonly journeys: readonly Journey[];
	/** The recording, for exports and for log queries. */
	readonly source: MemorySource;
	readonly log: OpenLog;
}

export const messageKey = ({ from, sequence, copy }: Pick<InFlightSummary, "from" | "sequence" | "copy">): string =>
	`${from}#${sequence}.${copy}`;

function listJourneys(events: readonly DecodedEvent[]): readonly Journey[] {
	const journeys = new Map<string, Journey>();
	for (const { kind, node, atUs, fields } of events) {
		const from = kind === "messageDelivered" ? Number(fields.from) : node;
		const sequence = Number(fields.sequence);
		const key = messageKey({ from, sequence, copy: Number(fields.copy ?? 0) });
		const journeyOf = (wanted: string): Journey => required(journeys.get(wanted), `message ${wanted}`);
		if (kind === "messageSent") journeys.set(key, { key, from, to: Number(fields.to), sentUs: atUs, end: null });
		if (kind === "messageDuplicated")
			journeys.set(key, { ...journeyOf(messageKey({ from, sequence, copy: 0 })), key, end: null });
		if (kind === "messageDelivered" || kind === "messageDropped")
			journeys.set(key, { ...journeyOf(key), end: { atUs, outcome: String(fields.reason ?? "delivered") } });
	}
	return [...journeys.values()];
}

/** Advances the kernel, and returns the commands that it passed to its network. */
export function advance(kernel: Kernel, untilUs: number): readonly Command[] {
	const apply = vi.spyOn(Network.prototype, "apply");
	try {
		kernel.advance({ untilUs });
		return apply.mock.calls.map(([command]) => command);
	} finally {
		apply.mockRestore();
	}
}

function readKernel(kernel: Kernel, commands: readonly Command[]): Omit<Moment, "atUs" | "live"> {
	const onLinks = kernel.inFlight();
	const waiting = kernel.nodes.flatMap((_, node) => kernel.inbox(node));
	const latest = commands.findLast(({ kind }) => ["partition", "healPartition", "healAll"].includes(kind));
	return {
		...probeLinks(kernel.plan, commands),
		nodes: kernel.nodes.map(({ status, factorMilli }, node) => ({
			status,
			isSlow: factorMilli > 1_000,
			skewUs: kernel.wallUs(node) - kernel.nowUs,
		})),
		groups: latest?.kind === "partition" ? latest.groups : [],
		onLinks,
		inTransit: [...onLinks, ...waiting].map(messageKey).sort(),
	};
}

export function runCase({ plan, seed, timesUs }: PictureCase): RunTruth {
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
	const source = new MemorySource(plan);
	const events: DecodedEvent[] = [];
	const projection = new Projection(plan, serviceProfiles);
	const liveState = new LiveState(kernel);
	kernel.log.observe({
		onEvent: (words, start, index) => {
			const record = words.slice(start, start + (words[start + recordLengthWord] as number));
			source.stored.push({ index, words: record, start: 0 });
			events.push(decodeRecord(record, 0) as DecodedEvent);
			projection.apply(words, start, index);
		},
	});
	const commands: Command[] = [];
	const moments = timesUs.map((atUs): Moment => {
		// A picture of a time includes the events at that time.
		commands.push(...advance(kernel, atUs + 1));
		projection.advanceTo(atUs);
		const view = projection.snapshot();
		const renderState = liveState.renderState(1);
		const clocks = renderState.wallClocksUs.map((wallUs) => ({ wallUs, skewUs: wallUs - kernel.nowUs }));
		const live = { view, ...listLiveFlights(plan, view, renderState), clocks, checks: [] };
		return { atUs, ...readKernel(kernel, commands), live };
	});
	kernel.advance({ untilUs: plan.untilUs });
	const head = { ...source.head(), untilUs: plan.untilUs };
	Object.assign(source, { header: { ...source.header, seed }, head: () => head });
	source.commandList = kernel.scenario.map((command, sequence) => ({ ...command, sequence, origin: "lab" }));
	const log = { session: source as unknown as Session, branch: 0, eventCount: events.length };
	return { plan, moments, events, journeys: listJourneys(events), source, log };
}
