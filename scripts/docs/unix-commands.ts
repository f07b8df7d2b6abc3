/** The commands of the Unix shell, as `man` describes them. */
import { usageOf } from "../../src/os/shell/unix/call.ts";
import { unixCommands } from "../../src/os/shell/unix/commands/table.ts";
import { code, table } from "./markdown.ts";

/** Commands with two names share a row. */
export function unixCommandTable(): string {
	const rows = [...Map.groupBy(unixCommands, ({ means }) => means)].map(([means, commands]) => [
		commands.map((command, index) => code(index === 0 ? usageOf(command) : command.word)).join(", "),
		means.replaceAll("\\", "\\\\"),
	]);
	return table(["command", "meaning"], rows);
}
