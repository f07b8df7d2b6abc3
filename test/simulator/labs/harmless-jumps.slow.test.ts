/** In every lab, the clocks of which the Clock tool says that a jump changes nothing can jump without any effect. */
import { describe, test } from "vitest";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import { isDeep } from "../../support/depth.ts";
import { expectHarmlessJumps } from "../../support/runs/harmless-jumps.ts";
import { labIds, labPlan, labText, reducedParameters } from "../../support/runs/lab-run.ts";

const playedUs = isDeep ? 60_000_000 : 10_000_000;
/** Only a watchdog ends their handlers, and these runs have none. */
const runawayVariants = ["misbehaving loops", "misbehaving allocates"];

describe.each(labIds)("%s", (lab) => {
	const parameters = reducedParameters[lab] ?? {};

	test("in free play, with its buttons", () => {
		expectHarmlessJumps(labPlan(lab, { freePlay: true, untilUs: playedUs, parameters }));
	});

	const variants = ["", ...describeLab(labText(lab)).variants.map(({ id }) => id)].filter(
		(variant) => !runawayVariants.includes(`${lab} ${variant}`),
	);
	test.each(isDeep ? variants : [])("in the scenario of the variant “%s”", (variant) => {
		expectHarmlessJumps(labPlan(lab, { variant, parameters }));
	});
});
