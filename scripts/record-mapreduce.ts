/**
 * `node scripts/record-mapreduce.ts python3.14` runs `mapper | sort | reducer` for each generated case of `mapreduce`, with
 * that CPython and the system's sort, and writes digests of stdout and stderr to test/fixtures/mapreduce.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import {
	digestOfLines,
	mapReduceCase,
	recordedCaseCount,
	recordingPath,
} from "../test/support/services/map-reduce-cases.ts";

const [python = "python3.14"] = process.argv.slice(2);
const env = { PATH: process.env.PATH, LC_ALL: "C.UTF-8" };

function runPython(source: string, input: Uint8Array, variables = {}) {
	const result = spawnSync(python, ["-I", "-c", source], { input, env: { ...env, ...variables } });
	if (result.status !== 0) throw new Error(`${python} has failed: ${result.error ?? result.stderr}`);
	return result;
}

const sort = (input: Uint8Array): Buffer => execFileSync("sort", { input, env: { ...env, LC_ALL: "C" } });

function record(seed: number): readonly [stdout: string, stderr: string] {
	const { programs, texts } = mapReduceCase(seed);
	const mapped = Object.entries(texts).map(([name, text]) =>
		runPython(programs["mapper.py"], text, { mapreduce_map_input_file: `/${name}` }),
	);
	// The first sort ends each file's last line.
	const reduced = runPython(programs["reducer.py"], sort(Buffer.concat(mapped.map(({ stdout }) => sort(stdout)))));
	return [digestOfLines(reduced.stdout), digestOfLines(Buffer.concat(mapped.map(({ stderr }) => stderr)))];
}

const version = execFileSync(python, ["--version"], { encoding: "utf8" }).trim();
const results = Array.from({ length: recordedCaseCount }, (_, index) => record(index + 1));
writeFileSync(
	recordingPath,
	`${JSON.stringify({ version, results }, null, "\t").replace(/\[\s+(".*",)\s+(".*")\s+\]/g, "[$1 $2]")}\n`,
);
