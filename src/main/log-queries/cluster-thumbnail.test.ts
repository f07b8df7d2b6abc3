import { expect, test } from "vitest";
import { flowCanvases, layOutRun } from "../../../test/support/drawing/flow-picture.ts";
import { labSummary } from "../../contract/library-views.ts";
import { findUnusedNodes } from "../../drawing/topology/unused-nodes.ts";
import { compile } from "../../engine/run/lab-text.ts";
import { registry } from "../../os/registry.ts";
import { sparesOf } from "../../shared/plan/spares.ts";
import { foldersWith } from "../catalog/catalog-folders.ts";
import { FileSummaries } from "../catalog/file-summaries.ts";
import { labFile, labsFolder, readLab } from "../catalog/lab-catalog.ts";
import { buildClusterThumbnail } from "./cluster-thumbnail.ts";

test.each(foldersWith(labsFolder(), labFile))("the thumbnail of %s has each node where its run draws it", (id) => {
	const { plan } = compile(readLab(id), registry, {});
	const thumbnail = labSummary.shape.cluster.parse(buildClusterThumbnail(plan));
	// A thumbnail has no tile for adding the spares.
	const hidden = new Set([...findUnusedNodes(plan), ...sparesOf(plan)]);
	const drawn = layOutRun(plan, flowCanvases["1024x768"], { hidden });
	const expected = drawn.vertices
		.slice(0, plan.nodes.length)
		.flatMap((vertex) =>
			vertex === undefined ? [] : `${vertex.item.role} ${Math.round(vertex.x)} ${Math.round(vertex.y)}`,
		);
	expect(thumbnail.nodes.map(({ role, x, y }) => `${role} ${x} ${y}`).sort()).toEqual(expected.sort());
});

test("the thumbnail of three-copies has its three regions, its name servers and the slots for its blocks", () => {
	const { frames, slots } = buildClusterThumbnail(compile(readLab("three-copies"), registry, {}).plan);
	expect([frames.length, slots.length]).toEqual([4, (9 + 3) * 6]);
});

test("a thumbnail is computed once for each topology", () => {
	const cache = new FileSummaries();
	const build = (overrides: Parameters<typeof compile>[2]) =>
		buildClusterThumbnail(compile(readLab("front-door"), registry, overrides).plan, cache);
	expect(build({})).toBe(build({}));
	expect(build({ parameters: { servers: "8" } }).nodes).toHaveLength(build({}).nodes.length + 3);
});
