/** The commands that run a file of commands: sh, bash, and ./FILE, which can also be a Python program. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { textOfBytes } from "../../../common/byte-text.ts";
import { decodeUtf8 } from "../../../common/utf8.ts";
import { type Call, type UnixCommand, unlimited } from "../call.ts";
import { shown, unsupported } from "../shell-error.ts";
import { type ProgramFile, readProgram } from "./program-file.ts";
import { launchPython } from "./python.ts";

const shebangBytesMax = 256;

/** Windows' editors save a script with a byte order mark, and with a carriage return in each line. */
function* runFile(call: Call, { content }: ProgramFile, argv: readonly string[]): Task<string> {
	const text = textOfBytes(content)
		.replace(/^\ufeff/, "")
		.replaceAll("\r\n", "\n");
	if (text.includes("\0")) unsupported(`${shown(argv[0] ?? "")}: this is no script; save it as plain text in UTF-8`);
	call.status = yield* call.runScript(text, argv);
	return "";
}

function shellCommand(word: string): UnixCommand {
	return {
		word,
		usage: "FILE [ARGUMENT...]",
		means: "Runs the commands in a file. They see its arguments as $1, $2 and so on.",
		example: `${word} tidy.sh notes.txt`,
		options: "raw",
		argumentsMax: unlimited,
		check(call) {
			const [first] = call.args;
			if (first === undefined) call.unsupported("name a file");
			else if (first.startsWith("-")) call.unsupported(`the option ${shown(first)} is not supported`);
			else if (first.endsWith(".py")) unsupported(`${word}: this is a Python program; type python ${shown(first)}`);
		},
		*run(call) {
			return yield* runFile(call, yield* readProgram(call, call.args[0] ?? ""), call.args);
		},
	};
}

export const sh = shellCommand("sh");
export const bash = shellCommand("bash");

function languageOf(name: string, { path, content }: ProgramFile): "python" | "sh" {
	const [firstLine = ""] = decodeUtf8(content.subarray(0, shebangBytesMax)).split("\n");
	if (path.endsWith(".py") || /^\ufeff?#!.*python/.test(firstLine)) return "python";
	if (path.endsWith(".sh") || /^\ufeff?#!.*\b(ba)?sh\s*$/.test(firstLine)) return "sh";
	return unsupported(
		`${shown(name)}: only Python programs and shell scripts run here; put python or sh before its name`,
	);
}

/** For a first word with a slash. */
export function fileCommand(name: string): UnixCommand {
	return {
		word: name,
		usage: "[ARGUMENT...]",
		means: "Runs a file.",
		options: "raw",
		argumentsMax: unlimited,
		*start(call) {
			const file = yield* readProgram(call, name);
			if (languageOf(name, file) === "sh")
				unsupported(`${shown(name)}: a script cannot end with &; put & after a program inside it`);
			return yield* launchPython(call, { file, argv: [name, ...call.args], isBackground: true });
		},
		*run(call) {
			const file = yield* readProgram(call, name);
			const argv = [name, ...call.args];
			if (languageOf(name, file) === "sh") return yield* runFile(call, file, argv);
			return yield* (yield* launchPython(call, { file, argv, isBackground: false })).result();
		},
	};
}
