/** Random slider moves, rewinds and Undo, with run controllers and a real lab service, against a kernel of its own. */
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { Philox, wordToIntBelow } from "../../../src/core/random.ts";
import { registry } from "../../../src/os/registry.ts";
import {
	driftLine,
	driftPpmOf,
	jumpLine,
	offsetUsOf,
} from "../../../src/renderer/features/run/panels/clock/clock-commands.ts";
import {
	latencySliders,
	loadSlider,
	type RunSlider,
} from "../../../src/renderer/features/run/panels/inspect/slider-values.ts";
import { sliderStops } from "../../../src/renderer/features/run/panels/slider/slider-scale.ts";
import { ActionQueue } from "../../../src/renderer/features/run/state/commands/action-queue.ts";
import { RunController } from "../../../src/renderer/features/run/state/run-controller.ts";
import type { RunHost } from "../../../src/renderer/features/run/state/run-host.ts";
import { shownUs } from "../../../src/renderer/features/run/state/run-state.ts";
import { asMap } from "../../../src/shared/encoding/plain-value.ts";
import { required } from "../../../src/shared/errors.ts";
import type { ScheduledCommand } from "../../../src/shared/plan/plan.ts";
import { firstSeeds } from "../../support/depth.ts";
import { startRequest } from "../../support/hosts/lab-window.ts";
import { shareLab } from "../../support/hosts/shared-lab.ts";

let client: LabClient;
shareLab((given) => {
	client = given;
});
beforeAll(() => {
	const stored = new Map<string, string>();
	vi.stubGlobal("cancelAnimationFrame", () => {});
	vi.stubGlobal("sessionStorage", {
		getItem: (key: string) => stored.get(key) ?? null,
		setItem: (key: string, text: string) => stored.set(key, text),
		removeItem: (key: string) => stored.delete(key),
	});
});
afterAll(() => vi.unstubAllGlobals());

const crowd = 0;
/** The node whose clock is moved. */
const server = 2;
/** The crowd's link, and those of the five servers, which share a slider. */
const lines = [[0], [1], [1, 2, 3, 4, 5]];
const stepCount = 30;

async function openWindow(problems: unknown[]): Promise<() => RunController> {
	let shown: RunController | null = null;
	const actions = new ActionQueue<RunController>(() => shown);
	const host: RunHost = {
		client,
		async show(view) {
			shown?.close();
			const run = await RunController.open(host, view, actions);
			client.on("status", (status) => status.run.id === run.id && run.onStatus(status));
			client.on("run", (push) => push.run.id === run.id && run.onRun(push.run));
			shown = run;
		},
		notify: () => {},
		showRejection: (text) => problems.push(text),
		fail: (error) => problems.push(error),
		attempt: (reply) => reply,
	};
	// Without jitter, a message takes exactly the latency of its link.
	const story = ["0s set link balancer * jitterUs 0us"];
	const request = startRequest("front-door", { freePlay: true, startPaused: true, speed: 0.1, story });
	await host.show((await client.call("runs.start", request)).run, "");
	return () => required(shown ?? undefined, "the run");
}

function slidersOf({ plan, state }: RunController): readonly RunSlider[] {
	const { listed: snapshot, nodeRoles } = state;
	if (snapshot === null) return [];
	const { view } = snapshot;
	const clock = { plan, node: server, snapshot, nodeRoles };
	const offset: RunSlider = {
		value: offsetUsOf(clock),
		normal: 0,
		scale: { kind: "linear", min: -5_000_000, max: 5_000_000, step: 250_000 },
		lineFor: (us) => jumpLine(clock, us - offsetUsOf(clock)),
	};
	const rate: RunSlider = {
		value: driftPpmOf(clock) ?? Number.NaN,
		normal: 0,
		scale: { kind: "steps", values: [-500_000, -10_000, 200, 250_000, 1_000_000] },
		lineFor: (ppm) => driftLine(clock, ppm),
	};
	const load = required(loadSlider(crowd, plan, view), "the crowd's slider");
	return [offset, rate, load, ...lines.flatMap((links) => latencySliders(links, plan, view))];
}

