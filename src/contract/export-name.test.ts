import { expect, test } from "vitest";
import { exportFileName, traitsOf } from "./export-name.ts";

type Request = Parameters<typeof traitsOf>[0];

const drawing: NonNullable<Request["drawing"]> = { atUs: null, theme: "light", by: "", places: [] };
const whole: Request = {
	format: "svg-timeline",
	fromUs: null,
	toUs: null,
	kinds: null,
	nodes: null,
	search: null,
	drawing,
};

const nameOf = (changes: Partial<Request>, branch = 0): string =>
	exportFileName({ documentName: "outage.quorate", branch }, traitsOf({ ...whole, ...changes }), "timeline.svg");

test("the whole main branch is named after the session's file", () => {
	expect(nameOf({})).toBe("outage.timeline.svg");
	expect(nameOf({ search: " " })).toBe("outage.timeline.svg");
});

test("a part says which one it is", () => {
	const changes = { fromUs: 1_500_000, toUs: 6_215_000, drawing: { ...drawing, atUs: 2_000_000, isEveryEvent: true } };
	expect(nameOf(changes, 2)).toBe("outage, branch 2, 1.5 s to 6.215 s, every event.timeline.svg");
});

test("exports that differ in one option have different names", () => {
	const variations: readonly Partial<Request>[] = [
		{},
		{ fromUs: 1_000_000 },
		{ toUs: 1_000_000 },
		{ fromUs: 1_000_000, toUs: 2_000_000 },
		{ nodes: [0] },
		{ nodes: [1] },
		{ kinds: ["nodeCrashed"] },
		{ search: "lost" },
		{ search: "fault" },
		{ drawing: { ...drawing, atUs: 1_000_000 } },
		{ drawing: { ...drawing, atUs: 1_001_000 } },
		{ drawing: { ...drawing, theme: "dark" } },
		{ drawing: { ...drawing, isEveryEvent: true } },
	];
	const names = [...variations.map((changes) => nameOf(changes)), nameOf({}, 1)];
	expect(new Set(names).size).toBe(names.length);
});
