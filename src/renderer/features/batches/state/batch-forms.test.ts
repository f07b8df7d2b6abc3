import { expect, test } from "vitest";
import type { LabDescription, ParameterDescription } from "../../../../shared/lab/describe.ts";
import { initialSearchForm, readSearchForm, searchFormOf } from "./search-form.ts";
import { readSweepForm as read, type SweepForm, sweepFormOf } from "./sweep-form.ts";
import { proposeVariation, variationOf } from "./variations.ts";

const lab = {
	parameters: [
		{ name: "servers", title: "Servers", type: "integer", min: 1, max: 1_000, default: 3 },
		{ name: "constructor", title: "Guard", type: "choice", choices: ["none", "lease"], default: "none" },
	],
	variants: [{ id: "fixed", title: "Fixed", breaks: "", values: {}, unused: ["servers"] }],
} as unknown as LabDescription;
const form: SweepForm = {
	variant: "",
	variations: [],
	seeds: "10",
	firstSeed: "1",
	commands: "",
	until: "",
	exploreRaces: false,
	measures: "",
};
const settings: readonly ParameterDescription[] = [
	{ name: "link-loss", title: "Loss", type: "number", min: 0, max: 1, default: 0 },
	{ name: "timeout", title: "Timeout", type: "duration", min: "1ms", max: "3s", default: "2s" },
];
const readSweepForm = (sweep: SweepForm, described: LabDescription) =>
	read(sweep, described, [...described.parameters, ...settings]);

test("settings start with values near their defaults, and their sweep has no command", () => {
	const variations = [...lab.parameters, ...settings].map(proposeVariation);
	const { spec, commandArguments } = readSweepForm({ ...form, variations }, lab);
	expect(spec?.settings.map(({ values }) => values)).toEqual(["1..6", "none,lease", "0,0.01,0.1", "1s,2s,3s"]);
	expect(commandArguments).toEqual([]);
});

test("a sweep form gives its run count and its command, and is restored from its specification", () => {
	const filled = {
		...form,
		variations: [variationOf("servers", "3..9")],
		seeds: "1,000",
		firstSeed: "0",
		until: "5s",
		commands: "1s crash a\n\n",
		measures: "p99 of visit",
	};
	const { spec, size, problem, commandArguments } = readSweepForm(filled, lab);
	expect({ size, problem }).toEqual({ size: "7,000 runs: 7 combinations with 1,000 seeds", problem: "" });
	expect(commandArguments.join("|")).toBe(
		"--seeds|1000|--seed|0|--set|servers=3..9|--until|5s|--at|1s crash a|--measure|p99 of visit|--out|runs.csv",
	);
	expect(readSweepForm(sweepFormOf(spec ?? expect.unreachable()), lab).spec).toEqual(spec);
	expect(readSweepForm({ ...filled, variant: "fixed" }, lab).spec?.settings).toEqual([]);
});

test.each<[Partial<SweepForm>, string]>([
	[{ seeds: "" }, "Seeds must be a whole number"],
	[{ seeds: "1.5" }, "Seeds must be a whole number"],
	[{ seeds: "1,5" }, "Seeds must be a whole number"],
	[{ firstSeed: "-1" }, "First seed must be"],
	[{ until: "soon" }, "Until must be a time"],
	[{ variations: [variationOf("servers", "9..3")] }, "The range of “Servers” ends before it begins."],
	[{ variations: [{ ...variationOf("servers", "1..3"), last: " " }] }, "Enter both ends"],
	[{ variations: [{ ...variationOf("servers", "1"), values: ["1,000"] }] }, "Enter one number in each field"],
	[{ variations: [variationOf("constructor", "")] }, "“Guard” needs at least one value."],
	[{ variations: [variationOf("servers", "1..999999999999")] }, "9,999,999,999,990 runs"],
])("the sweep form refuses %j", (changes, problem) => {
	expect(readSweepForm({ ...form, ...changes }, lab)).toMatchObject({
		spec: null,
		problem: expect.stringContaining(problem),
	});
});

test("a search form starts from the lab's search section", () => {
	const search = { seeds: 30, kinds: ["cut"], nodes: ["n*"] } as const;
	const initial = initialSearchForm(
		{ variant: "", parameters: {}, untilUs: null, story: [], exploreRaces: false },
		search,
	);
	expect(readSearchForm({ ...initial, kinds: null }, { ...lab, search }).spec).toMatchObject(search);
});

test("a sweep that is too large only for the window is refused, and still has its command", () => {
	expect(readSweepForm({ ...form, seeds: "20000" }, lab).problem).toBe("");
	const { problem, commandArguments } = readSweepForm({ ...form, seeds: "20001" }, lab);
	expect(problem).toBe(
		"This sweep has 20,001 runs; the limit in the window is 20,000. Make it smaller, or use the installed Quorate's command line.",
	);
	expect(commandArguments).toContain("20001");
	expect(readSweepForm({ ...form, seeds: "1", variations: [variationOf("servers", "1..501")] }, lab).problem).toContain(
		"501 combinations",
	);
});

test("a search form starts from the run's options, and no selected kind is refused instead of meaning the default", () => {
	const initial = initialSearchForm({
		variant: "",
		parameters: { servers: "5" },
		story: [],
		untilUs: null,
		exploreRaces: false,
		withoutScenario: true,
	});
	const { spec, commandArguments } = readSearchForm({ ...initial, check: "safe", kinds: ["crash", "clog"] }, lab);
	expect(commandArguments.join(" ")).toBe("--check safe --seeds 200 --set servers=5 --faults crash,hold --no-scenario");
	expect(readSearchForm(searchFormOf(spec ?? expect.unreachable()), lab).spec).toEqual(spec);
	expect(readSearchForm({ ...initial, kinds: [] }, lab)).toMatchObject({
		spec: null,
		problem: "Select at least one kind of fault.",
	});
});
