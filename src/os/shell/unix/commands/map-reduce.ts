/** The command `mapreduce`, which works like Hadoop Streaming. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { type Call, type UnixCommand, unlimited } from "../call.ts";
import { shown } from "../shell-error.ts";
import type { Process, PythonSource } from "../system.ts";
import { readProgram } from "./program-file.ts";
import { capturedStreams, requirePython, sourceOf, writingResult } from "./python.ts";

const reducerCounts = { usual: 3, max: 24 };

function readReducerCount(call: Call): number {
	const text = call.valueOf("r") ?? String(reducerCounts.usual);
	if (/^[1-9]\d?$/.test(text) && Number(text) <= reducerCounts.max) return Number(text);
	return call.refuseArgument(text, `expected a number of reducers from 1 to ${reducerCounts.max}`);
}

function* readSource(call: Call, name: string): Task<PythonSource> {
	return yield* sourceOf(call, yield* readProgram(call, name), [name]);
}

function* start(call: Call): Task<Process<string>> {
	requirePython(call);
	const [mapperName = "", reducerName = "", ...names] = call.args;
	const mapper = yield* readSource(call, mapperName);
	const reducer = yield* readSource(call, reducerName);
	const files = yield* call.locateFiles(names);
	call.system.focus(call.command.word, null);
	const process = yield* call.system.startMapReduce({
		mapper,
		reducer,
		files,
		partCount: readReducerCount(call),
		directory: call.directories.current,
		isCaptured: capturedStreams(call),
	});
	return writingResult(call, process);
}

export const mapreduce: UnixCommand = {
	word: "mapreduce",
	usage: "[-r REDUCERS] MAPPER REDUCER FILE...",
	means:
		"Runs two Python programs like MAPPER | sort | REDUCER, on many machines. Both read stdin and print lines. " +
		"A mapper runs beside each block, and prints a key, a tab and a value. All lines with one key go to one reducer.",
	example: "mapreduce mapper.py reducer.py book.txt",
	options: { r: `this many reducers, up to ${reducerCounts.max}; default: ${reducerCounts.usual}` },
	valueOptions: "r",
	argumentsMin: 3,
	argumentsMax: unlimited,
	check(call) {
		readReducerCount(call);
		for (const [index, role] of ["mapper", "reducer"].entries()) {
			const name = call.args[index] ?? "";
			if (!name.endsWith(".py")) call.refuseWithUsage(`${shown(name)}: the ${role} must be a .py file`);
		}
	},
	start,
	*run(call) {
		return yield* (yield* start(call)).result();
	},
};
