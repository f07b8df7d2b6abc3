/** What the run screen shows while its reader answers late: a real run and controller, with seeded delays. */
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { Philox, wordToIntBelow } from "../../../src/core/random.ts";
import { captionFactNames } from "../../../src/drawing/run-captions.ts";
import { captionsByName, roleResolver } from "../../../src/os/profiles.ts";
import { busyDelayMs } from "../../../src/renderer/features/run/state/busy-indicator.ts";
import {
	accountFeedOf,
	accountStanding,
	type TurningPointFeedDependencies,
} from "../../../src/renderer/features/run/state/feeds/turning-point-feed.ts";
import { assessSituation, type SituationInput } from "../../../src/renderer/features/run/status/situation.ts";
import { describeSituation } from "../../../src/renderer/features/run/status/status-sentence.ts";
import type { FactEntry } from "../../../src/shared/projection/latest-facts.ts";
import { observeLab } from "./lab-truth.ts";
import { StatusOracle } from "./status-checks.ts";

// The registry of captions also loads the views.
vi.mock("uplot", () => ({ default: {} }));
vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));

interface Controller extends TurningPointFeedDependencies {
	onStatus(status: object): void;
	seek(atUs: number): void;
	close(): void;
}

interface CaptionFeed {
	get(): { readonly byNode: ReadonlyMap<number, unknown> };
	subscribe(listener: () => void): () => void;
}

/** Imported dynamically, because the modules need DOM types that the tests are compiled without. */
let RunController: new (host: object, run: object, plan: object) => Controller;
let captionFeedOf: (run: Controller) => CaptionFeed;
beforeAll(async () => {
	const load = (path: string) =>
		import(/* @vite-ignore */ new URL(`../../../src/renderer/${path}`, import.meta.url).href);
	({ RunController } = await load("features/run/state/run-controller.ts"));
	({ captionFeedOf } = await load("views/caption-feed.ts"));
});

interface Moment extends SituationInput {
	readonly atUs: number;
	readonly facts: readonly FactEntry[];
}

/** Raft, which loses its majority at 3 s. */
function recordMoments(): readonly Moment[] {
	const faults = [[3, "crash server-1 server-2 server-3"]] as const;
	const lab = { title: "", lab: "leader-election", variant: undefined, untilSeconds: 15, faults, labels: [] };
	let oracle: StatusOracle | undefined;
	const observed = observeLab({ ...lab, freePlay: true }, (kernel) => (oracle = new StatusOracle(kernel)));
	return Array.from(observed, (moment) => {
		const { plan, atUs, window } = moment;
		const names = new Set([...captionFactNames(plan, captionsByName), ...roleResolver.factNameIndexes(plan)]);
		const { snapshot, health } = structuredClone(oracle!.windowInput(moment));
		const facts = window.facts.query(names).entries;
		return { plan, snapshot, health, conclusion: undefined, account: "current", atUs, facts };
	});
}

const moments = recordMoments();
const { plan } = moments[0]!;
const delayMsMin = 2 * busyDelayMs;
const delayMsMax = 4_000;

