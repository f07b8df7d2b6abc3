/** Refuses two different paths for an option that takes one. Commander would silently use the last. */
import { resolve } from "node:path";
import type { Command, Option } from "commander";
import { QuorateError } from "../../shared/errors.ts";

/** Repeatable options have a list as their default. */
const takesOnePath = ({ flags, defaultValue }: Option): boolean =>
	/<(file|folder|lab|command)>$/.test(flags) && !Array.isArray(defaultValue);

/** Covers the subcommands too. Parsing then throws QuorateError `usage`. */
export function refuseRepeatedPaths(command: Command): void {
	for (const option of command.options.filter(takesOnePath)) {
		let first: string | undefined;
		command.on(`option:${option.name()}`, (path: string) => {
			first ??= path;
			if (resolve(first) !== resolve(path))
				throw new QuorateError("usage", `${option.long} is given twice: "${first}" and "${path}"`, {
					advice: "Give only one, or run the command once for each.",
				});
		});
	}
	for (const subcommand of command.commands) refuseRepeatedPaths(subcommand);
}
