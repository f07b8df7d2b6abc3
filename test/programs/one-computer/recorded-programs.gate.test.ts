import { expect, test } from "vitest";
import { OneComputer } from "../../support/services/one-computer.ts";
import { programNames, RecordedProgram } from "../../support/services/python-programs.ts";

test.each(programNames)("%s gives the output, status and files that it gives under CPython", (name) => {
	const computer = new OneComputer();
	const program = new RecordedProgram(computer, name);
	expect(program.resultOf(computer.run(program.line))).toEqual(program.expected);
	expect(computer.problems).toEqual([]);
});