/** A reader reads the log when it is asked, and only its snapshots come at once. */
function openWindow(seed: number) {
	vi.useFakeTimers();
	vi.stubGlobal("cancelAnimationFrame", () => {});
	const random = new Philox(seed);
	let present = moments[0]!;
	let callCount = 0;
	const snapshotOf = ({ snapshot }: Moment): object => ({ ...snapshot, clocks: [] });
	const call = async (name: string, request: { atUs?: number | null; toUs?: number }): Promise<unknown> => {
		const askedUs = Math.min(present.atUs, request.atUs ?? request.toUs ?? present.atUs);
		const moment = moments.findLast(({ atUs }) => atUs <= askedUs)!;
		if (name === "log.view") return snapshotOf(moment);
		random.draw(callCount++, 0, 0, 0);
		await new Promise((resolve) =>
			setTimeout(resolve, delayMsMin + wordToIntBelow(random.w0, delayMsMax - delayMsMin)),
		);
		if (name === "log.facts") return { entries: moment.facts, atUs: moment.atUs };
		return name === "log.turningPoints" ? { points: [], later: [], health: moment.health } : { faults: [] };
	};
	const viewOf = (mode: string): object => {
		const events = present.snapshot?.view.events;
		return { id: "r", kind: "live", mode, virtualUs: present.atUs, untilUs: plan.untilUs, events, detail: "full" };
	};
	const fail = (error: unknown): never => expect.unreachable(String(error));
	const run = new RunController({ client: { call }, fail }, viewOf("running"), plan);
	const [account, captions] = [accountFeedOf(run), captionFeedOf(run)];
	const stops = [account.subscribe(() => {}), captions.subscribe(() => {})];
	onTestFinished(() => {
		for (const stop of stops) stop();
		run.close();
		vi.useRealTimers();
	});
	return {
		run,
		push(moment: Moment, mode: "running" | "paused"): void {
			present = moment;
			run.onStatus({ run: viewOf(mode), speed: 1, paceRatio: 1, now: snapshotOf(moment) });
		},
		read() {
			const { health } = account.get();
			const known = { health, conclusion: undefined, account: accountStanding(account.get()) };
			const situation = assessSituation({ plan, snapshot: run.store.get().listed, ...known });
			return {
				headline: describeSituation(situation, plan).headline,
				hasVerdict: situation.verdict.kind !== "checking",
				hasOutage: (situation.symptoms?.outageSinceUs ?? null) !== null,
				hasCounts: health.work.rows.length > 0,
				hasCaptions: captions.get().byNode.size > 0,
			};
		},
	};
}

type Window = ReturnType<typeof openWindow>;
type Screen = ReturnType<Window["read"]>;

/** Plays in real time and pauses at the end. @returns what is shown, every 50 ms */
async function playAndPause(window: Window): Promise<readonly Screen[]> {
	const screens: Screen[] = [];
	for (const [index, moment] of moments.entries()) {
		const next = moments[index + 1];
		window.push(moment, next === undefined ? "paused" : "running");
		const waitMs = next === undefined ? 3 * delayMsMax : (next.atUs - moment.atUs) / 1_000;
		for (let ms = 0; ms < waitMs; ms += 50) {
			await vi.advanceTimersByTimeAsync(50);
			screens.push(window.read());
		}
	}
	return screens;
}

const seeds = [1, 2, 3, 4, 5, 6];

test.each(seeds)("with the delays of seed %i, nothing vanishes while the run plays or pauses", async (seed) => {
	const screens = await playAndPause(openWindow(seed));
	const facts = {
		verdict: ({ hasVerdict }: Screen) => hasVerdict,
		outage: ({ hasOutage }: Screen) => hasOutage,
		counts: ({ hasCounts }: Screen) => hasCounts,
		captions: ({ hasCaptions }: Screen) => hasCaptions,
		headline: ({ headline }: Screen) => headline === "Not working",
	};
	for (const [name, isShown] of Object.entries(facts)) {
		const changes = screens.map(isShown).filter((value, index, all) => value !== all[index - 1]);
		expect(changes, name).toEqual([false, true]);
	}
});

test.each(seeds)("with the delays of seed %i, nothing from before a seek stays", async (seed) => {
	const window = openWindow(seed);
	await playAndPause(window);
	window.run.seek(moments.findLast(({ atUs }) => atUs < 3_000_000)!.atUs);
	await vi.advanceTimersByTimeAsync(busyDelayMs);
	expect(window.read()).toMatchObject({ hasVerdict: false, hasOutage: false, hasCounts: false, hasCaptions: false });
	await vi.advanceTimersByTimeAsync(delayMsMax);
	expect(window.read()).toMatchObject({ headline: "Working", hasCounts: true, hasCaptions: true });
});

test("a branch, which has a controller of its own, shows nothing of the run before it", async () => {
	await playAndPause(openWindow(1));
	const branch = openWindow(2);
	branch.push(moments.at(-1)!, "paused");
	expect(branch.read()).toMatchObject({ hasVerdict: false, hasCounts: false, hasCaptions: false });
});
