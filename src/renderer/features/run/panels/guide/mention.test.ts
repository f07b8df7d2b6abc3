import { expect, test } from "vitest";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import { resolveMention } from "./mention.ts";

const plan = {
	labId: "front-door",
	nodes: [{ name: "crowd" }, { name: "web-3" }],
	checks: [{ id: "eased-in" }],
} as unknown as Plan;
const resolve = (code: string) => resolveMention(code, { plan, variants: ["no-retries", "crowd"] });
const defaults = { parameters: {}, story: [] };

test("flags, command lines and variant IDs refer to a new run", () => {
	expect(resolve("--set servers=3")).toEqual({ kind: "run", options: { parameters: { servers: "3" }, story: [] } });
	expect(resolve("npm run -s quorate -- run front-door --seed 3\n")).toEqual({
		kind: "run",
		options: { ...defaults, seed: 3 },
	});
	expect(resolve("no-retries")).toEqual({ kind: "run", options: { ...defaults, variant: "no-retries" } });
});

test("check IDs and node names refer to the check or node", () => {
	expect(resolve("eased-in")).toEqual({ kind: "check", check: "eased-in" });
	expect(resolve("web-3")).toEqual({ kind: "node", node: 1 });
});

test("other code refers to nothing", () => {
	for (const code of ["--json", "--save run.quorate", "npm run -s quorate -- run ping", "WEB-3", "2(N-1)", ""])
		expect(resolve(code), code).toBeNull();
});
