/**
 * Infers the types of a program's expressions, as far as they derive from the API. It ignores the order of statements:
 * a variable has a type only if every value that it is given has it, and a parameter only if every argument has. Pure.
 */
import { Annotations } from "./annotations.ts";
import { callbackParameterType, callType, createdCollection, rootOf, type TypeSource } from "./call-types.ts";
import type { ProgramApi } from "./program-api.ts";
import { Scopes, type Variable } from "./scopes.ts";
import {
	argumentsOf,
	callOf,
	childOf,
	findAncestor,
	isAssigned,
	isFunction,
	itemsOf,
	memberNameOf,
	operatorOf,
	type ParsedFile,
	type Syntax,
	siblingOf,
	textOf,
} from "./syntax.ts";
import {
	awaited,
	commonType,
	elementOf,
	memberType,
	never,
	nodeType,
	nothing,
	optional,
	promiseOf,
	type ValueType,
} from "./value-type.ts";

export interface InferenceOptions {
	readonly api: ProgramApi;
	/** The files whose default export receives the node. */
	readonly mainPaths: readonly string[];
	/**
	 * For completion, where a wrong guess is harmless: a parameter or global named `node` is the node, and built-in
	 * collections have types.
	 */
	readonly guessesNode?: boolean;
}

/** Beyond these limits, types are unknown. They bound the stack and the time for any input. */
const depthMax = 200;
const stepsMax = 1_000_000;

const isAlias = (key: Syntax | Variable): boolean => !("name" in key) || key.name === "VariableName";

export class Inference implements TypeSource {
	readonly api: ProgramApi;
	readonly #scopes: Scopes;
	readonly #annotations: Annotations;
	readonly #guessesNode: boolean;
	readonly #mainFunctions: ReadonlySet<Variable | undefined>;
	readonly #returnsByFunction: ReadonlyMap<Syntax | undefined, readonly Syntax[]>;
	readonly #types = new Map<Syntax | Variable, ValueType>();
	readonly #inProgress = new Set<Syntax | Variable>();
	#steps = 0;

	constructor(files: readonly ParsedFile[], { api, mainPaths, guessesNode = false }: InferenceOptions) {
		this.api = api;
		this.#scopes = new Scopes(files);
		this.#annotations = new Annotations(files, api);
		this.#guessesNode = guessesNode;
		this.#mainFunctions = new Set(mainPaths.flatMap((path) => this.#scopes.defaultExportOf(path) ?? []));
		const returns = files.flatMap(({ nodes }) => nodes.filter(({ name }) => name === "ReturnStatement"));
		const returnsByFunction = new Map<Syntax | undefined, Syntax[]>();
		for (const statement of returns) {
			const owner = findAncestor(statement, isFunction);
			if (!returnsByFunction.has(owner)) returnsByFunction.set(owner, []);
			returnsByFunction.get(owner)?.push(statement);
		}
		this.#returnsByFunction = returnsByFunction;
	}

	/** Also of a pattern, and of a definition. */
	typeOf(expression: Syntax | undefined): ValueType {
		return expression && this.#memoised(expression, () => this.#infer(expression));
	}

	/** The expressions that a function returns; undefined for a `return` without one. */
	returnedBy(owner: Syntax): readonly (Syntax | undefined)[] {
		const body = owner.children.at(-1);
		if (body?.name !== "Block") return [body];
		const values = (this.#returnsByFunction.get(owner) ?? []).map(({ children: [, value] }) =>
			value?.name === ";" ? undefined : value,
		);
		return body.children.at(-1)?.name === "ReturnStatement" ? values : [...values, undefined];
	}

	resultOf(type: ValueType): ValueType {
		if (type?.kind !== "function" || childOf(type.syntax, "Star") !== undefined) return undefined;
		const results = this.returnedBy(type.syntax).map((value) => (value === undefined ? nothing : this.typeOf(value)));
		return childOf(type.syntax, "async") === undefined
			? commonType(results)
			: promiseOf(commonType(results.map(awaited)));
	}

	globalNameOf(callee: Syntax | undefined): string {
		const root = rootOf(callee);
		return root?.name === "VariableName" && this.#scopes.variableOf(root) === undefined ? textOf(callee) : "";
	}

