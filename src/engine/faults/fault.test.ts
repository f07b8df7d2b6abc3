import { expect, test } from "vitest";
import { registryOf, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import type { FaultKind } from "../../shared/search/fault-kinds.ts";
import { type Fault, parseFault, toWrittenFault } from "./fault.ts";
import type { FaultSpace } from "./fault-space.ts";
import { fitDelay } from "./limits.ts";
import { withoutSoleNodes } from "./sole-nodes.ts";

const idle = { services: [] };
const plan = tinyPlan(
	{
		nodes: { door: idle, user: idle, link: idle, web: idle },
		links: [
			{ a: "user", b: "door" },
			{ a: "door", b: "web" },
		],
	},
	registryOf(),
);
const faultOf = (kind: FaultKind, line: string): Fault => parseFault({ kind, atUs: 0, line, durationUs: 0 }, plan);

test("a fault is saved as it was written, not with its canonical line", () => {
	const json = '{"kind":"clog","line":"hold web door","atUs":5,"durationUs":7}';
	expect(JSON.stringify(toWrittenFault(parseFault(JSON.parse(json), plan)))).toBe(json);
});

test.each([
	["delay web#3 9000ms", "delay web#3 2000ms"],
	["delay web#3 1500ms", "delay web#3 1500ms"],
	["delay web#3 9s", "delay web#3 2000ms"],
])("with a limit of 2 s, %s becomes %s", (line, fitted) => {
	const space: FaultSpace = {
		plan,
		nodes: [],
		kinds: [],
		fromUs: 0,
		healUs: 60_000_000,
		faultDurationUsMax: 2_000_000,
	};
	expect(fitDelay(faultOf("delay", line), space)).toEqual(faultOf("delay", fitted));
});

test.each<[FaultKind, string, boolean]>([
	["crash", "crash door", false],
	["crash", "crash web", true],
	["drop", "drop door#1", false],
	["drop", "drop web#1", true],
	["oneWay", "cut door -> web", true],
	["partition", "partition {web} {door user}", true],
	["partition", "partition {web door} {user}", false],
	// The keyword is also the name of a redundant node.
	["loss", "set link user door lossRatio 0.5", false],
])("beside the sole node door, the %s fault %s stays: %s", (kind, line, stays) => {
	const nodes = { targets: ["door", "link", "web"], sole: ["door"] };
	expect(withoutSoleNodes([faultOf(kind, line)], plan, nodes)).toHaveLength(stays ? 1 : 0);
});
