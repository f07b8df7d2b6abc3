/**
 * Finds exports that no module imports. An exported type counts as used if its own file refers to it, because callers
 * may need to name it.
 */
import { posix } from "node:path";
import type { FileTree } from "./files.ts";
import { allNames, type ModuleExport, parseInterface } from "./imports.ts";

function countReferences(text: string, name: string): number {
	const code = text.replace(/\/\*[\s\S]*?\*\//g, "").replace(/^\s*\/\/.*$/gm, "");
	return code.split(/[^\w$]+/).filter((word) => word === name).length;
}

/**
 * Returns each unused export as `path name`, in file order.
 * @param isUsedImplicitly whether something other than an import in the tree uses the export
 */
export function findUnusedExports(
	tree: FileTree,
	isUsedImplicitly: (path: string, name: string) => boolean = () => false,
): readonly string[] {
	const modules = [...tree].map(([path, text]) => ({ path, text, ...parseInterface(path, text) }));
	const importedNames = new Set<string>();
	for (const { path, imports } of modules) {
		for (const { specifier = "", names } of imports) {
			for (const name of names) importedNames.add(`${posix.join(posix.dirname(path), specifier)} ${name}`);
		}
	}
	return modules.flatMap(({ path, text, exports }) => {
		const isUsed = ({ name, isType }: ModuleExport): boolean =>
			importedNames.has(`${path} ${allNames}`) ||
			importedNames.has(`${path} ${name}`) ||
			isUsedImplicitly(path, name) ||
			(isType && countReferences(text, name) > 1);
		return exports.filter((exported) => !isUsed(exported)).map(({ name }) => `${path} ${name}`);
	});
}
