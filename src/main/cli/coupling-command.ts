/** `quorate coupling`: benchmarks shared memory against message passing on real threads. */

import type { CouplingReport } from "../../contract/coupling.ts";
import { QuorateError } from "../../shared/errors.ts";
import { formatNanoseconds, formatPreciseDuration } from "../../shared/time-text.ts";
import { defaultThreadCount, runCouplingBenchmark } from "../threads/coupling/coupling-benchmark.ts";
import type { CommandContext } from "./command-context.ts";
import { type ExitCode, exitCodes } from "./exit-codes.ts";
import { formatCount } from "./format.ts";
import type { Terminal } from "./terminal.ts";

interface CouplingFlags {
	readonly json?: boolean;
	readonly threads?: string;
}

const threadsMax = 64;

export function addCouplingCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("coupling")
		.description("compare shared memory with messages on this computer")
		.option("--threads <n>", "number of threads (default: one per core)")
		.option("--json", "print JSON")
		.action(async (flags: CouplingFlags) => finish(await couplingCommand(flags, terminal)));
}

async function couplingCommand(flags: CouplingFlags, terminal: Terminal): Promise<ExitCode> {
	const threads = flags.threads === undefined ? defaultThreadCount() : Number(flags.threads);
	if (!Number.isInteger(threads) || threads < 2 || threads > threadsMax)
		throw new QuorateError(
			"usage",
			`--threads must be a whole number from 2 to ${threadsMax}; found "${flags.threads}"`,
		);
	const report = await runCouplingBenchmark({ threads });
	if (flags.json !== true) printReport(report, terminal);
	else terminal.line(JSON.stringify(report));
	return exitCodes.ok;
}

function printReport({ threads, counter, sum, matrix, death }: CouplingReport, terminal: Terminal): void {
	const { atomic, plain, roundTrip } = counter;
	const row = (label: string, shared: string, messages: string) =>
		terminal.line(`${label.padEnd(38)}${shared.padEnd(26)}${messages}`);
	terminal.line(
		`Shared memory and messages on this computer, with ${threads} threads. The results vary with the load.`,
	);
	terminal.line();
	row("", "shared memory", "messages");
	row(
		"one access to shared data",
		formatNanoseconds(atomic.nanosecondsEach),
		`${formatNanoseconds(roundTrip.nanosecondsEach)} round trip`,
	);
	row(
		`sum of ${formatCount(sum.items)} numbers`,
		formatPreciseDuration(sum.sharedMs * 1_000),
		formatPreciseDuration(sum.sentMs * 1_000),
	);
	row(
		`product of ${matrix.order} x ${matrix.order} matrices`,
		formatPreciseDuration(matrix.sharedMs * 1_000),
		formatPreciseDuration(matrix.sentMs * 1_000),
	);
	row(
		"results",
		sum.isRight && matrix.isRight ? "correct" : "WRONG",
		sum.isRight && matrix.isRight ? "correct" : "WRONG",
	);
	row(
		"after one thread crashes",
		death.shared.isLockFree ? "the others continue" : "the others wait",
		death.messages.isAnswered ? "the others answer" : "no answer",
	);
	terminal.line();
	terminal.line(
		`${formatCount(counter.times)} increments without atomic operations: ${formatCount(plain.counted)} counted, ${(plain.lostRatio * 100).toFixed(1)}% lost, ${formatNanoseconds(plain.nanosecondsEach)} each. With atomic operations: ${formatCount(atomic.counted)} counted.`,
	);
	terminal.line(
		`One message takes as long as ${formatCount(roundTrip.nanosecondsEach / atomic.nanosecondsEach)} accesses to shared memory.`,
	);
}
