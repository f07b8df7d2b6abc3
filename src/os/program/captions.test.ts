import { expect, test } from "vitest";
import { exerciseLab, starterOf } from "../../../test/programs/exercises/exercise-cases.ts";
import { compile } from "../../engine/run/lab-text.ts";
import type { CaptionProps } from "../../shared/view/view.ts";
import { registry, roleResolver } from "../registry.ts";
import { captions } from "./captions.ts";
import { leaderReported } from "./fact-names.ts";

test("a reported leader is described by its election and has no crown, because it may have stepped down since", () => {
	const { plan } = compile(exerciseLab("raft", starterOf("raft")), registry, {});
	const props: CaptionProps = {
		plan,
		atUs: 2_000_000,
		facts: [{ node: 1, name: plan.names.indexOf(leaderReported), key: "", index: 0, atUs: 1_000, value: { term: 3 } }],
		nameOf: ({ name }) => plan.names[name] ?? "",
		statusOf: () => "up",
	};
	const nodes = plan.nodes.map(() => ({ status: "up" })) as never;
	expect(roleResolver.resolve(plan, props.facts, nodes).leaders).toEqual(new Set());
	expect(roleResolver.classifyLeadership(leaderReported, { term: 3 })).toBe("elected");
	expect(roleResolver.publishesLeadership(plan)).toBe(true);
	for (const shown of [captions.read(props), captions.readForTimeline?.(props)]) {
		expect(shown?.byNode.get(1)).toMatchObject({ text: "won term 3", summary: "elected" });
		expect(shown?.conclusion).toEqual({ text: "n1 was elected in term 3" });
	}
});
