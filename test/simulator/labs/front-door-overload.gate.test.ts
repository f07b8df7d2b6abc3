/** The status and the gauges of the card of `front-door` under changing load, against a separate count of its visits. */
import { expect, test, vi } from "vitest";
import { readCaptions } from "../../../src/drawing/run-captions.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { assessSituation } from "../../../src/renderer/features/run/status/situation.ts";
import { describeSituation } from "../../../src/renderer/features/run/status/status-sentence.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Health } from "../../../src/shared/health/health.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import type { Unit } from "../health/work-ledger.ts";
import { observeWork } from "../health/work-truth.ts";
import { cardValuesOf } from "../pictures/first-experiments.ts";
import { type LabCase, type LabMoment, observeLab } from "../pictures/lab-truth.ts";

// The registry of captions also loads the views.
vi.mock("uplot", () => ({ default: {} }));
vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));

interface Moment extends LabMoment {
	readonly account: RunAccount;
	readonly visits: readonly Unit[];
}

function* observeCard(untilSeconds: number, faults: LabCase["faults"]): Generator<Moment> {
	const lab = "front-door";
	const card = { title: lab, lab, variant: undefined, freePlay: true, parameters: cardValuesOf(lab), labels: [] };
	let observers: Pick<Moment, "account" | "visits"> | undefined;
	const moments = observeLab({ ...card, untilSeconds, faults }, (kernel) => {
		observers = { account: new RunAccount(kernel.plan, registry), visits: observeWork(kernel) };
		kernel.log.observe(observers.account);
	});
	for (const moment of moments) yield { ...moment, ...required(observers, "the observers") };
}

function sentenceOf({ plan, window: { view } }: Moment, health: Health): string {
	const snapshot = { view, checks: [] };
	const situation = assessSituation({ plan, snapshot, health, conclusion: undefined, account: "current" });
	const { headline, text } = describeSituation(situation, plan);
	return `${headline}: ${text}`;
}

const rate = (perSecond: number): string => `ask crowd "rate ${perSecond}"`;
const latency = (duration: string): string => `set link crowd balancer latency ${duration}`;

const sequences: { readonly [title: string]: LabCase["faults"] } = {
	"one spare cures an overload": [
		[1, rate(240)],
		[7, "restart web-6"],
	],
	"all spares carry the highest load, and one crashes": [
		[1, rate(300)],
		[4, "restart web-6 web-7 web-8 web-9 web-10"],
		[9, "crash web-3"],
	],
	"the latency changes under load": [
		[1, rate(160)],
		[3, latency("500ms")],
		[6, latency("150ms")],
		[8, latency("2s")],
		[11, latency("40ms")],
	],
};

test.each(Object.entries(sequences))("the status of a playing run matches its visits: %s", (_, faults) => {
	let sentence = "";
	for (const moment of observeCard(15, faults)) {
		const { atUs, account, visits, window } = moment;
		// While a run plays, the window has always seen more events than its account has read.
		const health = { ...account.healthAt({ atUs, reachedUs: atUs }), eventCount: window.view.events - 1 };
		sentence = sentenceOf(moment, health);
		const context = `“${sentence}” at ${atUs} µs`;
		const changedUs = (faults.findLast(([seconds]) => seconds * usPerSecond <= atUs)?.[0] ?? 0) * usPerSecond;
		const recent = visits.filter(({ endUs }) => endUs !== null && endUs > atUs - usPerSecond);
		const served = recent.filter(({ outcome }) => outcome === "served");
		const hasNewSuccess = served.some(({ beganUs }) => beganUs >= changedUs);
		if (/no new visit|^Not working/i.test(sentence)) expect.soft(hasNewSuccess, context).toBe(false);
		if (sentence.startsWith("Working")) expect.soft(served.length, context).toBeGreaterThan(0);
		if (recent.length - served.length > 5) expect.soft(sentence, context).toMatch(/^(Partly|Not) working/);
	}
	expect(sentence).toMatch(/^Working/);
});

test("in an overload, every server is drawn at the balancer's limit", () => {
	let checkedCount = 0;
	for (const { plan, atUs, window } of observeCard(8, [[1, rate(240)]])) {
		if (atUs < 3 * usPerSecond) continue;
		const { gauges = [] } = readCaptions({ plan, facts: [], cluster: window.view }, captionsByName);
		const gaps = gauges.flatMap(({ value, limit }) => (limit === undefined || value === 0 ? [] : [limit - value]));
		expect(gaps).toHaveLength(5);
		expect(Math.min(...gaps)).toBeGreaterThanOrEqual(0);
		expect(Math.max(...gaps)).toBeLessThanOrEqual(6);
		checkedCount++;
	}
	expect(checkedCount).toBeGreaterThan(0);
});

test("rewound to the beginning of an overload's outage, the status speaks of several waiting visits", () => {
	const moment = required([...observeCard(5, [[1, rate(300)]])].at(-1), "the last moment");
	const healthAt = (atUs: number) => moment.account.healthAt({ atUs, reachedUs: moment.atUs });
	const { fromUs } = required(healthAt(moment.atUs).outages[0], "the outage");
	expect(healthAt(fromUs).outages[0]?.symptom).toBe("some visits are still waiting");
});
