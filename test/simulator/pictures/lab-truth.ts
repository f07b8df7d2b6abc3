/**
 * Runs a built-in lab with its scenario and more faults, and notes at many times what the services hold in memory, next
 * to what the run screen would get.
 */

import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Command } from "../../../src/shared/command/command.ts";
import { decodeRecord, kindId, recordKindWord } from "../../../src/shared/events/event-record.ts";
import type { ProjectionSnapshot } from "../../../src/shared/events/snapshot.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { labPlan, reducedParameters } from "../../support/runs/lab-run.ts";
import { advance } from "./kernel-truth.ts";
import { probeRoundTrip } from "./link-probe.ts";

export interface LabCase {
	readonly title: string;
	readonly lab: string;
	readonly variant: string | undefined;
	readonly freePlay?: boolean;
	readonly parameters?: { readonly [name: string]: string };
	readonly untilSeconds: number;
	readonly faults: readonly (readonly [atSeconds: number, line: string])[];
	/** Labels that must occur, so that no comparison stays unused. */
	readonly labels: readonly RegExp[];
}

/** A span without a parent. */
export interface RootSpan {
	readonly name: string;
	end?: { readonly atUs: number; readonly status: string };
}

/** Valid until the generator continues. */
export interface LabMoment {
	readonly plan: Plan;
	readonly atUs: number;
	readonly kernel: Kernel;
	/** By node and sequence number, without those that a crash ended. */
	readonly spans: readonly ReadonlyMap<number, RootSpan>[];
	/** By node: when its latest message arrived. */
	readonly deliveredUs: ReadonlyMap<number, number>;
	canTalk(a: number, b: number): boolean;
	/** Not truth: what the window gets. */
	readonly window: { readonly view: ProjectionSnapshot; readonly facts: LatestFacts };
}

/** @param title a lab, or `lab/variant` */
function labCase(
	title: string,
	untilSeconds: number,
	labels: LabCase["labels"],
	...faults: LabCase["faults"]
): LabCase {
	const [lab = "", variant] = title.split("/");
	return { title, lab, variant, untilSeconds, labels, faults };
}

export const labCases: readonly LabCase[] = [
	labCase("bank-snapshot", 4, [], [2, "crash branch-2"], [3, "restart branch-2"]),
	labCase("budget-pdf", 26, [/^leader of/, /saving budget.pdf/, /failed/], [22, 'ask laptop "open nothing.pdf"']),
	labCase("causal-broadcast", 3, [/has \d+ messages/], [1, "cut node-1 node-2"]),
	labCase(
		"clock-sync",
		10,
		[/corrected by/, /time server/],
		[4, "crash fast"],
		[6, "restart fast"],
		[8, "crash server"],
	),
	labCase("deadlock", 6, [/waits for node/, /holds/], [3, "crash node-2"], [4, "restart node-2"]),
	labCase(
		"elections",
		12,
		[/^leader$/, /follows/, /was the leader/],
		[9, "partition {node-1 node-2} {node-3 node-4 node-5}"],
	),
	labCase("failure-detectors", 26, [/suspects/, /is dead/, /alive/]),
	labCase("fifty-servers", 1.5, [/^no errors$/]),
	labCase(
		"front-door",
		4,
		[/^no errors$/, /requests wait/, /^down, believed up/, /^believed down/, /believes 3 are up/],
		[0.3, "crash web-1"],
		[0.3, "cut balancer web-2"],
		[1, "heal all"],
		[1.2, "pause web-4"],
		[1.3, "ask web-5 drain"],
		[1.5, "crash web-5"],
		[2, "crash balancer"],
	),
	labCase("gossip", 3, [/knows/, /does not know/], [0.3, "crash node-30"]),
	labCase(
		"leader-election",
		26,
		[/^leader of/, /^1 vote in reach/, /^2 votes in reach/, /was the leader/, /requests wait/, /cut off/],
		[15, "cut server-1 server-2"],
		[16.8, "crash server-3"],
		[21, "restart server-3"],
		[21, "cut server-4 -> server-5"],
	),
	labCase("leaderless", 30, [/stores/, /lacks/]),
	labCase("misbehaving", 8, [/^no errors$/]),
	labCase("movie-night", 30, [/^playing$/, /watching/, /items cached/, /\d stalled/], [18, "cut texas texas-origin"]),
	labCase("mutual-exclusion", 3, [/critical section/, /^waiting/], [2, "crash node-2"]),
	labCase("one-box-or-many", 5, []),
	labCase("paxos", 10, [/^learned/], [3, "crash acceptor-2"], [5, "wipe acceptor-1"]),
	labCase("ping", 6, [/^no errors$/, /every ping fails/], [3, "crash server-1"]),
	labCase(
		"primary-replicas/asynchronous",
		14,
		[/^primary$/, /^outdated primary$/, /^cut off from primary$/, /^replica/, /watches db-2/, /was the primary/],
		[12, "crash db-2"],
	),
	labCase("quorum-of-three", 24, [/active/, /standby/]),
	labCase("server-on-fire", 14, [/has job/, /replica/]),
	labCase("shopping-cart/in-memory", 14, [/carts in memory/]),
	labCase("slowest-answer", 2, [/^no errors$/], [1, "pause server-7"]),
	labCase("split-brain/naive-pair", 14, [/active/]),
	labCase("ten-thousand-drives", 3 * 86_400, [/no known data loss/], [2 * 86_400, "crash coordinator"]),
	labCase("three-copies", 24, [/opened photo.jpg/, /^leader of/]),
	labCase("tickets", 7, []),
	labCase("two-phase-commit", 3, [/blocked/, /committed/]),
	labCase("web-shop", 12, [/^waits up to \d/, /pool full/, /breaker open/]),
	labCase("which-came-first", 3, [/wrote/]),
];

