/** Lays out each lab beside every change that Quorate may offer as its fix, and checks that the two can be compared. */
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import type { Size } from "../../../src/drawing/geometry/boxes.ts";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { layOutCluster } from "../../../src/drawing/topology/cluster-layout.ts";
import { findDifferingFolds, type LayOutSide, layOutCompared } from "../../../src/drawing/topology/compared-layouts.ts";
import { placedShelves } from "../../../src/drawing/topology/flow-painter/shelf-scene.ts";
import type { TopologyLayout } from "../../../src/drawing/topology/topology-layout.ts";
import { findUnusedNodes } from "../../../src/drawing/topology/unused-nodes.ts";
import { labChanges } from "../../../src/engine/why/lab-changes.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { isDeep } from "../../support/depth.ts";
import { labIds, labPlan, labText, variantsOf } from "../../support/runs/lab-run.ts";

/** Half of a window of 1024 by 768, and of 1280 by 720. */
const stages: readonly Size[] = [
	{ width: 511, height: 518 },
	{ width: 639, height: 460 },
];

function sideOf(plan: Plan, other: Plan): LayOutSide {
	const outline = outlineLab(plan, captionsByName);
	const expanded = new Set(findDifferingFolds(plan, outline, other));
	return (options) => layOutCluster({ ...options, plan, outline, expanded, hidden: findUnusedNodes(plan) });
}

function foldedDifferences(layout: TopologyLayout, plan: Plan, other: Plan): readonly string[] {
	const bars = placedShelves(layout).flatMap(({ isBar, place }) => (isBar ? place.id : []));
	const beads = plan.nodes.flatMap(({ name, services }, node) => {
		const isSame = isDeepStrictEqual(services, other.nodes.find((counterpart) => counterpart.name === name)?.services);
		return !isSame && layout.vertices[node]?.item.kind === "folded" ? name : [];
	});
	return [...bars, ...beads];
}

const mannerOf = ({ size, style, axis, followsPositions }: TopologyLayout) => ({
	size,
	style,
	axis,
	followsPositions,
});

/** Outside the deep tier, one of the changes that give the same outline. */
function fixesOf(lab: string): readonly { readonly name: string; readonly plan: Plan; readonly fixed: Plan }[] {
	const plans = [labPlan(lab, { freePlay: true }), ...variantsOf(lab).map(({ id }) => labPlan(lab, { variant: id }))];
	const fixes = plans.flatMap((plan) =>
		labChanges(serviceTables, plan, labText(lab)).map(({ setting, plan: fixed }) => ({
			name: `${plan.variant || "free play"}, ${setting}`,
			plan,
			fixed,
		})),
	);
	const keyOf = (plan: Plan, other: Plan): string => {
		const outline = outlineLab(plan, captionsByName);
		return JSON.stringify([outline, findDifferingFolds(plan, outline, other), [...findUnusedNodes(plan)]]);
	};
	return isDeep
		? fixes
		: [...new Map(fixes.map((fix) => [keyOf(fix.plan, fix.fixed) + keyOf(fix.fixed, fix.plan), fix])).values()];
}

test.each(labIds)("%s: each fix is drawn at the lab's scale and orientation, and no difference is folded", (lab) => {
	for (const [index, { name, plan, fixed }] of fixesOf(lab).entries())
		for (const stage of isDeep ? stages : [stages[index % stages.length]!]) {
			const [left, right] = layOutCompared([sideOf(plan, fixed), sideOf(fixed, plan)], stage);
			const context = `${name}, ${stage.width} px`;
			expect(mannerOf(right), context).toEqual(mannerOf(left));
			expect([...foldedDifferences(left, plan, fixed), ...foldedDifferences(right, fixed, plan)], context).toEqual([]);
		}
});

test("the wirings of a small and a large cluster are drawn at one scale", () => {
	const wiringOf = (servers: string): LayOutSide => {
		const plan = labPlan("front-door", { parameters: { servers } });
		return (options) =>
			layOutCluster({ ...options, plan, outline: outlineLab(plan, captionsByName), showsWiring: true });
	};
	for (const stage of stages) {
		const [left, right] = layOutCompared([wiringOf("3"), wiringOf("8")], stage);
		expect([right.size, right.style.radius]).toEqual([left.size, left.style.radius]);
	}
});
