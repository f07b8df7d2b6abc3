/** Reads the API types in TypeScript annotations and JSDoc comments. Any other type is unknown. Pure. */
import type { ProgramApi } from "./program-api.ts";
import { childOf, findAncestor, itemsOf, type ParsedFile, type Syntax, stringOf, textOf } from "./syntax.ts";
import { parseType, type ValueType } from "./value-type.ts";

const typeCharsMax = 100;
const commentCharsMax = 2_000;

/** The names that a file declares or imports: the API's name for each, or `unknown` if it is the program's own. */
function readTypeNames({ nodes }: ParsedFile): ReadonlyMap<string, string> {
	const names = new Map<string, string>();
	for (const node of nodes) {
		const isOwn = node.name === "VariableDefinition" && /^(Class|Import)Declaration$/.test(node.parent?.name ?? "");
		if (isOwn || node.name === "TypeDefinition") names.set(textOf(node), "unknown");
		if (node.name !== "ImportGroup") continue;
		const isOfApi = stringOf(childOf(node.parent, "String")) === "quorate";
		for (const item of itemsOf(node))
			names.set(textOf(item.at(-1)), isOfApi ? textOf(item.find(({ name }) => name !== "type")) : "unknown");
	}
	return names;
}

export class Annotations {
	readonly #api: ProgramApi;
	readonly #namesByPath: ReadonlyMap<string, ReadonlyMap<string, string>>;

	constructor(files: readonly ParsedFile[], api: ProgramApi) {
		this.#api = api;
		this.#namesByPath = new Map(files.map((file) => [file.path, readTypeNames(file)]));
	}

	typeOf(type: Syntax | undefined): ValueType {
		const text = textOf(type);
		if (type === undefined || text.length > typeCharsMax) return undefined;
		const names = this.#namesByPath.get(type.file.path);
		const resolve = (name: string, apiName: string | undefined): string => apiName ?? names?.get(name) ?? name;
		return parseType(text.replace(/import\(["']quorate["']\)\.(\w+)|\w+/g, resolve), this.#api);
	}

	/** From `@param {import('quorate').Node} name` in the comment before the parameter's function. */
	documentedTypeOf(parameter: Syntax): ValueType {
		const isDocumented = ({ name, parent }: Syntax): boolean =>
			name.endsWith("Declaration") && parent?.name !== "ExportDeclaration";
		const { from = 0 } = findAncestor(parameter, isDocumented) ?? {};
		// The declaration of an enclosing function documents other parameters.
		const owner = parameter.parent?.parent;
		if (owner === undefined || parameter.file.source.slice(from, owner.from).includes("(")) return undefined;
		const before = parameter.file.source.slice(Math.max(0, from - commentCharsMax), from).trimEnd();
		const comment = before.endsWith("*/") ? before.slice(before.lastIndexOf("/**")) : "";
		const tags = [...comment.matchAll(/@param \{import\(["']quorate["']\)\.(\w+)\} ([\w$]+)/g)];
		return parseType(tags.find(([, , name]) => name === textOf(parameter))?.[1] ?? "", this.#api);
	}
}