/** The travel times of messages that enter each link after all earlier ones have left it. */
function measureLatenciesUs(kernel: Kernel): readonly number[] {
	const quietUs = kernel.nowUs + 5_000_000;
	kernel.command('ask crowd "rate 0"', kernel.nowUs);
	kernel.command('ask crowd "rush 1"', quietUs);
	kernel.advance({ untilUs: quietUs });
	const measured = new Map<number, number>();
	while (measured.size < kernel.plan.links.length && kernel.step(quietUs * 2))
		for (const { link, enteredUs, arrivesUs } of kernel.inFlight())
			if (enteredUs >= quietUs) measured.set(link, arrivesUs - enteredUs);
	return kernel.plan.links.map((_, link) => required(measured.get(link), "a message on the link"));
}

/** In the order of `slidersOf`. */
function trueValues({ plan, state }: RunController, commands: readonly ScheduledCommand[]): readonly number[] {
	const atUs = shownUs(state);
	const kernel = new Kernel({ plan, seed: state.run.seed, executor: new InlineExecutor(registry) });
	for (const command of commands) if (command.atUs <= atUs) kernel.command(command.line, command.atUs);
	kernel.advance({ untilUs: atUs });
	kernel.applyDueCommands();
	const offsetUs = kernel.wallUs(server) - atUs;
	const secondLaterUs = atUs + 1_000_000;
	kernel.advance({ untilUs: secondLaterUs });
	const driftPpm = kernel.wallUs(server) - secondLaterUs - offsetUs;
	const rate = Number(asMap(kernel.inspect(crowd)?.crowd).ratePerSecond);
	const latenciesUs = measureLatenciesUs(kernel);
	kernel.close();
	return [
		offsetUs,
		driftPpm,
		rate,
		...lines.map((links) => Math.max(...latenciesUs.filter((_, link) => links.includes(link)))),
	];
}

test.each(firstSeeds(2, 20))("the sliders show the kernel's values after random steps, seed %i", async (seed) => {
	const philox = new Philox(seed);
	let drawCount = 0;
	const below = (bound: number): number => {
		philox.draw(0, 0, ++drawCount, 0);
		return wordToIntBelow(philox.w0, bound);
	};
	const pick = <Item>(items: readonly Item[]): Item => required(items[below(items.length)], "an item");
	const problems: unknown[] = [];
	const run = await openWindow(problems);
	const readCommands = async () => (await client.call("log.commands", { runId: run().id })).commands;
	const goTo = async (atUs: number): Promise<string> => {
		await run().goTo(atUs);
		await expect.poll(() => [shownUs(run().state), run().state.run.mode]).toEqual([atUs, "paused"]);
		return `go to ${atUs} us`;
	};
	const advance = (): Promise<string> => goTo(run().state.run.virtualUs + 1_000 + below(300_000));
	const rewind = (): Promise<string> => goTo(1 + below(run().state.run.virtualUs));
	const move = async (): Promise<string> => {
		const slider = pick(slidersOf(run()));
		const line = slider.lineFor(pick(sliderStops(slider.scale, slider).filter((stop) => stop !== slider.value)));
		const countBefore = (await readCommands()).filter(({ atUs }) => atUs <= shownUs(run().state)).length;
		expect(await run().command(line)).toBe(true);
		expect(await readCommands()).toHaveLength(countBefore + 1);
		return line;
	};
	const undo = async (): Promise<string> => {
		await run().commands.undo();
		return "undo";
	};
	const steps = [await advance()];
	for (let step = 0; step < stepCount; step++) {
		const expected = trueValues(run(), await readCommands());
		const drawn = (): readonly number[] => slidersOf(run()).map(({ value }) => value);
		await expect.poll(drawn, { message: steps.join("; "), timeout: 20_000 }).toEqual(expected);
		steps.push(await pick([move, move, move, advance, advance, rewind, undo])());
	}
	run().close();
	expect(problems).toEqual([]);
});
