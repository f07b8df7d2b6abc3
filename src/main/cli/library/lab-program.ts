/** Declares the arguments and options of `quorate lab`. */

import { Option } from "commander";
import { labTemplates } from "../../../lab-editor/palette/templates.ts";
import type { CommandContext } from "../command-context.ts";
import {
	type CheckLabFlags,
	checkLabCommand,
	defaultTemplate,
	type NewLabFlags,
	newLabCommand,
} from "./lab-command.ts";

const libraryHelp = "folder with your own labs (default: your library)";

export function addLabCommands({ program, terminal, finish }: CommandContext): void {
	const lab = program.command("lab").description("make a lab of your own, or check one");
	lab
		.command("new")
		.argument("<folder>", "folder for the lab; its name becomes the lab's id")
		.description("make a lab from a template, or as a copy of another lab")
		.addOption(
			new Option(
				"--template <name>",
				`${labTemplates.map(({ id }) => id).join(", ")} (default: ${defaultTemplate})`,
			).conflicts("from"),
		)
		.option("--from <lab>", "name of a lab, or a lab file")
		.option("--library <folder>", libraryHelp)
		.action((folder: string, flags: NewLabFlags) => finish(newLabCommand(folder, flags, terminal)));
	lab
		.command("check")
		.argument("<file>", "lab file, folder with a lab.yaml, or name of a lab")
		.description("find mistakes in a lab without running it")
		.option("--json", "print JSON")
		.option("--library <folder>", libraryHelp)
		.action(async (file: string, flags: CheckLabFlags) => finish(await checkLabCommand(file, flags, terminal)));
}
