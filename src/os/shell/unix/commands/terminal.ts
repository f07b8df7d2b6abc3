/** The commands about the terminal itself: clear, history, date, sleep. Pure. */
import { clockText } from "../../texts.ts";
import { type Call, textOfLines, type UnixCommand, unlimited } from "../call.ts";
import { formatTable } from "./columns.ts";

export const clear: UnixCommand = {
	word: "clear",
	usage: "",
	means: "Empties the terminal.",
	isAlone: true,
	clearsScreen: true,
	run: () => "",
};

export const history: UnixCommand = {
	word: "history",
	usage: "",
	means: "Lists the last lines that you typed.",
	run: ({ system }) =>
		system.report((cluster) => formatTable(cluster.history().map((line, index) => [String(index + 1), line]))),
};

export const date: UnixCommand = {
	word: "date",
	usage: "",
	means: "Shows the time.",
	run: ({ system }) => system.report((cluster) => textOfLines([clockText(cluster.wallUs())])),
};

const secondUs = 1_000_000;
const secondsPerUnit: { readonly [unit: string]: number } = { "": 1, s: 1, m: 60, h: 3_600, d: 86_400 };
const sleepSecondsMax = 3_600;

function readDurationUs(call: Call): number {
	let seconds = 0;
	for (const word of call.args) {
		const [, number, unit = ""] = /^((?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?)([smhd]?)$/.exec(word) ?? [];
		if (/^(\+|0x|inf)/i.test(word)) call.unsupported("write the seconds in digits");
		if (number === undefined) call.refuseArgument(word, "expected a number of seconds, such as 2 or 0.5");
		seconds += Number(number) * (secondsPerUnit[unit] as number);
	}
	if (seconds > sleepSecondsMax) call.decline("the maximum is one hour");
	return Math.round(seconds * secondUs);
}

export const sleep: UnixCommand = {
	word: "sleep",
	usage: "SECONDS",
	means: "Waits, for at most an hour.",
	example: "sleep 0.5",
	argumentsMin: 1,
	argumentsMax: unlimited,
	check: readDurationUs,
	*run(call) {
		yield* call.system.sleep(readDurationUs(call));
		return "";
	},
};