	/** A value that is passed on to itself unchanged adds nothing to its type, as in a recursive function. */
	#memoised(key: Syntax | Variable, infer: () => ValueType): ValueType {
		if (this.#types.has(key)) return this.#types.get(key);
		if (this.#inProgress.has(key)) {
			const path = [...this.#inProgress];
			return path.slice(path.indexOf(key)).every(isAlias) ? never : undefined;
		}
		if (this.#inProgress.size >= depthMax || ++this.#steps > stepsMax) return undefined;
		this.#inProgress.add(key);
		const type = infer();
		this.#inProgress.delete(key);
		if (type?.kind !== "never") this.#types.set(key, type);
		return type;
	}

	#infer(node: Syntax): ValueType {
		const [first, second, third] = node.children;
		if (isFunction(node))
			return (childOf(node, "get") ?? childOf(node, "set")) ? undefined : { kind: "function", syntax: node };
		const collection = this.#guessesNode ? createdCollection(node, this) : undefined;
		if (collection !== undefined) return collection;
		switch (node.name) {
			case "null":
				return nothing;
			case "VariableName":
			case "PropertyDefinition":
				return this.#typeOfName(node);
			case "VariableDefinition":
			case "ObjectPattern":
			case "ArrayPattern":
				return this.#writtenType(node);
			case "ParenthesizedExpression":
			case "InstantiationExpression":
				return this.typeOf(first);
			case "PostfixExpression":
				return operatorOf(node) === "!" ? this.typeOf(first) : undefined;
			case "AwaitExpression":
				return awaited(this.typeOf(second));
			case "MemberExpression":
				return first?.name === "this" ? this.#typeOfName(node) : this.#typeOfMember(node);
			case "CallExpression":
				// A call in an optional chain can be skipped.
				return textOf(first).includes("?.") || second?.name === "?."
					? optional(callType(node, this))
					: callType(node, this);
			case "NewExpression":
				return /^Promise\b(?!\.)/.test(this.globalNameOf(second)) ? promiseOf(undefined) : undefined;
			case "ArrayExpression":
				return { kind: "list", of: commonType(itemsOf(node).map((item) => this.#typeOfItem(item))) };
			case "ConditionalExpression":
				return commonType([this.typeOf(third), this.typeOf(node.children.at(-1))]);
			case "BinaryExpression":
				if (operatorOf(node) === "as") return this.#annotations.typeOf(third);
				return ["??", "||"].includes(operatorOf(node))
					? commonType([this.typeOf(first), this.typeOf(third)])
					: undefined;
			default:
				return undefined;
		}
	}

	#typeOfItem([first, second]: readonly Syntax[]): ValueType {
		return first?.name === "Spread" ? elementOf(this.typeOf(second)) : this.typeOf(first);
	}

	#typeOfMember(access: Syntax): ValueType {
		const owner = this.typeOf(access.children[0]);
		const name = memberNameOf(access);
		return name === undefined ? optional(elementOf(owner)) : memberType(owner, name, this.api);
	}

	#typeOfName(node: Syntax): ValueType {
		const variable = this.#scopes.variableOf(node);
		if (variable !== undefined) return this.#memoised(variable, () => this.#typeOfVariable(variable));
		// Unfinished code may have lost its declarations.
		if (this.#guessesNode && textOf(node) === "node") return nodeType;
		return textOf(node) === "undefined" ? nothing : undefined;
	}

	#typeOfVariable({ writes, reads, isHoisted }: Variable): ValueType {
		if (writes.length === 0) return undefined;
		const type = commonType([...writes.map((target) => this.#writtenType(target)), ...(isHoisted ? [nothing] : [])]);
		if (type?.kind !== "list") return type;
		return { ...type, of: commonType([type.of, ...reads.flatMap((read) => this.#addedElements(read))]) };
	}

	/** The types of the elements that this use of a list can add to it. */
	#addedElements({ parent: access, position }: Syntax): readonly ValueType[] {
		if (access?.name !== "MemberExpression" || position > 0) return [];
		const call = callOf(access);
		if (isAssigned(access)) return [this.#writtenType(access)];
		if (call === undefined || !["push", "unshift", "splice", "fill"].includes(memberNameOf(access) ?? "")) return [];
		return itemsOf(childOf(call, "ArgList")).map((item) => this.#typeOfItem(item));
	}

	/** The type of the value that a definition, a pattern or the target of an assignment receives. */
	#writtenType(target: Syntax): ValueType {
		if (isFunction(target)) return this.typeOf(target);
		const isField = target.name === "PropertyDeclaration";
		const owner = isField ? target : target.parent;
		let next = isField ? (childOf(target, "TypeAnnotation") ?? childOf(target, "Equals")) : siblingOf(target, 1);
		if (next?.name === "Optional") return optional(this.#annotations.typeOf(siblingOf(next, 1)?.children[1]));
		if (next?.name === "TypeAnnotation") {
			const value =
				this.#guessesNode && siblingOf(next, 1)?.name === "Equals" ? this.typeOf(siblingOf(next, 2)) : undefined;
			if (value?.kind === "collection" || value?.kind === "list") return value;
			const hasValue = siblingOf(next, 1)?.name === "Equals" || owner?.name === "ParamList";
			return commonType([this.#annotations.typeOf(next.children[1]), hasValue ? never : nothing]);
		}
		if (next?.name !== "Equals" && !["??=", "||="].includes(textOf(next))) next = undefined;
		const assigned = next === undefined ? undefined : [this.typeOf(siblingOf(next, 1))];
		switch (owner?.name) {
			case "FunctionDeclaration":
			case "FunctionExpression":
				return this.typeOf(owner);
			case "VariableDeclaration":
			case "PropertyDeclaration":
				return commonType(assigned ?? [nothing]);
			case "AssignmentExpression":
				return assigned?.[0];
			case "ForOfSpec": {
				const element = elementOf(this.typeOf(owner.children.at(-1)));
				return childOf(owner.parent, "await") === undefined ? element : awaited(element);
			}
			case "PatternProperty":
				return commonType([memberType(this.typeOf(owner.parent), memberNameOf(owner), this.api), ...(assigned ?? [])]);
			case "ArrayPattern":
				if (siblingOf(target, -1)?.name === "Spread") return undefined;
				return commonType([optional(elementOf(this.typeOf(owner))), ...(assigned ?? [])]);
			case "ParamList":
				return commonType([this.#typeOfParameter(target, owner), ...(assigned ?? [])]);
			default:
				return undefined;
		}
	}

	#typeOfParameter(parameter: Syntax, list: Syntax): ValueType {
		if (this.#guessesNode && textOf(parameter) === "node") return nodeType;
		if (list.parent === undefined || siblingOf(parameter, -1)?.name === "Spread") return undefined;
		const position = itemsOf(list).findIndex((item) => item.includes(parameter));
		const variable = this.#variableHolding(list.parent);
		if (position === 0 && this.#mainFunctions.has(variable)) return nodeType;
		const uses = (variable?.reads ?? [list.parent]).filter(({ parent }) => !parent?.name.startsWith("Export"));
		const types = uses.map((use): ValueType => {
			const call = callOf(use);
			if (call !== undefined) {
				const values = argumentsOf(call);
				return values && (position < values.length ? this.typeOf(values[position]) : nothing);
			}
			const outerCall = use.parent?.name === "ArgList" ? use.parent.parent : undefined;
			return outerCall && callbackParameterType({ call: outerCall, callback: use }, position, this);
		});
		return this.#annotations.documentedTypeOf(parameter) ?? (types.length === 0 ? undefined : commonType(types));
	}

	/** The variable through which a function is called; for a constructor, that of its class. */
	#variableHolding(owner: Syntax): Variable | undefined {
		const isConstructor = owner.name === "MethodDeclaration" && memberNameOf(owner) === "constructor";
		const declaration = isConstructor ? owner.parent?.parent : owner;
		const name = declaration?.name.endsWith("Declaration") ? childOf(declaration, "VariableDefinition") : undefined;
		const target = siblingOf(owner, -1)?.name === "Equals" ? siblingOf(owner, -2) : undefined;
		return this.#scopes.variableOf(name ?? declaration) ?? this.#scopes.variableOf(target);
	}
}
