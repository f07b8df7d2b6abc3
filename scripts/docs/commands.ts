/** The commands, their arguments and options, and the exit codes, as `quorate --help` knows them. */
import { type Argument, Command, type Option } from "commander";
import type { CommandContext } from "../../src/main/cli/command-context.ts";
import { loadCommands } from "../../src/main/cli/commands.ts";
import { exitCodeMeanings } from "../../src/main/cli/exit-codes.ts";
import { blocks, code, sentence, table } from "./markdown.ts";
import type { Row } from "./shared-rows.ts";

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

function rowsOf(command: Command): readonly Row[] {
	return [
		...command.registeredArguments.map(
			(argument): Row => [code(argument.name().toUpperCase()), withCode(argument.description)],
		),
		...command.options.filter(({ hidden }) => !hidden).map((option) => optionRowOf(command, option)),
	];
}

const isOption = ([name]: Row): boolean => name.startsWith("`-");
const nameInRow = ([flags]: Row): string => /--[a-z-]+/.exec(flags)?.[0] ?? flags;

/** For each option, the description that most commands give it, if several do. Sorted by name. */
function findSharedOptions(): readonly Row[] {
	const byName = Map.groupBy(commands.flatMap(rowsOf).filter(isOption), nameInRow);
	return [...byName.keys()].sort().flatMap((name) => {
		const equalRows = [...Map.groupBy(byName.get(name) ?? [], (row) => row.join()).values()];
		const [commonest = []] = equalRows.toSorted((a, b) => b.length - a.length);
		return commonest.length > 1 ? commonest.slice(0, 1) : [];
	});
}

const sharedOptions = findSharedOptions();
/** These mean the same in every command, although their help differs. */
const alwaysShared = ["--json", "--library"];
const isShared = (row: Row): boolean =>
	alwaysShared.includes(nameInRow(row)) || sharedOptions.some((shared) => shared.join() === row.join());

/** Its purpose is in the table of commands. */
function commandSection(command: Command): string {
	const rows = rowsOf(command);
	const own = rows.filter((row) => !isShared(row));
	const shared = rows.filter(isShared).map((row) => code(nameInRow(row)));
	return blocks(
		`### ${nameOf(command)}`,
		`    ${["quorate", nameOf(command), ...command.registeredArguments.map(placeholderOf)].join(" ")}`,
		own.length === 0 ? "" : table(["argument or option", "meaning"], own),
		shared.length === 0 ? "" : `Shared options: ${shared.join(", ")}.`,
	);
}

export function commandTable(): string {
	const rows = commands.map((command) => {
		const name = nameOf(command);
		return [`[${code(name)}](#${name.replaceAll(" ", "-")})`, sentence(command.description())];
	});
	return table(["command", "purpose"], rows);
}

export const commandSections = (): string =>
	blocks(table(["shared option", "meaning"], sharedOptions), ...commands.map(commandSection));

export const exitCodeTable = (): string => table(["code", "meaning"], Object.entries(exitCodeMeanings));
