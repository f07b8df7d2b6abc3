/**
 * Resolves the names in a program's files to variables, by JavaScript's rules of scope. An imported name is the same
 * variable as the exported one, and `this.x` is a variable of its class. Pure.
 */
import { findIn, isFileSpecifier, resolveImport } from "../../shared/program/resolve-import.ts";
import {
	childOf,
	findAncestor,
	isAssigned,
	isFunction,
	itemsOf,
	memberNameOf,
	type ParsedFile,
	type Syntax,
	siblingOf,
	stringOf,
	textOf,
} from "./syntax.ts";

export interface Variable {
	/** The definitions and the targets of assignments. */
	readonly writes: Syntax[];
	readonly reads: Syntax[];
	/** It can be read before its first write: a `var` or a field. */
	readonly isHoisted: boolean;
}

const blockNames = new Set(["Script", "Block", "ForStatement", "SwitchBody", "CatchClause", "ClassExpression"]);
const patternNames = new Set(["ObjectPattern", "ArrayPattern", "PatternProperty"]);
const isScope = (node: Syntax): boolean => blockNames.has(node.name) || isFunction(node);
const isVarScope = (node: Syntax): boolean => node.name === "Script" || isFunction(node);
const isClassMember = ({ name }: Syntax): boolean => name === "MethodDeclaration" || name === "PropertyDeclaration";
const rebindsThis = (node: Syntax): boolean =>
	isClassMember(node) || (isFunction(node) && node.name !== "ArrowFunction");
/** The key of a file's default export, which no declaration can have. */
const defaultName = "default";

export class Scopes {
	readonly #declared = new Map<Syntax, Map<string, Variable>>();
	readonly #variables = new Map<Syntax, Variable>();
	/** By path, then by exported name. */
	readonly #exports = new Map<string, Map<string, Variable>>();

