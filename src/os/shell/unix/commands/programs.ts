/** The commands that compute: primes and collatz. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { formatThousands } from "../../../../shared/units.ts";
import type { Call, UnixCommand } from "../call.ts";
import type { Process, ProgramRun } from "../system.ts";

export const tasksPerProcessMax = 400;
const primesRange = { min: 1, max: 200_000_000 };
const collatzRange = { min: 2, max: 1_000_000 };

/** Takes `1000000` and `1,000,000`. */
function readNumber(call: Call, text: string, { min, max }: { readonly min: number; readonly max: number }): number {
	const value = /^(\d+|\d{1,3}(,\d{3})+)$/.test(text) ? Number(text.replaceAll(",", "")) : Number.NaN;
	if (value >= min && value <= max) return value;
	return call.refuseArgument(text, `expected a whole number from ${min} to ${formatThousands(max)}, in digits`);
}

function toCommand(command: Omit<UnixCommand, "run">, readRun: (call: Call) => ProgramRun): UnixCommand {
	function* start(call: Call): Task<Process<string>> {
		const process = yield* call.system.startProgram(readRun(call));
		return {
			...process,
			*result() {
				return `${yield* process.result()}\n`;
			},
		};
	}
	return {
		...command,
		argumentsMin: 1,
		argumentsMax: 1,
		start,
		*run(call) {
			return yield* (yield* start(call)).result();
		},
	};
}

export const primes = toCommand(
	{
		word: "primes",
		usage: "N [-j TASKS]",
		means: "Counts the prime numbers up to N. Without -j, it uses one core.",
		example: "primes 12000000 -j 240",
		options: { j: `in this many parallel tasks, up to ${tasksPerProcessMax}` },
		valueOptions: "j",
	},
	(call) => ({
		program: "primes",
		argument: readNumber(call, call.args.join(""), primesRange),
		tasks: readNumber(call, call.valueOf("j") ?? "1", { min: 1, max: tasksPerProcessMax }),
	}),
);

export const collatz = toCommand(
	{
		word: "collatz",
		usage: "N",
		means: "Finds the longest chain of the 3n+1 rule that starts below N. It uses one core.",
		example: "collatz 80000 &",
	},
	(call) => ({ program: "collatz", argument: readNumber(call, call.args.join(""), collatzRange), tasks: 1 }),
);
