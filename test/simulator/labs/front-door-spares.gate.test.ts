/** The card of `front-door`: the slider overloads its servers, and its spares cure that while the user watches. */
import { expect, test } from "vitest";
import { loadSlider } from "../../../src/renderer/features/run/panels/inspect/slider-values.ts";
import { sliderStops } from "../../../src/renderer/features/run/panels/slider/slider-scale.ts";
import { asMap } from "../../../src/shared/encoding/plain-value.ts";
import { required } from "../../../src/shared/errors.ts";
import { hasSpares, sparesOf } from "../../../src/shared/plan/spares.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { cardPlan, cardValuesOf } from "../pictures/first-experiments.ts";

const plan = cardPlan("front-door");
const slider = required(loadSlider(0, plan, { nodes: [] }), "the slider of the crowd");
const rateMax = Math.max(...sliderStops(slider.scale, slider));
const spares = sparesOf(plan).map((node) => plan.nodes[node]?.name);
const tenRealSecondsUs = 10 * usPerSecond * Number(plan.freePlay?.speed);

const waitingAt = (run: ToldRun, atUs: number): number =>
	Number(asMap(run.stateAt(atUs).get("balancer")?.balancer).waiting);

test.each([42, ...firstSeeds(3, 20)])("all spares cure the highest load within ten real seconds, seed %i", (seed) => {
	// The seed also varies the time of the clicks against the balancer's health checks.
	const switchOnUs = 6_000_000 + (seed % 10) * 137_000;
	const curedUs = switchOnUs + tenRealSecondsUs;
	const untilUs = curedUs + 3 * usPerSecond;
	const checks = [
		"errors of visit == 0 before 1s",
		`errors of visit >= 50 before ${switchOnUs}us`,
		`errors of visit == 0 after ${curedUs}us`,
		`answered 99% of visit within 400ms between ${curedUs}us and ${untilUs - usPerSecond}us`,
	].map((id) => ({ id, expression: id, shows: id }));
	const commands = [`1s ${slider.lineFor(rateMax)}`, `${switchOnUs}us restart ${spares.join(" ")}`];
	const run = new ToldRun({ ...plan, untilUs, labUntilUs: untilUs, checks }, { seed, commands });
	expect(run.failedChecks).toEqual([]);
	expect(waitingAt(run, switchOnUs)).toBeGreaterThan(100);
	expect(waitingAt(run, curedUs)).toBeLessThan(15);
	expect(run.outagesAt(curedUs).map(({ endUs }) => endUs !== null)).toEqual([true]);
	run.close();
});

test("only free play with the card's values has spares", () => {
	expect(spares).toEqual(["web-6", "web-7", "web-8", "web-9", "web-10"]);
	expect(hasSpares(cardPlan("front-door", { variant: "no-retries" }))).toBe(true);
	expect(hasSpares(labPlan("front-door", { freePlay: true }))).toBe(false);
	expect(hasSpares(labPlan("front-door", { parameters: cardValuesOf("front-door") }))).toBe(false);
});