	constructor(files: readonly ParsedFile[]) {
		const nodes = files.flatMap((file) => file.nodes);
		for (const { path } of files) this.#exports.set(path, new Map());
		for (const node of nodes) this.#declare(node);
		for (const node of nodes) this.#noteExports(node);
		const sources = new Map(files.map(({ path, source }) => [path, source]));
		for (const node of nodes) if (node.name === "ImportDeclaration") this.#linkImports(node, sources);
		for (const node of nodes) if (!this.#variables.has(node)) this.#noteUse(node);
	}

	/** @returns undefined for a global, and for a node that names no variable */
	variableOf(node: Syntax | undefined): Variable | undefined {
		return node && this.#variables.get(node);
	}

	/** The names that a node declares as a scope. The members of a class begin with a dot. */
	namesIn(scope: Syntax): readonly string[] {
		return [...(this.#declared.get(scope)?.keys() ?? [])];
	}

	defaultExportOf(path: string): Variable | undefined {
		return this.#exports.get(path)?.get(defaultName);
	}

	#add(scope: Syntax | undefined, name: string, isHoisted = false): Variable {
		const variables = (scope && this.#declared.get(scope)) ?? new Map<string, Variable>();
		const variable = variables.get(name) ?? { writes: [], reads: [], isHoisted };
		if (scope !== undefined) this.#declared.set(scope, variables.set(name, variable));
		return variable;
	}

	#note(node: Syntax, variable: Variable | undefined, use: "reads" | "writes"): void {
		if (variable === undefined) return;
		variable[use].push(node);
		this.#variables.set(node, variable);
	}

	#lookUp(node: Syntax): Variable | undefined {
		const name = textOf(node);
		const scope = findAncestor(node, (ancestor) => this.#declared.get(ancestor)?.has(name) === true);
		return scope && this.#declared.get(scope)?.get(name);
	}

	#declare(node: Syntax): void {
		if (isClassMember(node))
			this.#note(node, this.#add(node.parent, `.${memberNameOf(node)}`, !isFunction(node)), "writes");
		const owner = node.name === "VariableDefinition" && findAncestor(node, ({ name }) => !patternNames.has(name));
		if (!owner || owner.name === "AssignmentExpression" || owner.name === "ExpressionStatement") return;
		// The head of a loop without a keyword assigns, and the parameters of a type declare nothing.
		if (/^For(Of|In)Spec$/.test(owner.name) && patternNames.has(owner.children[0]?.name ?? "")) return;
		if (owner.name === "ParamList" && !(owner.parent !== undefined && isFunction(owner.parent))) return;
		const isVar = owner.children[0]?.name === "var";
		const isOwnScope = ["FunctionExpression", "ClassExpression", "CatchClause"].includes(owner.name);
		const scope = isOwnScope ? owner : findAncestor(owner, isVar ? isVarScope : isScope);
		this.#note(node, this.#add(scope, textOf(node), isVar), "writes");
		// TypeScript's `constructor(private node)` also declares a field.
		if (["Privacy", "readonly"].includes(siblingOf(node, -1)?.name ?? ""))
			this.#add(scope?.parent, `.${textOf(node)}`, true).writes.push(node);
	}

	#noteExports(node: Syntax): void {
		const exports = this.#exports.get(node.file.path);
		const isCommonJs = node.name === "AssignmentExpression" && textOf(node.children[0]) === "module.exports";
		if (!isCommonJs && (node.name !== "ExportDeclaration" || childOf(node, "from") !== undefined)) return;
		const add = (name: string, variable: Variable | undefined): unknown => variable && exports?.set(name, variable);
		const value = isCommonJs ? node.children[2] : siblingOf(childOf(node, "default"), 1);
		if (value !== undefined) {
			const name = value.name.endsWith("Declaration") ? childOf(value, "VariableDefinition") : undefined;
			if (name === undefined && value.name !== "VariableName")
				this.#note(value, this.#add(undefined, defaultName), "writes");
			add(defaultName, value.name === "VariableName" ? this.#lookUp(value) : this.variableOf(name ?? value));
			return;
		}
		for (const [local, ...rest] of itemsOf(childOf(node, "ExportGroup")))
			if (local !== undefined) add(textOf(rest.at(-1) ?? local), this.#lookUp(local));
		for (const name of node.children[1]?.children ?? [])
			if (name.name === "VariableDefinition") add(textOf(name), this.variableOf(name));
	}

	#linkImports(declaration: Syntax, sources: ReadonlyMap<string, string>): void {
		const specifier = stringOf(childOf(declaration, "String")) ?? "";
		if (!isFileSpecifier(specifier) || declaration.parent === undefined) return;
		const context = { importer: declaration.file.path, programFolder: "", find: findIn(sources) };
		const resolution = resolveImport(specifier, context);
		const exports = "path" in resolution ? this.#exports.get(resolution.path) : undefined;
		const names = itemsOf(childOf(declaration, "ImportGroup")).map((item) => [textOf(item[0]), textOf(item.at(-1))]);
		if (declaration.children[1]?.name === "VariableDefinition")
			names.push([defaultName, textOf(declaration.children[1])]);
		for (const [exported = "", local = ""] of names) {
			const variable = exports?.get(exported);
			if (variable !== undefined) this.#declared.get(declaration.parent)?.set(local, variable);
		}
	}

	#noteUse(node: Syntax): void {
		const isShorthand =
			node.name === "PropertyDefinition" && node.parent?.name === "Property" && node.parent.children.length === 1;
		if (node.name === "VariableDefinition") {
			const isInSignature = findAncestor(node, ({ name }) => !patternNames.has(name))?.name === "ParamList";
			if (!isInSignature) this.#note(node, this.#lookUp(node), "writes");
		} else if (isShorthand || (node.name === "VariableName" && node.parent?.name !== "ImportGroup")) {
			this.#note(node, this.#lookUp(node), isAssigned(node) ? "writes" : "reads");
		} else if (node.name === "MemberExpression" && node.children[0]?.name === "this") {
			const member = findAncestor(node, rebindsThis);
			const name = memberNameOf(node);
			if (member !== undefined && isClassMember(member) && name !== undefined)
				this.#note(node, this.#add(member.parent, `.${name}`, true), isAssigned(node) ? "writes" : "reads");
		}
	}
}
