/** Turns the parser's commands into ours, and refuses each construct that the Unix shell lacks. Pure. */
import * as bash from "unbash";
import { type Located, lacks, refuseAt, SyntaxProblem, shown, usePython, useQuotes } from "./problem.ts";
import { checkSyntax } from "./syntax-errors.ts";
import type { Command, Loop, Redirect, SimpleCommand, Statement, Word } from "./tree.ts";
import { checkSettable, describeLookalike, type ReadScript, readDocument, readWord } from "./words.ts";

/** Of loops and `$(...)` within one text. */
const nestingMax = 8;
/** Each one holds its whole output. */
const stagesMax = 10;

const foreignCommands = {
	If: ["if", `use && and ||, or ${usePython}`],
	Case: ["case", usePython],
	Select: ["select", usePython],
	Function: ["a function", usePython],
	Coproc: ["coproc", usePython],
	ArithmeticFor: ["for ((...))", "write for i in $(seq 1 5)"],
	ArithmeticCommand: ["((...))", usePython],
	TestCommand: ["[[ ... ]]", usePython],
	Subshell: ["( ... )", "put the commands in a file, and run it with sh"],
	BraceGroup: ["{ ...; }", "put the commands in a file, and run it with sh"],
} as const;

const allArguments: Word = {
	parts: [{ kind: "variable", name: "@", isQuoted: true }],
	source: '"$@"',
	lookalike: null,
};

class StatementReader {
	readonly #source: string;
	#depth: number;

	constructor(source: string, depth = 0) {
		this.#source = source;
		this.#depth = depth;
	}

