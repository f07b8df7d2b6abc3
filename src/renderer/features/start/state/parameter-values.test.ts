import { expect, test } from "vitest";
import { labPlan, labText } from "../../../../../test/support/runs/lab-run.ts";
import { describeLab } from "../../../../shared/lab/compile.ts";
import { changesToSend, resolveParameters, withFreePlayDefaults } from "./parameter-values.ts";

const leaderless = describeLab(labText("leaderless"));
const threeCopies = describeLab(labText("three-copies"));

const resolveField = (name: string, ...args: Parameters<typeof resolveParameters>) => {
	const { text, defaultText, source } = resolveParameters(...args).find(
		({ parameter }) => parameter.name === name,
	) as ReturnType<typeof resolveParameters>[number];
	return { text, defaultText, source };
};

test("a parameter shows the variant's value and the lab's default", () => {
	const [variant] = leaderless.variants.filter(({ values }) => values.read === 1);
	expect(resolveField("read", leaderless, "", {})).toMatchObject({ source: "lab" });
	expect(resolveField("read", leaderless, variant?.id ?? "", {})).toEqual({
		text: "1",
		defaultText: "2",
		source: "variant",
	});
});

test("a user's change overrides the variant and is sent only if it differs", () => {
	const [variant] = leaderless.variants.filter(({ values }) => values.read === 1);
	const fields = resolveParameters(leaderless, variant?.id ?? "", { read: "3" });
	expect(resolveField("read", leaderless, variant?.id ?? "", { read: "3" })).toEqual({
		text: "3",
		defaultText: "1",
		source: "user",
	});
	expect(changesToSend(fields)).toEqual({ read: "3" });
	expect(changesToSend(resolveParameters(leaderless, variant?.id ?? "", { read: "1" }))).toEqual({});
});

test("a parameter that a variant does not use shows no value", () => {
	expect(resolveField("firstFire", threeCopies, "no-sync", {})).toMatchObject({ text: "", source: "unused" });
	expect(resolveField("firstFire", threeCopies, "", {})).toMatchObject({ source: "lab" });
});

test("in free play, the dialog shows the values that the compiler uses", () => {
	const lab = withFreePlayDefaults(describeLab(labText("front-door")));
	for (const variant of ["", "no-retries", "no-admission"]) {
		const { parameters } = labPlan("front-door", { variant, freePlay: true });
		const shown = resolveParameters(lab, variant, {}).filter(({ source }) => source !== "unused");
		expect(shown.map(({ text }) => text)).toEqual(shown.map(({ parameter }) => String(parameters[parameter.name])));
	}
});
