/** The commands of the Unix shell, as `man` describes them. */
import { usageOf } from "../../src/os/shell/unix/call.ts";
import { unixCommands } from "../../src/os/shell/unix/commands/table.ts";
import { blocks, code, table } from "./markdown.ts";

/** Their descriptions say only what holds on any Unix, so the page gives just their options. */
const ordinaryWords = new Set(
	"ls cat touch cp mv rm mkdir rmdir cd pwd find echo head tail uniq cut wc grep sh kill wait clear history date".split(
		" ",
	),
);

/** Commands with two names share a row. */
export function unixCommandTable(): string {
	const entries = [...Map.groupBy(unixCommands, ({ means }) => means)].map(([means, commands]) => ({
		usage: commands.map((command, index) => code(index === 0 ? usageOf(command) : command.word)).join(", "),
		meaning: means.replaceAll("\\", "\\\\"),
		isOrdinary: commands.some(({ word }) => ordinaryWords.has(word)),
	}));
	const usages = entries.filter(({ isOrdinary }) => isOrdinary).map(({ usage }) => usage);
	const rows = entries.filter(({ isOrdinary }) => !isOrdinary).map(({ usage, meaning }) => [usage, meaning]);
	return blocks(
		`The usual commands take these options: ${usages.join(", ")}.`,
		table(["further command", "meaning"], rows),
	);
}
