/** The types of calls and of their callbacks' parameters: for the API, promises and arrays. Pure. */
import type { ProgramApi } from "./program-api.ts";
import { argumentsOf, memberNameOf, type Syntax, stringOf, textOf } from "./syntax.ts";
import { awaited, commonType, elementOf, optional, parseType, promiseOf, type ValueType } from "./value-type.ts";

/** The part of the inference that calls need. */
export interface TypeSource {
	readonly api: ProgramApi;
	typeOf(expression: Syntax | undefined): ValueType;
	/** The type that calling a function of the program gives. */
	resultOf(type: ValueType): ValueType;
	/** `Promise.all` or `Number`, if the name is not shadowed; otherwise empty. */
	globalNameOf(callee: Syntax | undefined): string;
}

/** Array methods whose callback is a condition. */
export const predicateMethods = ["filter", "some", "every", "find", "findLast", "findIndex", "findLastIndex"];
const elementCallbackMethods = [...predicateMethods, "map", "flatMap", "forEach"];
const sameListMethods = ["filter", "slice", "sort", "toSorted", "reverse", "toReversed"];
const elementMethods = ["find", "findLast", "at", "pop", "shift"];

/** The object and the name in `object.name(...)`. */
export function methodCallOf(call: Syntax, types: TypeSource): { readonly receiver: ValueType; readonly name: string } {
	const [callee] = call.children;
	if (callee?.name !== "MemberExpression") return { receiver: undefined, name: "" };
	return { receiver: types.typeOf(callee.children[0]), name: memberNameOf(callee) ?? "" };
}

export function isPeer(expression: Syntax | undefined, types: TypeSource): boolean {
	const type = types.typeOf(expression);
	return type?.kind === "text" && type.isPeer === true;
}

function staticCallType(name: string, argument: Syntax | undefined, types: TypeSource): ValueType {
	switch (name) {
		case "Promise.all":
			return promiseOf({ kind: "list", of: awaited(elementOf(types.typeOf(argument))) });
		case "Promise.race":
		case "Promise.any":
			return promiseOf(elementOf(types.typeOf(argument)));
		case "Promise.allSettled":
			return promiseOf(undefined);
		default:
			return undefined;
	}
}

export function callType(call: Syntax, types: TypeSource): ValueType {
	const [first, second] = argumentsOf(call) ?? [];
	const callee = types.typeOf(call.children[0]);
	if (callee?.kind === "function") return types.resultOf(callee);
	if (callee?.kind === "method") {
		const { name, type } = callee.member;
		if (type === "void") return { kind: "void", method: name };
		// Only a peer is known to answer with this program's handler.
		if (name === "call" && isPeer(first, types))
			return promiseOf({ kind: "object", name: "CallResult", replyTo: stringOf(second) });
		return parseType(type, types.api);
	}
	const { receiver, name } = methodCallOf(call, types);
	if (receiver?.kind === "promise") {
		const handled = (callback: Syntax | undefined): ValueType => awaited(types.resultOf(types.typeOf(callback)));
		if (name === "then") return promiseOf(second === undefined ? handled(first) : undefined);
		if (name === "catch") return promiseOf(commonType([receiver.of, handled(first)]));
		return name === "finally" ? receiver : undefined;
	}
	if (receiver?.kind === "list") {
		if (name === "map") return { kind: "list", of: types.resultOf(types.typeOf(first)) };
		if (elementMethods.includes(name)) return optional(receiver.of);
		return sameListMethods.includes(name) ? receiver : undefined;
	}
	return staticCallType(types.globalNameOf(call.children[0]), first, types);
}

/** The type of a string, a new `Map`, `Set` or `Array`, or an array that a standard function returns. */
export function createdCollection(expression: Syntax, types: TypeSource): ValueType {
	const [first, second] = expression.children;
	if (expression.name === "String" || expression.name === "TemplateString") return { kind: "text" };
	const className = second?.name === "InstantiationExpression" ? second.children[0] : second;
	const created =
		expression.name === "NewExpression" ? /^(Map|Set|Array)\b/.exec(types.globalNameOf(className))?.[0] : undefined;
	if (created === "Map" || created === "Set") return { kind: "collection", name: created };
	const called = expression.name === "CallExpression" ? types.globalNameOf(first) : "";
	const isList = created === "Array" || /^(Array(\.from|\.of)?|Object\.(keys|values|entries))$/.test(called);
	return isList ? { kind: "list", of: undefined } : undefined;
}

/** The type of a parameter of the function that `callback` passes to `call`. */
export function callbackParameterType(
	{ call, callback }: { readonly call: Syntax; readonly callback: Syntax },
	position: number,
	types: TypeSource,
): ValueType {
	const [first] = argumentsOf(call) ?? [];
	const callee = types.typeOf(call.children[0]);
	if (callee?.kind === "method") {
		const messageType = callee.member.name === "on" && position === 0 ? stringOf(first) : undefined;
		if (messageType !== undefined) return { kind: "request", messageType };
		const parameters = /: \(([^)]*)\) =>/.exec(callee.member.signature)?.[1] ?? "";
		return parseType(parameters.split(",")[position]?.split(":")[1]?.trim() ?? "", types.api);
	}
	if (position > 0 || callback !== first) return undefined;
	const { receiver, name } = methodCallOf(call, types);
	if (receiver?.kind === "promise" && name === "then") return receiver.of;
	return elementCallbackMethods.includes(name) ? elementOf(receiver) : undefined;
}

/** The name in `Name` or `Name.member`, as a node. */
export const rootOf = (callee: Syntax | undefined): Syntax | undefined =>
	callee?.name === "MemberExpression" ? callee.children[0] : callee;

/** An expression for a message: on one line, and only if it is short. */
export function quotable(expression: Syntax | undefined): string | undefined {
	const text = textOf(expression);
	return /^.{1,40}$/.test(text) ? text : undefined;
}
