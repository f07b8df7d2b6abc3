/** Compares the gauges of labs under faults with the memory of their services, or with a count of raw events. */
import { expect, test } from "vitest";
import type { Kernel } from "../../../src/core/kernel.ts";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { captionFactNames, readCaptions } from "../../../src/drawing/run-captions.ts";
import { createTrafficFold } from "../../../src/main/simulation/traffic-folds.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { required } from "../../../src/shared/errors.ts";
import { type DecodedEvent, decodeRecord } from "../../../src/shared/events/event-record.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { type LabCase, type LabMoment, observeLab } from "./lab-truth.ts";

interface Probe extends LabMoment {
	readonly node: number;
	/** The node's events since its last start. */
	readonly events: readonly DecodedEvent[];
}

/** These are published twice a second and every two minutes, so they may show any of so many latest amounts. */
const laggingMoments: { readonly [gauge: string]: number } = { buffer: 4, repairs: 6 };

/** A tolerance is for an amount that changes between two of its node's steps. */
type Truth = (probe: Probe) => number | readonly [value: number, tolerance: number];

const memoryOf = ({ kernel, node }: Probe, service: string) => required(kernel.inspect(node)?.[service], service);
const field = (service: string, name: string) => (probe: Probe) => Number(memoryOf(probe, service)[name]);
const timeOf = (probe: Probe): number => probe.kernel.wallUs(probe.node) + field("time-sync", "correctionUs")(probe);

const truths: { readonly [gauge: string]: Truth } = {
	coins: field("snapshot", "balance"),
	items: field("cache", "items"),
	messages: field("queue", "waiting"),
	requests: field("web-server", "waiting"),
	queued: field("balancer", "waiting"),
	concurrency: field("web-server", "working"),
	repairs: field("drives-coordinator", "stripesMissingUnits"),
	pool: (probe) =>
		Math.max(...Object.values(memoryOf(probe, "web-server").dependencies as object).map(({ busy }) => busy)),
	clock: (probe) => Math.abs(timeOf(probe) - timeOf({ ...probe, node: 0 })),
	job: (probe) => [Number(/(\d+) of/.exec(String(memoryOf(probe, "jobs").running))?.[1]), 1],
	queries({ events, plan }) {
		const count = (kind: string): number =>
			events.filter((event) => event.kind === kind && plan.names[Number(event.fields.name)] === "db.serve").length;
		return count("spanStarted") - count("spanFinished");
	},
	busy({ events, atUs }) {
		const toUs = Math.floor(atUs / usPerSecond) * usPerSecond;
		const overlapsUs = events
			.filter(({ kind }) => kind === "computeFinished")
			.map((work) => Math.min(work.atUs, toUs) - Math.max(Number(work.fields.startedUs), toUs - usPerSecond));
		const busyUs = overlapsUs.reduce((sum, us) => sum + Math.max(0, us), 0);
		return Math.round((100 * busyUs) / usPerSecond);
	},
};

function* observe(lab: string, untilSeconds: number, faults: LabCase["faults"]) {
	const eventsByNode = new Map<number, DecodedEvent[]>();
	let fold: ReturnType<typeof createTrafficFold>;
	const onStart = ({ plan, log }: Kernel): void => {
		fold = createTrafficFold(plan, "full");
		log.observe({
			onEvent(words, start) {
				fold?.onEvent(words, start);
				const event = decodeRecord(words, start);
				if (typeof event === "string") throw new Error(event);
				if (event.kind === "nodeBooted") eventsByNode.set(event.node, []);
				eventsByNode.get(event.node)?.push(event);
			},
		});
	};
	const labCase = { title: lab, lab, variant: undefined, freePlay: true, untilSeconds, faults, labels: [] };
	for (const moment of observeLab(labCase, onStart)) {
		const { plan, kernel, atUs, window } = moment;
		const facts = window.facts.query(new Set(captionFactNames(plan, captionsByName))).entries;
		const skewsUs = plan.nodes.map((_, node) => kernel.wallUs(node) - kernel.nowUs);
		yield { moment, eventsByNode, state: { plan, facts, cluster: window.view, traffic: fold?.at(atUs), skewsUs } };
	}
}

const coldCache: LabCase["faults"] = [[3, "crash cache for 200ms"]];

test.each<[lab: string, gauges: string, untilSeconds: number, faults: LabCase["faults"]]>([
	["bank-snapshot", "coins", 4, [[2, "crash branch-2 for 1s"]]],
	[
		"clock-sync",
		"clock",
		6,
		[
			[2, "crash fast for 1s"],
			[4, "clock slow +1s"],
		],
	],
	[
		"front-door",
		"busy queued",
		6,
		[
			[1, 'ask crowd "rate 300"'],
			[4, "crash balancer for 500ms"],
			[2, "crash web-3 for 1s"],
			[2, "slow web-2 5x"],
		],
	],
	[
		"launchnotes-2024",
		"messages",
		12,
		[
			[2, "crash worker for 6s"],
			[5, "crash jobs for 1s"],
		],
	],
	["server-on-fire", "job", 12, [[6, "crash machine-1 machine-2"]]],
	["slack-2022", "busy items queries", 10, [...coldCache, [7, "crash db for 500ms"]]],
	["ten-thousand-drives", "repairs", 1_800, [[200, "crash texas-a-1"]]],
	[
		"web-shop",
		"busy concurrency items messages pool requests",
		10,
		[
			[2, "slow reviews 100x"],
			[2, "crash worker-*"],
			[6, "crash shop-1 for 1s"],
		],
	],
])("%s: the gauges (%s) show the true amounts", (lab, expected, untilSeconds, faults) => {
	const histories = new Map<string, readonly number[]>();
	const filled = new Set<string>();
	for (const { moment, eventsByNode, state } of observe(lab, untilSeconds, faults)) {
		const { places } = outlineLab(moment.plan, captionsByName);
		for (const { place, value, max, texts } of readCaptions(state, captionsByName).gauges ?? []) {
			const context = `${place} at ${moment.atUs} us`;
			const { node, kind, slots } = required(
				places.find(({ id }) => id === place),
				context,
			);
			const [gauge = ""] = place.split(":");
			const probe = { ...moment, node, events: required(eventsByNode.get(node), context) };
			const [truth = Number.NaN, tolerance = 0] = [required(truths[gauge], context)(probe)].flat();
			const recent = [...(histories.get(place) ?? []), truth].slice(-(laggingMoments[gauge] ?? 1));
			histories.set(place, recent);
			expect(value, context).toBeGreaterThanOrEqual(Math.min(...recent) - tolerance);
			expect(value, context).toBeLessThanOrEqual(Math.max(...recent) + tolerance);
			expect(texts.at(-1)?.length, context).toBeLessThanOrEqual(12);
			if (kind !== "bar") expect(max, context).toBe(slots);
			if (value > 0) filled.add(gauge);
		}
	}
	expect([...filled].sort().join(" ")).toBe(expected);
});

test("an overloaded database is named in the conclusion, and has no gauges that the recording cannot fill", () => {
	const { state } = required([...observe("slack-2022", 12, coldCache)].at(-1), "the last moment");
	expect(readCaptions(state, captionsByName).conclusion?.text).toMatch(
		/^the cache is empty, and \d{3} queries wait for db$/,
	);
	const { gauges } = readCaptions({ ...state, traffic: undefined, isLoadKnown: false }, captionsByName);
	expect(gauges?.map(({ texts }) => texts[0])).toEqual(["empty: 0 of 60 items"]);
});
