/** `seq` prints whole numbers. Pure. */
import { formatThousands } from "../../../../shared/units.ts";
import { type Call, checkOutputLength, type UnixCommand, unlimited } from "../call.ts";
import { shown } from "../shell-error.ts";

/** They fit into the largest file. */
const countMax = 200_000;

function readNumber(call: Call, text: string): number {
	if (/^-?\d{1,15}$/.test(text) && !/^-0+$/.test(text)) return Number(text);
	if (/^\s*[-+]?(\.?\d|inf)/i.test(text))
		call.decline(`${shown(text)}: only whole numbers of up to 15 digits work here`);
	return call.refuseArgument(text, "expected a whole number");
}

function readSequence(call: Call): { readonly first: number; readonly step: number; readonly count: number } {
	if (call.args.length > 3) call.refuseWithUsage("too many arguments");
	const numbers = call.args.map((text) => readNumber(call, text));
	const last = numbers.pop() as number;
	const [first = 1, step = 1] = numbers;
	if (step === 0) call.refuse("the step cannot be 0");
	const count = Math.max(0, Math.floor((last - first) / step) + 1);
	if (count > countMax) call.decline(`too many numbers; the maximum is ${formatThousands(countMax)}`);
	return { first, step, count };
}

export const seq: UnixCommand = {
	word: "seq",
	usage: "[-w] [-s TEXT] [FIRST [STEP]] LAST",
	means: `Prints up to ${formatThousands(countMax)} whole numbers, one on each line.`,
	example: "seq 0 5 20",
	options: { w: "with zeros in front, so all are as wide", s: "with this text between them" },
	valueOptions: "s",
	firstArgument: /^(?!-[^\d.])/,
	argumentsMin: 1,
	argumentsMax: unlimited,
	check: readSequence,
	run(call) {
		const { first, step, count } = readSequence(call);
		const separator = call.valueOf("s") ?? "\n";
		checkOutputLength(count * separator.length);
		const width = call.has("w") ? Math.max(call.args[0]?.length ?? 0, call.args.at(-1)?.length ?? 0) : 0;
		const format = (number: number): string =>
			number < 0 ? `-${String(-number).padStart(width - 1, "0")}` : String(number).padStart(width, "0");
		const numbers = Array.from({ length: count }, (_, index) => format(first + index * step));
		return count === 0 ? "" : `${numbers.join(separator)}\n`;
	},
};
