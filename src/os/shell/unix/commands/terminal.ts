/** The commands about the terminal itself: clear, history, date. Pure. */
import { clockText } from "../../texts.ts";
import { textOfLines, type UnixCommand } from "../call.ts";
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
