/**
 * The CLI's top-level options, help and errors. Each command is declared and implemented in its own module. Thread:
 * main.
 */
import { Command, CommanderError, Help } from "commander";
import { programVersion } from "../files/program-folder.ts";
import { loadCommands } from "./commands.ts";
import { printRunError } from "./crash-report.ts";
import { type ExitCode, exitCodeMeanings, exitCodes } from "./exit-codes.ts";
import { repairDashes } from "./option-dashes.ts";
import { refuseRepeatedPaths } from "./repeated-paths.ts";
import type { StandbyPool } from "./standby-pool.ts";
import { Terminal } from "./terminal.ts";

const about = `Run, break and replay distributed systems.

The same lab, seed and commands always give exactly the same run.`;

const exitCodeLines = Object.entries(exitCodeMeanings).map(([code, meaning]) => `  ${code.padEnd(4)}${meaning}`);

const examples = `
Examples:
  quorate labs                                     list the labs
  quorate run front-door                           five web servers, one of them crashes
  quorate run front-door --speed 1x                the same run in real time
  quorate run front-door --seed 7 --save a.quorate another run, saved in a file
  quorate run ping --at "3s cut client-1 server-1" add a fault
  quorate sweep split-brain --set guard=none,lease count failures over 100 seeds
  quorate search elections --save found.quorate    look for faults that make a check fail
  quorate test echo.js --workload echo             test a program of your own
  quorate replay a.quorate --node web-3 --from 5s  list the events of web-3
  quorate verify a.quorate                         run again and compare all events

Exit codes:
${exitCodeLines.join("\n")}

Set NO_COLOR=1 for output without colours.`;

/** Only for a command that would use the default library. */
async function checkLibrary(command: Command, terminal: Terminal): Promise<void> {
	const hasOption = command.options.some(({ long }) => long === "--library");
	if (!hasOption || command.getOptionValue("library") !== undefined) return;
	// Imported lazily, so that other commands do not load it.
	const { reportMissingLibrary } = await import("./library-flag.ts");
	await reportMissingLibrary(terminal);
}

function buildProgram(terminal: Terminal): Command {
	const program = new Command("quorate");
	program
		.description(about)
		.addHelpText("after", examples)
		.version(programVersion(), "--version", "show the version")
		.helpOption("-h, --help", "show this help")
		.helpCommand("help [command]", "show the options of a command")
		.showSuggestionAfterError(true)
		.enablePositionalOptions()
		.hook("preAction", (_, command) => checkLibrary(command, terminal))
		// Hide the uninformative "(default: [])" of repeatable options.
		.configureHelp({
			optionDescription: (option) => new Help().optionDescription(option).replace(" (default: [])", ""),
		})
		.exitOverride()
		.configureOutput({
			writeOut: (text) => void terminal.write(text),
			writeErr: (text) => terminal.note(text.trimEnd()),
		});
	return program;
}

function withRepairedDashes(program: Command, given: readonly string[], terminal: Terminal): readonly string[] {
	const options = program.commands.find((command) => command.name() === given[0])?.options ?? [];
	const { args, notes } = repairDashes(
		given,
		options.flatMap(({ long }) => long ?? []),
	);
	for (const note of notes) terminal.note(`Note: ${note}`);
	return args;
}

/** Runs the command and prints its errors. */
export async function executeCommandLine(
	args: readonly string[],
	standbyPool: StandbyPool,
	terminal: Terminal,
): Promise<ExitCode> {
	let exitCode: ExitCode = exitCodes.ok;
	const finish = (code: ExitCode): void => {
		exitCode = code;
	};
	const program = buildProgram(terminal);
	try {
		for (const addCommand of await loadCommands(args)) addCommand({ program, terminal, standbyPool, finish });
		refuseRepeatedPaths(program);
		if (args.length === 0) program.outputHelp();
		else await program.parseAsync(withRepairedDashes(program, args, terminal), { from: "user" });
		return exitCode;
	} catch (error) {
		if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.usage;
		return printRunError(error, {}, terminal);
	}
}

/** Runs the command on this process's streams, and sets `process.exitCode`. */
export async function runCommandLine(args: readonly string[], standbyPool: StandbyPool): Promise<void> {
	const terminal = new Terminal();
	process.on("uncaughtException", (error) => process.exit(printRunError(error, {}, terminal)));
	process.exitCode = await executeCommandLine(args, standbyPool, terminal);
}
