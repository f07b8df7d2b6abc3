/** The commands, their arguments and options, and the exit codes, as `quorate --help` knows them. */
import { type Argument, Command, type Option } from "commander";
import type { CommandContext } from "../../src/main/cli/command-context.ts";
import { loadCommands } from "../../src/main/cli/commands.ts";
import { exitCodeMeanings } from "../../src/main/cli/exit-codes.ts";
import { blocks, code, sentence, table } from "./markdown.ts";
import { type Row, type RowGroup, tableWithoutRepeats } from "./shared-rows.ts";

const program = new Command("quorate").enablePositionalOptions();
// A command uses the rest of its context only when it runs.
for (const addCommand of await loadCommands([])) addCommand({ program } as CommandContext);

const leavesOf = (command: Command): readonly Command[] =>
	command.commands.length === 0 ? [command] : command.commands.flatMap(leavesOf);
const commands = leavesOf(program);

const nameOf = (command: Command): string =>
	command.parent === null || command.parent === program
		? command.name()
		: `${nameOf(command.parent)} ${command.name()}`;

/** Sets options and file extensions as code. */
const withCode = (text: string): string => text.replace(/(?<![\w-])--[a-z][a-z-]*|(?<= )\.[a-z]+\b/g, code);

function placeholderOf(argument: Argument): string {
	const name = argument.name().toUpperCase() + (argument.variadic ? "..." : "");
	return argument.required ? name : `[${name}]`;
}

const flagsOf = ({ flags }: Option): string => flags.replace(/<(.+)>/, (_, name: string) => name.toUpperCase());

function optionRow(option: Option): Row {
	const { description, defaultValue, mandatory } = option;
	const hasDefault = typeof defaultValue === "string" && defaultValue !== "";
	return [
		code(flagsOf(option)),
		withCode(description) + (hasDefault ? ` (default: ${code(defaultValue)})` : "") + (mandatory ? " (required)" : ""),
	];
}

/** The page describes these once, because many commands have them. */
const isCommonOption = ({ long }: Option): boolean => long === "--library" || long === "--json";
const isListedOption = (option: Option): boolean => !option.hidden && !isCommonOption(option);

/** The help of these options lists all values, which the manual has on other pages. */
const linkedMeanings: { readonly [commandAndOption: string]: string } = {
	"export --format": "one of the [formats](exports.md) (required)",
	"search --faults":
		"all, or some [kinds](sweeps-and-search.md#kinds-of-faults) (default: usual ones that the services should survive)",
	"test --workload": "one of the [workloads](maelstrom.md#workloads)",
};

function optionRowOf(command: Command, option: Option): Row {
	const row = optionRow(option);
	const meaning = linkedMeanings[`${nameOf(command)} ${option.long}`];
	return meaning === undefined ? row : [row[0], meaning];
}

function commandRows(command: Command): RowGroup {
	const { registeredArguments, options } = command;
	const rows = [
		...registeredArguments.map(
			(argument): Row => [code(argument.name().toUpperCase()), withCode(argument.description)],
		),
		...options.filter(isListedOption).map((option) => optionRowOf(command, option)),
	];
	return { owner: nameOf(command), rows };
}

/** Its purpose is in the table of commands. */
function commandSection(command: Command, index: number): string {
	const common = command.options.filter(isCommonOption).map((option) => `[${flagsOf(option)}]`);
	const others = command.options.some(isListedOption) ? ["[OPTIONS]"] : [];
	const placeholders = [...command.registeredArguments.map(placeholderOf), ...common, ...others];
	const own = commandRows(command);
	const earlier = commands.slice(0, index).map(commandRows);
	return blocks(
		`### ${nameOf(command)}`,
		`    ${["quorate", nameOf(command), ...placeholders].join(" ")}`,
		...(own.rows.length === 0 ? [] : [tableWithoutRepeats(["argument or option", "meaning"], own, earlier)]),
	);
}

export function commandTable(): string {
	const rows = commands.map((command) => {
		const name = nameOf(command);
		return [`[${code(name)}](#${name.replaceAll(" ", "-")})`, sentence(command.description())];
	});
	return table(["command", "purpose"], rows);
}

export const commandSections = (): string => blocks(...commands.map(commandSection));

export const exitCodeTable = (): string => table(["code", "meaning"], Object.entries(exitCodeMeanings));
