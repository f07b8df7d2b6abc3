/** The commands for files: save, open, ls, rm, whereis. */
import type { Task } from "../../../core/node-api.ts";
import { notASize, parseSize, sizeText } from "../../../shared/text/sizes.ts";
import { contentFor, contentSum } from "../../common/content.ts";
import type { SaveOptions } from "../../files/contract.ts";
import { clockText } from "../texts.ts";
import { type Answer, bad, type Command, good, type Options, unavailable } from "./command.ts";
import { findNameProblem, nameLengthMax } from "./command-line.ts";
import type { FileInfo, FileResult, FileService } from "./file-service.ts";
import { layoutOptions, parseLayout } from "./layout.ts";
import { matchesPattern, readListRequest } from "./list-request.ts";

const sizeDefault = 24_576;
const transparencyNote =
	"You do not need to know this: the system finds the file by its name.\nAfter a fault, the file can be on other nodes. Its name stays the same.";

export class FileCommands {
	readonly #files: FileService;
	readonly #ownFolders: readonly string[];
	#saves = 0;

	/** @param ownFolders folders of the system, ending with a slash: users cannot change them */
	constructor(files: FileService, ownFolders: readonly string[] = []) {
		this.#files = files;
		this.#ownFolders = ownFolders;
	}

	commands(): readonly Command[] {
		return [
			{
				word: "save",
				usage: "FILE [SIZE]",
				means: "save a file, such as: save budget.pdf 40KB",
				argumentsMax: 2,
				options: this.#files.layouts ? layoutOptions : [],
				run: (given, options) => this.#save(given, options),
			},
			{
				word: "open",
				usage: "FILE",
				means: "read a file",
				argumentsMax: 1,
				run: (given) => this.#withFileName("open", given, (name) => this.#open(name)),
			},
			{
				word: "ls",
				usage: "[PREFIX]",
				means: "list the files",
				argumentsMax: 1,
				run: ([prefix = ""]) => this.#list(prefix.slice(0, nameLengthMax)),
			},
			{
				word: "rm",
				usage: "FILE",
				means: "delete a file",
				argumentsMax: 1,
				run: (given) => this.#withFileName("rm", given, (name) => this.#unlessReserved(name, this.#remove(name))),
			},
			{
				word: "whereis",
				usage: "FILE",
				means: "show the nodes and drives that store a file",
				argumentsMax: 1,
				run: (given) => this.#withFileName("whereis", given, (name) => this.#whereis(name)),
			},
		];
	}

	#withFileName(
		word: string,
		[name]: readonly string[],
		run: (name: string) => Answer | Task<Answer>,
	): Answer | Task<Answer> {
		if (name === undefined) return bad(`no file given; usage: ${word} FILE`);
		const why = findNameProblem(name, this.#files.folders);
		return why === null ? run(name) : bad(why);
	}

	/** @param task has not started yet */
	#unlessReserved(name: string, task: Task<Answer>): Answer | Task<Answer> {
		const folder = this.#ownFolders.find((own) => name.startsWith(own));
		return folder === undefined ? task : bad(`the folder ${folder} is reserved for the system; use another one`);
	}

	#save(given: readonly string[], options: Options): Answer | Task<Answer> {
		const size = given[1];
		const bytes = size === undefined ? sizeDefault : parseSize(size);
		if (bytes === undefined) return bad(notASize);
		const parsed = parseLayout(options);
		if (!parsed.ok) return bad(parsed.why);
		return this.#withFileName("save", given, (name) =>
			this.#unlessReserved(name, this.#store(name, bytes, parsed.layout)),
		);
	}

	*#store(name: string, bytes: number, layout: SaveOptions): Task<Answer> {
		if (bytes > this.#files.bytesMax)
			return bad(`${name} is too large: the maximum for one file is ${sizeText(this.#files.bytesMax)}`);
		const result = yield* this.#files.save(name, contentFor(name, ++this.#saves, bytes), layout);
		return toAnswer(
			name,
			result,
			({ checksum, kept }) =>
				`${name} is saved (${[sizeText(bytes), ...(kept === "" ? [] : [kept])].join(", ")}, checksum ${checksum.toString(16)})`,
		);
	}

	*#open(name: string): Task<Answer> {
		const result = yield* this.#files.open(name);
		if (!result.ok) return errorAnswer(name, result);
		const { bytes, checksum, content } = result.value;
		const heading = `${name}: ${sizeText(bytes)}`;
		// A file system without checksums returns whatever is on its drives.
		const received = contentSum(content);
		if (received === checksum) return good(`${heading}, exactly as it was saved (checksum ${checksum.toString(16)})`);
		return bad(`${heading}, but corrupted (checksum ${received.toString(16)}, saved with ${checksum.toString(16)})`);
	}

	*#remove(name: string): Task<Answer> {
		return toAnswer(name, yield* this.#files.remove(name), () => `${name} is deleted`);
	}

	*#whereis(name: string): Task<Answer> {
		const result = yield* this.#files.whereis(name);
		return toAnswer(name, result, (places) =>
			[`${name} is stored:`, ...places.map((place) => `  ${place}`), transparencyNote].join("\n"),
		);
	}

	/** A name can begin with any character, so the argument is a prefix first, and Unix syntax only if no file has it. */
	*#list(prefix: string): Task<Answer> {
		const result = yield* this.#files.list(prefix);
		const request = result.ok && result.value.files.length === 0 ? readListRequest(prefix) : null;
		if (request === null) return toAnswer("the list", result, listText);
		const meant = yield* this.#files.list(request.prefix);
		const { pattern, problem } = request;
		if (problem !== null && meant.ok && meant.value.files.length > 0) return bad(problem);
		return toAnswer("the list", meant, ({ files, more }) =>
			listText({ files: files.filter(({ name }) => pattern === null || matchesPattern(name, pattern)), more }),
		);
	}
}

function listText({ files, more }: { readonly files: readonly FileInfo[]; readonly more: boolean }): string {
	const lines = files.map(({ name, bytes, savedUs }) => `${name}  ${sizeText(bytes)}  ${clockText(savedUs)}`);
	if (lines.length === 0) return more ? "there are too many files to search; use ls PREFIX" : "no files";
	return [...lines, ...(more ? ["... and more; use ls PREFIX to see fewer files"] : [])].join("\n");
}

/** The answer for the user. */
function toAnswer<Value>(name: string, result: FileResult<Value>, describe: (value: Value) => string): Answer {
	return result.ok ? good(describe(result.value)) : errorAnswer(name, result);
}

function errorAnswer(name: string, result: Extract<FileResult<unknown>, { readonly ok: false }>): Answer {
	switch (result.error) {
		case "unavailable":
			return bad(result.detail ?? unavailable);
		case "notFound":
			return bad(`file not found: ${name}`);
		case "full":
			return bad(`there is not enough space for ${name}; nothing was changed`);
		case "tooLarge":
			return bad(`${name} is too large; nothing was changed`);
		case "damaged":
			return bad(`${name} is corrupted and was not opened`);
		case "refused":
			return bad(result.detail ?? `${name}: the system refused the command`);
	}
}
