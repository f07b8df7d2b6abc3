/**
 * Finds exports that no module imports. An exported type counts as used if its own file refers to it, because callers
 * may need to name it.
 */
import { posix } from "node:path";
import type { FileTree } from "./files.ts";
import { parseModule, type SyntaxNode, visitPossibleImports } from "./imports.ts";

/** Imported names by module path. `allNames` stands for an import that lists none, such as `import * as`. */
type ImportedNames = ReadonlyMap<string, ReadonlySet<string>>;
const allNames = "*";

interface ExportedName {
	readonly name: string;
	readonly isType: boolean;
}

const nameOf = (node: unknown): string => {
	const { name, value } = node as { readonly name?: string; readonly value?: string };
	return name ?? value ?? "";
};

const asNodes = (node: unknown): readonly SyntaxNode[] => (Array.isArray(node) ? (node as SyntaxNode[]) : []);

function boundNames(pattern: SyntaxNode): readonly string[] {
	if (pattern.type === "Identifier") return [nameOf(pattern)];
	if (pattern.type === "ObjectPattern")
		return asNodes(pattern.properties).flatMap(({ value }) => boundNames(value as SyntaxNode));
	return asNodes(pattern.elements).flatMap((element) => (element === null ? [] : boundNames(element)));
}

function parseExports(statement: SyntaxNode): readonly ExportedName[] {
	if (statement.type !== "ExportNamedDeclaration") return [];
	const declaration = statement.declaration as SyntaxNode | null;
	if (declaration === null)
		return asNodes(statement.specifiers).map(({ exported, exportKind }) => ({
			name: nameOf(exported),
			isType: exportKind === "type",
		}));
	const names =
		declaration.type === "VariableDeclaration"
			? asNodes(declaration.declarations).flatMap(({ id }) => boundNames(id as SyntaxNode))
			: [nameOf(declaration.id)];
	return names.map((name) => ({ name, isType: declaration.type.startsWith("TS") }));
}

/** The module specifier and the imported names, if the node imports or re-exports anything. */
function parseImport(node: SyntaxNode): { readonly source: SyntaxNode; readonly names: readonly string[] } | undefined {
	const source = node.source as SyntaxNode | null | undefined;
	if (source === null || source === undefined) return undefined;
	if (node.type === "ImportDeclaration")
		return {
			source,
			names: asNodes(node.specifiers).map(({ imported }) => (imported === undefined ? allNames : nameOf(imported))),
		};
	if (node.type === "ExportNamedDeclaration")
		return { source, names: asNodes(node.specifiers).map(({ local }) => nameOf(local)) };
	const importsAll =
		node.type === "ImportExpression" || node.type === "TSImportType" || node.type === "ExportAllDeclaration";
	return importsAll ? { source, names: [allNames] } : undefined;
}

function collectImportedNames(tree: FileTree, programs: ReadonlyMap<string, SyntaxNode>): ImportedNames {
	const importedNames = new Map<string, Set<string>>();
	for (const [from, program] of programs) {
		visitPossibleImports(program, tree.get(from) ?? "", (node) => {
			const parsedImport = parseImport(node);
			if (typeof parsedImport?.source.value !== "string") return;
			const path = posix.join(posix.dirname(from), parsedImport.source.value);
			const moduleNames = importedNames.get(path) ?? new Set();
			importedNames.set(path, moduleNames);
			for (const name of parsedImport.names) moduleNames.add(name);
		});
	}
	return importedNames;
}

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
	const programs = new Map([...tree].map(([path, text]) => [path, parseModule(path, text)]));
	const importedNames = collectImportedNames(tree, programs);
	return [...programs].flatMap(([path, program]) => {
		const names = importedNames.get(path);
		const isUsed = ({ name, isType }: ExportedName): boolean =>
			names?.has(allNames) ||
			names?.has(name) ||
			isUsedImplicitly(path, name) ||
			(isType && countReferences(tree.get(path) ?? "", name) > 1);
		return asNodes(program.body)
			.flatMap(parseExports)
			.filter((exportedName) => !isUsed(exportedName))
			.map(({ name }) => `${path} ${name}`);
	});
}
