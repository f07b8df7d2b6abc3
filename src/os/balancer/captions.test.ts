import { expect, test } from "vitest";
import { start } from "../../../test/browser/window/view-run.ts";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { captionScene, readCaptions } from "../../drawing/run-captions.ts";
import { describeScene } from "../../drawing/topology/topology-scene.ts";
import { noNodeRoles } from "../../shared/projection/node-roles.ts";
import { captionsByName } from "../profiles.ts";

test("a crashed server is believed up until its health checks fail, and a cut off one is believed down", () => {
	const run = start(labPlan("front-door", { freePlay: true }));
	const labelsAfter = (durationUs: number, ...lines: readonly string[]): readonly string[] => {
		const props = run(durationUs, ...lines);
		const scene = describeScene({ plan: props.plan, view: props.cluster, nodeRoles: noNodeRoles, skewsUs: [] });
		const { nodes } = captionScene(scene, readCaptions(props, captionsByName));
		return nodes.slice(1, 5).map(({ caption }) => caption?.text ?? "");
	};
	const [up, down] = ["believed up", "believed down"];
	expect(labelsAfter(1_000_000)).toEqual(["", "", "", ""]);
	const faults = ["crash web-1", "cut balancer web-2"];
	expect(labelsAfter(100_000, ...faults)).toEqual(["", `down, ${up}`, "", ""]);
	expect(labelsAfter(2_000_000)).toEqual(["believes 3 are up", "", down, ""]);
	expect(labelsAfter(1, "crash balancer")).toEqual(["", "", "", ""]);
});

test("the conclusion says how the balancer copes with faults", () => {
	const run = start(labPlan("front-door", { freePlay: true }));
	const conclusionAfter = (...step: Parameters<typeof run>) =>
		readCaptions(run(...step), captionsByName).conclusion?.text;
	expect(conclusionAfter(1_000_000)).toBeUndefined();
	expect(conclusionAfter(100_000, "crash web-3")).toBe("the balancer still believes web-3 is up");
	expect(conclusionAfter(2_000_000)).toBe("the balancer uses the other 4 servers");
	expect(conclusionAfter(2_000_000, "cut balancer web-2")).toBe("the balancer uses 3 of 5 servers");
	expect(conclusionAfter(2_000_000, "crash web-*")).toBe("the balancer believes every server is down");
});
