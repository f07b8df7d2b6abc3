/** For every command with an inverse: services notice the fault, and no longer do after its duration. */
import { expect, test } from "vitest";
import { descriptors } from "../../../src/shared/command/command.ts";
import { commandExamples } from "../../support/kernel/command-examples.ts";
import { startProbedRun } from "../../support/kernel/fault-probe.ts";

const observe = (...lines: readonly string[]): readonly unknown[] => startProbedRun(...lines).observe();

const healthy = observe();

test.each(commandExamples.filter(([, kind]) => descriptors[kind].inverse !== null))(
	"%s has an effect, which ends with its duration",
	(line) => {
		expect(observe(line)).not.toEqual(healthy);
		expect(observe(`${line} for 1ms`)).toEqual(healthy);
	},
);