const momentCount = 60 * Number(process.env.QUORATE_SEEDS ?? 1);
const spanKinds = new Set([kindId("spanStarted"), kindId("spanFinished"), kindId("nodeCrashed")]);

function trackSpans(kernel: Kernel): LabMoment["spans"] {
	const spans = kernel.plan.nodes.map(() => new Map<number, RootSpan>());
	kernel.log.observe({
		onEvent(words, start) {
			const event = spanKinds.has(words[start + recordKindWord] as number) ? decodeRecord(words, start) : "";
			if (typeof event === "string") return;
			const { kind, node, atUs, fields } = event;
			const own = spans[node] ?? new Map<number, RootSpan>();
			const span = own.get(Number(fields.spanSequence));
			if (kind === "nodeCrashed") for (const [sequence, { end }] of own) if (end === undefined) own.delete(sequence);
			if (kind === "spanFinished" && span !== undefined) span.end = { atUs, status: String(fields.status) };
			if (kind === "spanStarted" && Number(fields.parentNode) < 0)
				own.set(Number(fields.spanSequence), { name: kernel.plan.names[Number(fields.name)] ?? "" });
		},
	});
	return spans;
}

function trackDeliveries(kernel: Kernel): LabMoment["deliveredUs"] {
	const deliveredUs = new Map<number, number>();
	const deliveredKind = kindId("messageDelivered");
	kernel.log.observe({
		onEvent(words, start) {
			const event = words[start + recordKindWord] === deliveredKind ? decodeRecord(words, start) : "";
			if (typeof event !== "string") deliveredUs.set(event.node, event.atUs);
		},
	});
	return deliveredUs;
}

/** @param onStart called before the first event */
export function* observeLab(
	{ lab, variant, freePlay, parameters, untilSeconds, faults }: LabCase,
	onStart?: (kernel: Kernel) => void,
): Generator<LabMoment> {
	const plan = labPlan(lab, {
		parameters: { ...reducedParameters[lab], ...parameters },
		freePlay,
		...(variant && { variant }),
	});
	const kernel = new Kernel({ plan, seed: 42, executor: new InlineExecutor(registry) });
	const projection = new Projection(plan, serviceProfiles);
	const facts = new LatestFacts();
	const spans = trackSpans(kernel);
	const deliveredUs = trackDeliveries(kernel);
	onStart?.(kernel);
	kernel.log.observe(facts);
	kernel.log.observe({ onEvent: (words, start, index) => projection.apply(words, start, index) });
	for (const [atSeconds, line] of faults) kernel.command(line, Math.round(atSeconds * usPerSecond));
	const commands: Command[] = [];
	for (let step = 1; step <= momentCount; step++) {
		// The odd divisor keeps the times off the round ones at which faults and timers are due.
		const atUs = Math.floor((untilSeconds * usPerSecond * step) / (momentCount + 0.37));
		commands.push(...advance(kernel, atUs + 1));
		projection.advanceTo(atUs);
		const canTalk = (a: number, b: number): boolean => probeRoundTrip(plan, commands, a, b);
		yield { plan, atUs, kernel, spans, deliveredUs, canTalk, window: { view: projection.snapshot(), facts } };
	}
	advance(kernel, untilSeconds * usPerSecond);
	kernel.close();
}
