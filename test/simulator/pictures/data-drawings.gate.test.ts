/** Compares the lesson drawings and captions of services with the check language, in real runs. */

import { describe, expect, test } from "vitest";
import { readCaptions } from "../../../src/drawing/run-captions.ts";
import { LessonRun } from "../../../src/engine/lesson/lesson-run.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { readRacks } from "../../../src/os/drives/view/racks.ts";
import { captionWiped } from "../../../src/os/files/view/lesson.ts";
import { captions as gossipCaptions } from "../../../src/os/gossip/captions.ts";
import { captions as membershipCaptions } from "../../../src/os/membership/captions.ts";
import { captionsByName, serviceProfiles } from "../../../src/os/profiles.ts";
import { buildPairModel } from "../../../src/renderer/views/pair/drawing-model.ts";
import { readFilm } from "../../../src/renderer/views/streaming/drawing-model.ts";
import { required } from "../../../src/shared/errors.ts";
import { decodeRecord } from "../../../src/shared/events/event-record.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { LatestFacts, latestFactsMax } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import type { CaptionSource } from "../../../src/shared/view/view.ts";
import { matchesEvent, parseSelectionCondition } from "../../../src/teaching/lesson/progress/selection.ts";
import type { RunPoint } from "../../../src/teaching/lesson/progress/simulation.ts";
import { labPlan, reducedParameters } from "../../support/runs/lab-run.ts";

interface Scenario {
	readonly lab: string;
	readonly variant?: string;
	readonly parameters: NonNullable<LabOverrides["parameters"]>;
	readonly seed?: number;
	readonly commands?: readonly (readonly [atSeconds: number, line: string])[];
	readonly untilSeconds: number;
	/** Values of the check language to read at the end. */
	readonly expressions?: readonly string[];
	/** The condition of a `select` block. */
	readonly selection?: string;
}

/** Runs a lab without its planned faults, and returns what a drawing would receive beside the true values. */
function observe(scenario: Scenario) {
	const { lab, parameters, seed = 42, commands = [], untilSeconds, expressions = [], selection } = scenario;
	const plan = labPlan(lab, { variant: scenario.variant ?? "no-faults", parameters });
	const point = {
		seed,
		commands: commands.map(([atSeconds, line]) => ({ line, atUs: atSeconds * usPerSecond })),
		atUs: untilSeconds * usPerSecond,
	} as unknown as RunPoint;
	const run = new LessonRun(engineContext, plan, point, expressions);
	const table = new LatestFacts();
	const projection = new Projection(plan, serviceProfiles);
	const condition = selection === undefined ? null : parseSelectionCondition(selection, plan);
	const rightEvents = new Set<number>();
	run.kernel.log.observe(table);
	run.kernel.log.observe({
		onEvent(words, start, index) {
			projection.apply(words, start, index);
			if (condition?.kind !== "event") return;
			const event = decodeRecord(words, start);
			if (typeof event !== "string" && matchesEvent(condition, event)) rightEvents.add(index);
		},
	});
	run.advanceTo(point);
	projection.advanceTo(point.atUs);
	const values = run.readAll();
	const view = projection.snapshot();
	const facts = table.entries(new Set(plan.names.keys()), latestFactsMax);
	const captionsOf = (source: CaptionSource): readonly string[] => {
		const { byNode } = required(
			source.readForLesson,
			"lesson captions",
		)({
			plan,
			facts,
			atUs: point.atUs,
			cluster: view,
			statusOf: (node) => required(view.nodes[node], "node").status,
			nameOf: ({ name }) => required(plan.names[name], "name"),
		});
		return [...byNode.values()].map(({ text }) => text);
	};
	const numbers = expressions.map((expression) => values.get(expression)?.number);
	return { input: { plan, facts, view }, numbers, rightEvents, captionsOf };
}

describe("carts", () => {
	const drawCarts = ({ plan, facts, view }: ReturnType<typeof observe>["input"], place: string) =>
		required(readCaptions({ plan, facts, cluster: view }, captionsByName).shelves, "shelves")
			.filter((shelf) => shelf.place.startsWith(place))
			.flatMap(({ tokens }) => tokens);

	test.each([42, 1, 2])(
		"seed %i: the total is the items that web-2 kept, and each lost cart is a right answer",
		(seed) => {
			const { input, numbers, rightEvents } = observe({
				lab: "shopping-cart",
				parameters: { carts: "memory", shoppers: "9" },
				seed,
				commands: [[5, "crash web-2"]],
				untilSeconds: 9,
				expressions: ["facts carts.kept of web-2"],
				selection: "fact carts.answered with lost",
			});
			const carts = drawCarts(input, "carts.memory");
			const lostCounts = carts.map(({ text }) => Number(/(\d+) lost/.exec(text)?.[1] ?? 0));
			expect([lostCounts.reduce((sum, count) => sum + count)]).toEqual(numbers);
			expect(carts.filter(({ event = -1 }) => rightEvents.has(event))).toEqual(
				carts.filter(({ state }) => state !== "held"),
			);
		},
	);

	test.each([
		{ crashed: "db-1", hasMajority: true },
		{ crashed: "db-1 db-2", hasMajority: false },
	])("after a crash of $crashed, the database is drawn as working only if it works", ({ crashed, hasMajority }) => {
		const { input, numbers } = observe({
			lab: "shopping-cart",
			parameters: { carts: "database", shoppers: "9" },
			commands: [[3, `crash ${crashed}`]],
			untilSeconds: 7,
			expressions: ["facts carts.kept >= 1 after 5s"],
		});
		expect(drawCarts(input, "carts.database")[0]?.state).toBe(hasMajority ? "held" : "unreachable");
		expect(numbers).toEqual([Number(hasMajority)]);
	});
});