	read(statements: readonly bash.Statement[]): readonly Statement[] {
		return statements.flatMap((statement) => {
			const { command, background = false } = statement;
			if (command.type !== "AndOr") return [this.#readPipeline(command, "anything", background)];
			if (background) lacks(statement, "& after && or ||", "only one program can run in the background");
			const conditions = [
				"anything",
				...command.operators.map((each) => (each === "&&" ? "success" : "failure")),
			] as const;
			return command.commands.map((each, index) => this.#readPipeline(each, conditions[index] ?? "anything", false));
		});
	}

	#nested<Value>(node: Located, read: () => Value): Value {
		if (++this.#depth > nestingMax)
			refuseAt(node, `loops and $(...) are nested too deeply; the maximum is ${nestingMax}`);
		const value = read();
		this.#depth--;
		return value;
	}

	readonly #readScript: ReadScript = (part) =>
		this.#nested(part, () => {
			const { script } = part;
			// The parser reports no error for one that is still open at the end of a here-document.
			if (script === undefined || script.errors?.length || !/[)`]$/.test(part.text))
				refuseAt(part, `syntax error in ${shown(part.text.trimEnd())}`);
			return new StatementReader(script.source ?? this.#source, this.#depth).read(script.commands);
		});

	#readWord(word: bash.Word): Word {
		return readWord(word, this.#readScript);
	}

	#readPipeline(node: bash.PipelineNode, runsAfter: Statement["runsAfter"], isBackground: boolean): Statement {
		const {
			prefixes,
			operators,
			commands: nodes,
		} = node.type === "Pipeline" ? node : { prefixes: [], operators: [], commands: [node] };
		for (const prefix of prefixes) {
			if (prefix.type === "Negation") lacks(prefix, "! before a command", "swap && and ||");
			if (prefix.posix !== undefined) lacks(prefix, "time -p", "leave out -p");
		}
		if (operators.some((operator) => operator === "|&")) lacks(node, "|&", "write 2>&1 |");
		if (nodes.length > stagesMax) refuseAt(node, `too many commands in one pipeline; the maximum is ${stagesMax}`);
		const [start] = nodes;
		if (start === undefined) refuseAt(node, "time needs a command after it");
		const commands = nodes.map((each) => this.#readCommand(each));
		const isTimed = prefixes.length > 0;
		const statement = { runsAfter, commands, isTimed, isBackground, source: this.#source.slice(start.pos, node.end) };
		if (isBackground) checkBackground(node, statement);
		return statement;
	}

	#readCommand(node: bash.CommandNode): Command {
		if (node.type === "Command") return this.#readSimple(node);
		if (node.type === "For") return this.#readLoop(node);
		if (node.type === "While") return lacks(node, node.kind, `use for, or ${usePython}`);
		if (node.type !== "Redirected") return lacks(node, ...(foreignCommands[node.type] as readonly [string, string]));
		return { ...this.#readCommand(node.command), redirects: node.redirects.map((each) => this.#readRedirect(each)) };
	}

	#readLoop(node: bash.For): Loop {
		checkSettable(node.name, node.name.text);
		const words = node.wordlist?.map((word) => this.#readWord(word)) ?? [allArguments];
		const body = this.#nested(node, () => this.read(node.body.commands));
		return { kind: "for", name: node.name.text, words, body, redirects: [] };
	}

	#readSimple(node: bash.Command): SimpleCommand {
		// The parser takes it for the start of a function, and drops it without an error if no ) follows.
		if (node.name !== undefined && this.#isFollowedBy(node.name, /(?:[ \t]|\\\n)*\(/y))
			refuseAt(node, `syntax error near (; ${useQuotes}`);
		const assignments = node.prefix.flatMap((each) => (each.type === "Assignment" ? [this.#readAssignment(each)] : []));
		const given = node.name === undefined ? [] : [node.name, ...node.args];
		const words = given.map((each) =>
			each.type === "Word"
				? this.#readWord(each)
				: lacks(node, shown(node.name?.text ?? ""), "NAME=VALUE sets a variable"),
		);
		const [assignment] = assignments;
		if (assignment !== undefined && words.length > 0)
			lacks(
				node,
				`${assignment.name}=... before a command`,
				"put a value with spaces in quotes, and ; before a command",
			);
		const redirects = node.redirects.map((each) => this.#readRedirect(each));
		if (words.length === 0 && redirects.some(({ kind }) => kind === "read"))
			lacks(node, "< without a command", "use cat");
		return { kind: "simple", assignments, words, redirects };
	}

	#isFollowedBy({ end }: { readonly end: number }, stickyPattern: RegExp): boolean {
		stickyPattern.lastIndex = end;
		return stickyPattern.test(this.#source);
	}

	#readAssignment(node: bash.Assignment): SimpleCommand["assignments"][number] {
		const { name, value } = node;
		if (value.type === "ArrayValue" || node.index !== undefined) lacks(node, "an array", usePython);
		if (node.append === true) lacks(node, "+=", `write ${shown(name)}="$${shown(name)} more"`);
		if (/^[^'"]*:~(\/|:|$)/.test(value.text)) lacks(node, `~ in ${shown(node.text)}`, useQuotes);
		checkSettable(node, name);
		return { name, value: this.#readWord(value) };
	}

	#readRedirect(node: bash.Redirection): Redirect {
		if (node.type === "HereString") return lacks(node, "<<<", "write echo TEXT | COMMAND");
		const { descriptor, operator } = node;
		const prefix = descriptor === undefined ? "" : this.#source.slice(descriptor.pos, descriptor.end);
		const written = prefix + operator;
		if (node.type === "HereDoc") {
			if (prefix !== "") lacks(node, shown(written), "write <<END");
			if (node.closing === undefined)
				throw new SyntaxProblem(
					"unfinished",
					node.pos,
					`a line with only ${shown(node.delimiter?.value ?? "")} must end the text after <<`,
				);
			return { kind: "document", text: readDocument(node, this.#readScript) };
		}
		const { target } = node;
		// In `> 2>FILE`, the parser takes the 2 for a file.
		if (
			target === undefined ||
			(!operator.includes("&") && /^\d+$/.test(target.text) && this.#isFollowedBy(target, /[<>]/y))
		)
			refuseAt(node, `a file name must follow ${operator}`);
		const file = this.#readWord(target);
		const lookalike = describeLookalike(file);
		if (lookalike !== null) refuseAt(node, lookalike);
		const stream = prefix === "2" ? "stderr" : "stdout";
		if (/^0?<$/.test(written)) return { kind: "read", file };
		if (/^[12]?>>?$/.test(written)) return { kind: "write", stream, file, isAppending: operator === ">>" };
		if (/^(2>&1|1?>&2)$/.test(written + file.source)) return { kind: "join", stream };
		if (operator.includes("&"))
			return lacks(node, shown(operator.startsWith("&") ? written : written + file.source), "write > FILE 2>&1");
		return lacks(
			node,
			shown(written),
			prefix === "" ? "use <, > or >>" : `put a space before ${operator} if the number is part of your text`,
		);
	}
}

function checkBackground(node: Located, { commands: [command, ...others], isTimed }: Statement): void {
	if (others.length > 0) refuseAt(node, "a command with | cannot end with &");
	if (isTimed) refuseAt(node, "a command with time cannot end with &");
	if (command?.kind !== "simple") refuseAt(node, "a loop cannot end with &; put & after a program inside it");
	if (command.redirects.length > 0) refuseAt(node, "a command with > or < cannot end with &");
	if (command.words.length === 0) refuseAt(node, "& needs a command before it");
}

/** @throws SyntaxProblem */
export function readStatements(source: string): readonly Statement[] {
	const script = bash.parse(source);
	checkSyntax(source, script);
	return new StatementReader(source).read(script.commands);
}
