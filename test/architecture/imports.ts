/**
 * Extracts a module's imports: import and export statements, `import type`, `import("x")` as an expression or type, and
 * `require`. Type-only imports are included, because using a layer's types is a dependency too.
 */
import { type ParseResult, parseSync } from "vite";

export interface ModuleImport {
	/** As written; undefined for `import(expression)`. */
	readonly specifier: string | undefined;
	/** 1-based. */
	readonly line: number;
	/** Erased by compilation, so it loads nothing at runtime. */
	readonly typeOnly: boolean;
	/** The imported names, or `allNames` for an import that lists none, such as `import * as`. */
	readonly names: readonly string[];
}

export const allNames = "*";

export interface ModuleExport {
	readonly name: string;
	readonly isType: boolean;
}

interface StatementEntry {
	readonly importName: { readonly name: string | null };
	readonly isType: boolean;
}

interface SyntaxNode {
	readonly type: string;
	readonly start: number;
	readonly [property: string]: unknown;
}

function isSyntaxNode(value: unknown): value is SyntaxNode {
	return typeof value === "object" && value !== null && typeof (value as { type?: unknown }).type === "string";
}

/** Visits a syntax node and its descendants in pre-order. */
export function visit(value: unknown, onNode: (node: SyntaxNode) => void): void {
	if (Array.isArray(value)) {
		for (const item of value) visit(item, onNode);
	} else if (isSyntaxNode(value)) {
		onNode(value);
		for (const child of Object.values(value)) if (typeof child === "object") visit(child, onNode);
	}
}

/** The text of a string literal or of a template literal without substitutions. */
function literalText(node: unknown): string | undefined {
	if (!isSyntaxNode(node)) return undefined;
	if (node.type === "Literal" && typeof node.value === "string") return node.value;
	if (node.type === "TemplateLiteral" && (node.expressions as unknown[]).length === 0) {
		return (node.quasis as { value: { cooked: string } }[])[0]?.value.cooked;
	}
	return undefined;
}

/** Matches the imports that are expressions or types, and so can be anywhere in a module. */
function matchNestedImport(node: SyntaxNode): { readonly source: unknown; readonly typeOnly: boolean } | undefined {
	switch (node.type) {
		case "ImportExpression":
			return { source: node.source, typeOnly: false };
		case "TSImportType":
			return { source: node.source, typeOnly: true };
		case "TSExternalModuleReference":
			return { source: node.expression, typeOnly: false };
		case "CallExpression": {
			const callee = node.callee as SyntaxNode;
			return callee.type === "Identifier" && callee.name === "require"
				? { source: (node.arguments as unknown[])[0], typeOnly: false }
				: undefined;
		}
		default:
			return undefined;
	}
}

/**
 * The result's `program` is built on first use, which takes far longer than parsing. Its `module` lists the import and
 * export statements.
 * @param path decides the language (ts, tsx, mjs)
 * @throws Error when the file does not parse
 */
export function parseModule(path: string, text: string): ParseResult {
	const result = parseSync(path, text);
	const [error] = result.errors;
	if (error) throw new Error(`${path} does not parse: ${error.message}`);
	return result;
}

/** @throws Error when the file does not parse */
export function parseInterface(path: string, text: string): { imports: ModuleImport[]; exports: ModuleExport[] } {
	const parsed = parseModule(path, text);
	const imports: (Omit<ModuleImport, "line"> & { readonly start: number })[] = [];
	const exports: ModuleExport[] = [];
	const addStatement = (start: number, specifier: string, entries: readonly StatementEntry[]): void => {
		const typeOnly = entries.length > 0 && entries.every(({ isType }) => isType);
		imports.push({ start, specifier, typeOnly, names: entries.map(({ importName }) => importName.name ?? allNames) });
	};
	for (const { start, moduleRequest, entries } of parsed.module.staticImports)
		addStatement(start, moduleRequest.value, entries);
	for (const { start, entries } of parsed.module.staticExports) {
		const specifier = entries[0]?.moduleRequest?.value;
		if (specifier !== undefined) addStatement(start, specifier, entries);
		for (const { exportName, isType } of entries)
			if (exportName.name !== null) exports.push({ name: exportName.name, isType });
	}
	if (/\b(import|require)\s*\(/.test(text)) {
		visit(parsed.program, (node) => {
			const match = matchNestedImport(node);
			if (match)
				imports.push({
					start: node.start,
					specifier: literalText(match.source),
					typeOnly: match.typeOnly,
					names: [allNames],
				});
		});
	}
	const lineAt = (offset: number): number => text.slice(0, offset).split("\n").length;
	return {
		imports: imports.sort((a, b) => a.start - b.start).map(({ start, ...rest }) => ({ ...rest, line: lineAt(start) })),
		exports,
	};
}

/** @throws Error when the file does not parse */
export const parseImports = (path: string, text: string): ModuleImport[] => parseInterface(path, text).imports;
