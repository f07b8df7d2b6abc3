/**
 * Extracts a module's imports: import and export statements, `import type`, `import("x")` as an expression or type, and
 * `require`. Type-only imports are included, because using a layer's types is a dependency too.
 */
import { parseSync } from "vite";

export interface ModuleImport {
	/** As written; undefined for `import(expression)`. */
	readonly specifier: string | undefined;
	/** 1-based. */
	readonly line: number;
	/** Erased by compilation, so it loads nothing at runtime. */
	readonly typeOnly: boolean;
}

export interface SyntaxNode {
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

/** Visits the top-level statements, and the rest of the tree only if the text may have an import there. */
export function visitPossibleImports(program: SyntaxNode, text: string, onNode: (node: SyntaxNode) => void): void {
	if (/\b(import|require)\s*\(/.test(text)) visit(program, onNode);
	else for (const statement of program.body as readonly SyntaxNode[]) onNode(statement);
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

function isTypeOnly(node: SyntaxNode, kind: "importKind" | "exportKind"): boolean {
	if (node[kind] === "type") return true;
	const specifiers = (node.specifiers ?? []) as readonly SyntaxNode[];
	return specifiers.length > 0 && specifiers.every((specifier) => specifier[kind] === "type");
}

function matchImport(node: SyntaxNode): { readonly source: unknown; readonly typeOnly: boolean } | undefined {
	switch (node.type) {
		case "ImportDeclaration":
			return { source: node.source, typeOnly: isTypeOnly(node, "importKind") };
		case "ExportNamedDeclaration":
		case "ExportAllDeclaration":
			return node.source ? { source: node.source, typeOnly: isTypeOnly(node, "exportKind") } : undefined;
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
 * @param path decides the language (ts, tsx, mjs)
 * @throws Error when the file does not parse
 */
export function parseModule(path: string, text: string): SyntaxNode {
	const { program, errors } = parseSync(path, text);
	const [error] = errors;
	if (error) throw new Error(`${path} does not parse: ${error.message}`);
	return program as unknown as SyntaxNode;
}

/** @throws Error when the file does not parse */
export function parseImports(path: string, text: string): ModuleImport[] {
	const imports: ModuleImport[] = [];
	visitPossibleImports(parseModule(path, text), text, (node) => {
		const match = matchImport(node);
		if (match)
			imports.push({
				specifier: literalText(match.source),
				line: text.slice(0, node.start).split("\n").length,
				typeOnly: match.typeOnly,
			});
	});
	return imports;
}