test("drives: the racks show every failed drive", () => {
	const lab = "ten-thousand-drives";
	const { input, numbers } = observe({
		lab,
		parameters: { ...reducedParameters[lab], repair: "off" },
		untilSeconds: 15 * 86_400,
		expressions: ["count driveFailed"],
	});
	const racks = readRacks({ plan: input.plan, cluster: input.view, statusOf: () => "up" });
	expect(numbers[0]).toBeGreaterThan(0);
	expect([racks.reduce((sum, { failedDrives }) => sum + failedDrives, 0)]).toEqual(numbers);
});

test.each(["pause node-5", "crash node-5", "cut node-1 node-2"])(
	"membership: after %s, each decision that a node is dead stands under a running node",
	(line) => {
		const { captionsOf, numbers } = observe({
			lab: "failure-detectors",
			parameters: { detector: "fixed", suspicion: "0us", timeout: "1s" },
			commands: [[2, line]],
			untilSeconds: 4,
			expressions: ["facts membership.state with state=dead"],
		});
		expect(numbers[0]).toBeGreaterThan(0);
		expect([captionsOf(membershipCaptions).filter((text) => text.includes("is dead")).length]).toEqual(numbers);
	},
);

test.each([42, 1, 2])("gossip, seed %i: the last round in the captions is the one that the lesson reports", (seed) => {
	const { captionsOf, numbers } = observe({
		lab: "gossip",
		parameters: { members: "16", mode: "push", loss: "0" },
		seed,
		untilSeconds: 1,
		expressions: ["highest gossip.learnedInRound"],
	});
	const rounds = captionsOf(gossipCaptions).map((text) => Number(/round (\d+)/.exec(text)?.[1] ?? 0));
	expect([Math.max(...rounds)]).toEqual(numbers);
});

test.each([
	["cut server-1 server-2", 2, ["active 2", "standby 1"]],
	["crash server-2 witness", 1.2, ["active 1"]],
	["crash server-2 witness", 2, ["standby 1"]],
])("pair: the votes after %s at 1 s, at %d s", (line, untilSeconds, expected) => {
	const { input, numbers } = observe({
		lab: "quorum-of-three",
		parameters: {},
		commands: [[1, line]],
		untilSeconds,
		expressions: ["nodes pair.role with role=active"],
	});
	const { servers } = buildPairModel({ ...input, selectedEvent: null, isHidden: () => false });
	const running = servers.filter(({ status }) => status === "up");
	expect(running.map(({ role, voters }) => `${role} ${voters.length}`)).toEqual(expected);
	expect([expected.filter((text) => text.startsWith("active")).length]).toEqual(numbers);
});

test("streaming: without servers, the buffer shrinks as time passes, also between the player's reports", () => {
	const bufferSecondsAt = (untilSeconds: number): number => {
		const commands = [[8, "crash *-door"]] as const;
		const { input } = observe({ lab: "movie-night", parameters: { viewers: "0" }, commands, untilSeconds });
		const nameOf = ({ name }: { readonly name: number }): string => required(input.plan.names[name], "name");
		return readFilm({ ...input, nameOf, atUs: untilSeconds * usPerSecond }).bufferedUs / usPerSecond;
	};
	expect(bufferSecondsAt(9) - bufferSecondsAt(10.3)).toBeCloseTo(1.3);
});

test("a destroyed region stays marked after its restart, unlike one that only crashed", () => {
	const lines = ["crash texas-* tokyo-*", "wipe texas-*", "restart texas-* tokyo-*"];
	const commands = lines.map((line) => [1, line] as const);
	const { plan, view } = observe({ lab: "three-copies", parameters: {}, commands, untilSeconds: 3 }).input;
	expect([...captionWiped(view.nodes).keys()].map((node) => plan.nodes[node]?.name)).toEqual([
		"texas-1",
		"texas-2",
		"texas-3",
	]);
});
