/** Save as scenario: the lab that results is compared with the run that it should repeat. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { describeLab, lateCommandWarnings } from "../../../src/shared/lab/compile.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labIds, labPlan } from "../../support/runs/lab-run.ts";
import { edit, templateText } from "./editing.ts";

const keep = (text: string, plan: Plan, lines: readonly string[], reachedUs = 0): string =>
	edit(text, { kind: "keepRun", plan, lines, hasScenario: plan.freePlay === undefined, reachedUs });
const linesOf = ({ story }: Plan): readonly string[] => story.map(({ line }) => line);

/** Without the spares, which do nothing until a command names them. */
function clusterOf({ nodes, links }: Plan): object {
	const isOn = (vertex: number): boolean => nodes[vertex]?.startsOff !== true;
	return {
		nodes: nodes.filter((_, index) => isOn(index)).map(({ position: _, ...node }) => node),
		links: links
			.filter(({ a, b }) => isOn(a) && isOn(b))
			.map(({ name, forward, backward }) => ({ name, forward, backward })),
	};
}

test.each(labIds)("the free play of %s is kept with its cluster, and with only the user's command", (lab) => {
	const text = readFileSync(`resources/labs/${lab}/lab.yaml`, "utf8");
	const played = labPlan(lab, { freePlay: true, parameters: describeLab(text).cardValues });
	const command = `crash ${played.nodes[0]?.name} for 20s`;
	const kept = labPlan(lab, {}, keep(text, played, [`70s ${command}`]));
	expect(linesOf(kept)).toEqual([command]);
	expect(kept.hiddenFaults).toBeUndefined();
	expect(lateCommandWarnings(kept)).toEqual([]);
	expect(clusterOf(kept)).toEqual(clusterOf(played));
});

const site = templateText("web-service");

test("the lab lasts as long as the user watched, and for a time after the last command", () => {
	const played = labPlan("site", { freePlay: true }, site);
	const durationUs = (line: string, reachedUs: number): number =>
		labPlan("site", {}, keep(site, played, [line], reachedUs)).untilUs;
	expect(durationUs("2s crash web-1", 41_500_000)).toBe(42_000_000);
	expect(durationUs("30s crash web-1", 30_000_000)).toBe(40_000_000);
	expect(durationUs("30s every 10s 3 times pause web-1 for 1s", 30_000_000)).toBe(61_000_000);
});

test("a run of the scenario keeps its commands, and the values and length that the user chose", () => {
	const played = labPlan("site", { parameters: { servers: "5" }, untilUs: 20_000_000 }, site);
	const kept = labPlan("site", {}, keep(site, played, ["15s crash web-5"]));
	expect(linesOf(kept)).toEqual(["crash web-2", "restart web-2", "crash web-5"]);
	expect([kept.untilUs, clusterOf(kept)]).toEqual([20_000_000, clusterOf(played)]);
});

test("the free play of a variant replaces only that variant's scenario", () => {
	const variant = "no-retries";
	const text = keep(site, labPlan("site", { freePlay: true, variant }, site), ["1s crash web-1"]);
	expect(linesOf(labPlan("site", { variant }, text))).toEqual(["crash web-1"]);
	expect(linesOf(labPlan("site", {}, text))).toEqual(["crash web-2", "restart web-2"]);
});
