/**
 * Infers which API type an expression has, from the editor's syntax tree. It follows declarations, members, calls and
 * `await`. Pure.
 */
import type { Text } from "@codemirror/state";
import type { ApiMember, ProgramApi, SyntaxNode } from "./program-api.ts";

/** Ends the inference of `const a = b, b = a`. */
const depthMax = 16;

function childrenOf(node: SyntaxNode): readonly SyntaxNode[] {
	const children: SyntaxNode[] = [];
	for (let child = node.firstChild; child !== null; child = child.nextSibling) children.push(child);
	return children;
}

export class ApiTypes {
	readonly #api: ProgramApi;
	readonly #doc: Text;

	constructor(api: ProgramApi, doc: Text) {
		this.#api = api;
		this.#doc = doc;
	}

	/** Empty if the expression has no API type. */
	membersOf(expression: SyntaxNode | null, depth = 0): readonly ApiMember[] {
		return this.#api.get(this.#typeOf(expression, depth + 1)) ?? [];
	}

	/** The member that `object.name` refers to. */
	memberAt(access: SyntaxNode | null, depth = 0): ApiMember | undefined {
		if (access?.name !== "MemberExpression") return undefined;
		const name = this.#textOf(access.getChild("PropertyName"));
		return this.membersOf(access.firstChild, depth).find((member) => member.name === name);
	}

	#textOf(node: SyntaxNode | null): string {
		return node === null ? "" : this.#doc.sliceString(node.from, node.to);
	}

	/** The type as the definitions write it; empty if unknown. */
	#typeOf(node: SyntaxNode | null, depth: number): string {
		if (node === null || depth > depthMax) return "";
		switch (node.name) {
			case "VariableName":
				return this.#typeOfVariable(node, depth);
			case "ParenthesizedExpression":
				return this.#typeOf(node.firstChild?.nextSibling ?? null, depth + 1);
			case "AwaitExpression":
				return this.#typeOf(node.lastChild, depth + 1).replace(/^Promise<(.*)>$/, "$1");
			case "MemberExpression":
			case "CallExpression": {
				const isCall = node.name === "CallExpression";
				const member = this.memberAt(isCall ? node.firstChild : node, depth);
				return member?.isMethod === isCall ? member.type : "";
			}
			default:
				return "";
		}
	}

	#typeOfVariable(use: SyntaxNode, depth: number): string {
		const name = this.#textOf(use);
		for (let scope = use.parent; scope !== null; scope = scope.parent) {
			for (const list of [...scope.getChildren("ParamList"), ...scope.getChildren("VariableDeclaration")]) {
				const definition = list.getChildren("VariableDefinition").find((candidate) => this.#textOf(candidate) === name);
				if (definition !== undefined) return this.#typeOfDefinition(definition, list, depth);
			}
		}
		// Unfinished code may have lost its declarations.
		return name === "node" ? "Node" : "";
	}

	#typeOfDefinition(definition: SyntaxNode, list: SyntaxNode, depth: number): string {
		const next = definition.nextSibling;
		if (next?.name === "TypeAnnotation") return /^:\s*(\w+)/.exec(this.#textOf(next))?.[1] ?? "";
		if (list.name === "VariableDeclaration")
			return next?.name === "Equals" ? this.#typeOf(next.nextSibling, depth + 1) : "";
		const position = childrenOf(list).filter(({ name, to }) => name === "," && to <= definition.from).length;
		const owner = list.parent?.parent ?? null;
		const isEntry = position === 0 && owner?.name === "ExportDeclaration" && owner.getChild("default") !== null;
		// Helper functions conventionally receive the node under this name.
		if (isEntry || this.#textOf(definition) === "node") return "Node";
		const callee = owner?.name === "ArgList" ? this.memberAt(owner.parent?.firstChild ?? null, depth) : undefined;
		const callbackParameters = /: \(([^)]*)\) =>/.exec(callee?.signature ?? "")?.[1] ?? "";
		return callbackParameters.split(",")[position]?.split(":")[1]?.trim() ?? "";
	}
}
