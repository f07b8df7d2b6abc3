/** The test of the Raft project: a correct solution beside that of `register`, and the time until a mistake is reported. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { mistakeOf, programs, solutionOf } from "../../test/programs/exercises/exercise-cases.ts";
import { cliOf } from "./baseline.ts";
import { runProgram, withTempFolder } from "./lab-child.ts";
import { type BenchResult, median, rounded } from "./result.ts";

const cli = cliOf(join(import.meta.dirname, "..", ".."));
const goals = { toRegister: 2, mistakeShare: 0.2 } as const;
/** The first mistakes are the classic ones. */
const mistakeCount = 10;

export function benchProject(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const cpuMsOf = async (exercise: string, source: string, expectedCode: number): Promise<number> => {
			const file = join(folder, `${exercise}.js`);
			writeFileSync(file, source);
			const { code, lastLine, cpuMs } = await runProgram(cli, ["test", file, "--exercise", exercise, "--json"]);
			if (code !== expectedCode) throw new Error(`the test ended with ${code}: ${lastLine}`);
			return cpuMs;
		};
		const registerMs = await cpuMsOf("register", solutionOf("register"), 0);
		const raftMs = await cpuMsOf("raft", solutionOf("raft"), 0);
		const mistakesMs: number[] = [];
		for (const title of Object.keys(programs.raft.mistakes).slice(0, mistakeCount))
			mistakesMs.push(await cpuMsOf("raft", mistakeOf("raft", title), 1));
		const toRegister = rounded(raftMs / registerMs);
		const mistakeShare = rounded(median(mistakesMs) / raftMs);
		return {
			name: "project",
			metrics: { toRegister, mistakeShare },
			target: `at most ${goals.toRegister} times register's CPU time, and ${goals.mistakeShare} of that for the median mistake`,
			isTargetMet: toRegister <= goals.toRegister && mistakeShare <= goals.mistakeShare,
			note: `CPU time: register ${Math.round(registerMs)} ms, raft ${Math.round(raftMs)} ms`,
		};
	});
}
