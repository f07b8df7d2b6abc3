/** Puts a probe before each statement of a JavaScript program, and around each `await` and `return`. Keeps the lines. */

import type { SandboxScript } from "../../../core/node-api.ts";
import { countLeading } from "../../../shared/count-leading.ts";
import { required } from "../../../shared/errors.ts";
import { isJsonPath } from "../../../shared/program/source-path.ts";
import { Scopes } from "../../../teaching/program-check/scopes.ts";
import {
	childOf,
	errorName,
	findAncestor,
	isFunction,
	memberNameOf,
	parseFile,
	type Syntax,
	textOf,
} from "../../../teaching/program-check/syntax.ts";
import { scriptTracer } from "./script-tracer.ts";
import type { FlowRecord } from "./trace-protocol.ts";

export interface ProbeSite {
	readonly path: string;
	readonly line: number;
	readonly kind: FlowRecord["kind"];
	readonly functionName: string;
	/** The expressions that name the variables in scope, innermost first. */
	names(): readonly string[];
}

export interface ProbedScripts {
	readonly scripts: readonly SandboxScript[];
	readonly sites: readonly ProbeSite[];
}

const enterFrame = "const quorateFrame = quorateProbes.enter();";
const statementPattern = /Statement$|^(Variable|Class)Declaration$/;
/** The statements whose body needs no braces. */
const bodyOwnerPattern = /^(If|For|While|Do|With)Statement$/;
/** Sucrase writes these into the first line. */
const generatedPattern = /^(Object\.defineProperty\(exports, "__esModule"|function _(interop|create)\w+\()/;

const isDirective = (node: Syntax): boolean =>
	node.name === "ExpressionStatement" && node.children[0]?.name === "String" && node.children.length <= 2;

function nameOf(owner: Syntax): string {
	if (owner.name === "MethodDeclaration" || owner.name === "Property") return memberNameOf(owner) ?? "";
	const ownName = owner.name === "ArrowFunction" ? undefined : childOf(owner, "VariableDefinition");
	if (ownName !== undefined) return textOf(ownName);
	const { parent, position } = owner;
	if (parent?.name === "VariableDeclaration") return textOf(parent.children[position - 2]);
	return parent?.name === "Property" || parent?.name === "PropertyDeclaration" ? (memberNameOf(parent) ?? "") : "";
}

class ProbedModule {
	readonly #path: string;
	readonly #code: string;
	readonly #sites: ProbeSite[];
	readonly #lineStarts: readonly number[];
	readonly #scopes: Scopes;
	/** The function in which scripts.ts wraps the file. */
	readonly #wrapper: Syntax;
	readonly #parts: string[] = [];
	#copiedTo = 0;

	constructor({ name, code }: SandboxScript, file: ReturnType<typeof parseFile>, sites: ProbeSite[]) {
		this.#path = name;
		this.#code = code;
		this.#sites = sites;
		this.#lineStarts = [0, ...[...code.matchAll(/\n/g)].map(({ index }) => index + 1)];
		this.#scopes = new Scopes([file]);
		const wrapper = file.nodes.find((node) => node.name === "FunctionExpression");
		this.#wrapper = required(wrapper, "the wrapper of a module");
	}

	toScript(): SandboxScript {
		this.#visit(this.#wrapper);
		return { name: this.#path, code: this.#parts.join("") + this.#code.slice(this.#copiedTo) };
	}

	/** Offsets must not decrease. */
	#insert(offset: number, text: string): void {
		this.#parts.push(this.#code.slice(this.#copiedTo, offset), text);
		this.#copiedTo = offset;
	}

	/** The start of a probe's call. The caller adds a value, if any, and the closing bracket. */
	#probe(kind: ProbeSite["kind"], node: Syntax, offset: number = node.from): string {
		const owner = required(findAncestor(node, isFunction), "the function around a probe");
		this.#sites.push({
			path: this.#path,
			line: countLeading(this.#lineStarts, (start) => start <= offset),
			kind,
			functionName: nameOf(owner),
			names: () => this.#namesAt(node),
		});
		return ` quorateProbes.${kind}(quorateFrame, ${this.#sites.length - 1}, (quorateName) => eval(quorateName)`;
	}

	#namesAt(node: Syntax): readonly string[] {
		const names: string[] = [];
		for (let scope: Syntax | undefined = node; scope !== undefined && scope !== this.#wrapper; scope = scope.parent) {
			if (scope.name === "ClassBody" || scope.name === "ObjectExpression") names.push("this");
			for (const name of this.#scopes.namesIn(scope)) {
				// Private fields are not among the properties of `this`.
				if (name.startsWith(".#")) names.push(`this${name}`);
				else if (!name.startsWith(".")) names.push(name);
			}
		}
		return [...new Set([...names, ...this.#scopes.namesIn(this.#wrapper)])];
	}

	#visit(node: Syntax): void {
		const { parent } = node;
		if (generatedPattern.test(this.#code.slice(node.from, node.from + 50))) return;
		const isBody = parent !== undefined && isFunction(parent) && node === parent.children.at(-1);
		if (isBody && node.name === "Block") this.#visitBody(node);
		else if (isBody) this.#visitExpressionBody(node);
		else if (statementPattern.test(node.name)) this.#visitStatement(node);
		else this.#visitInside(node);
	}

	#visitInside(node: Syntax): void {
		const operand = node.children.at(-1);
		if (node.name === "AwaitExpression" && operand !== undefined) {
			this.#insert(node.from, `${this.#probe("resume", node)}, `);
			this.#insert(operand.from, `${this.#probe("await", node)}, (`);
			this.#visit(operand);
			this.#insert(operand.to, ")))");
		} else if (node.name === "ReturnStatement") this.#visitReturn(node);
		else for (const child of node.children) this.#visit(child);
	}

	#visitReturn(node: Syntax): void {
		const value = node.children.find(({ name }) => name !== "return" && name !== ";");
		const probe = this.#probe("return", node);
		if (value === undefined) {
			this.#insert(node.from + "return".length, `${probe});`);
			return;
		}
		this.#insert(value.from, `${probe}, (`);
		this.#visit(value);
		this.#insert(value.to, "))");
	}

	#visitStatement(node: Syntax): void {
		const parentName = node.parent?.name ?? "";
		const needsBraces = bodyOwnerPattern.test(parentName);
		// A probe would part a label from its loop, and cannot stand in the head of a loop.
		const hasProbe = needsBraces || parentName === "Block" || parentName === "SwitchBody";
		if (hasProbe) this.#insert(node.from, `${needsBraces ? "{" : ""}${this.#probe("line", node)});`);
		this.#visitInside(node);
		if (needsBraces) this.#insert(node.to, "}");
	}

	#visitBody(body: Syntax): void {
		const directiveCount = body.children.findIndex((child) => !isDirective(child));
		const statements = directiveCount < 0 ? [] : body.children.slice(directiveCount);
		const end = body.to - 1;
		this.#insert(statements[0]?.from ?? end, `;${enterFrame}`);
		for (const statement of statements) this.#visit(statement);
		const isWrapper = body.parent === this.#wrapper;
		// The wrapper's brace is on a line that the file does not have.
		this.#insert(end, `;${isWrapper ? this.#probe("exit", body) : this.#probe("return", body, end)});`);
	}

	#visitExpressionBody(body: Syntax): void {
		this.#insert(body.from, `{${enterFrame}${this.#probe("line", body)}); return${this.#probe("exit", body)}, (`);
		this.#visitInside(body);
		this.#insert(body.to, "))}");
	}
}

/**
 * @param scripts the runtime, the program's modules, and a last script that hides the host
 * @returns null if the parser does not understand a file
 */
export function probeScripts(scripts: readonly SandboxScript[]): ProbedScripts | null {
	const sites: ProbeSite[] = [];
	const modules: SandboxScript[] = [];
	for (const script of scripts.slice(1, -1)) {
		// Its types are already stripped.
		const file = parseFile({ path: `${script.name}.js`, source: script.code });
		if (file.nodes.some(({ name }) => name === errorName)) return null;
		modules.push(isJsonPath(script.name) ? script : new ProbedModule(script, file, sites).toScript());
	}
	const tracer = scriptTracer(sites.map(({ path, line, functionName }) => [path, line, functionName]));
	return {
		sites,
		scripts: [...scripts.slice(0, 1), { name: "<quorate>", code: tracer }, ...modules, ...scripts.slice(-1)],
	};
}
