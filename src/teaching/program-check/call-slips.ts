/** Finds calls of the API that cannot have the intended effect, and comparisons with an impossible text. Pure. */
import { closestMatch } from "../../shared/text/nearest.ts";
import { methodCallOf } from "./call-types.ts";
import type { Inference } from "./inference.ts";
import { type ApiMember, parameterNames } from "./program-api.ts";
import type { Slip } from "./slip.ts";
import { argumentsOf, operatorOf, type Syntax, siblingOf, stringOf } from "./syntax.ts";

/** Methods whose call is pointless, or unsafe before the next statement, unless something waits for it. */
const awaitedMethods = ["sleep", "get", "keys", "sync"];

function describeArgumentCount(member: ApiMember, count: number): string | undefined {
	const names = parameterNames(member);
	if (names.some((name) => name.startsWith("..."))) return undefined;
	const required = names.filter((name) => !name.endsWith("?")).length;
	if (count >= required && count <= names.length) return undefined;
	return `Too ${count < required ? "few" : "many"} arguments. Write ${member.name}(${names.join(", ")}).`;
}

function describeDiscarded({ name }: ApiMember, statement: Syntax): string | undefined {
	if (name === "error") return "This error is never sent. Add throw before it.";
	// A last `sync` may be meant to finish in the background.
	if (!awaitedMethods.includes(name) || (name === "sync" && siblingOf(statement, 1) === undefined)) return undefined;
	return `Nothing waits for ${name}, so the next line runs at once. Add await.`;
}

/** `node.after(100, elect())` passes the result instead of the function. */
function isCalledTooEarly(call: Syntax, types: Inference): boolean {
	const outer = call.parent?.name === "ArgList" ? call.parent.parent : undefined;
	const method = types.typeOf(outer?.children[0]);
	const takesCallback = method?.kind === "method" && method.member.signature.includes("=>");
	if (outer === undefined || !takesCallback || argumentsOf(outer)?.[parameterNames(method.member).length - 1] !== call)
		return false;
	return ["promise", "nothing", "void"].includes(types.typeOf(call)?.kind ?? "");
}

function describeCall(call: Syntax, types: Inference): string | undefined {
	if (isCalledTooEarly(call, types))
		return "This calls the function at once. To pass it instead, write () => before it.";
	const values = argumentsOf(call);
	const callee = types.typeOf(call.children[0]);
	if (callee?.kind === "method") {
		const discarded =
			call.parent?.name === "ExpressionStatement" ? describeDiscarded(callee.member, call.parent) : undefined;
		return (values && describeArgumentCount(callee.member, values.length)) ?? discarded;
	}
	const { receiver, name } = methodCallOf(call, types);
	if (receiver?.kind === "object" && types.api.get(receiver.name)?.some((member) => member.name === name))
		return `${name} is not a function. Remove the brackets.`;
	const globalName = types.globalNameOf(call.children[0]);
	const timer = /^clear(Timeout|Interval)$/.test(globalName) ? types.typeOf(values?.[0]) : undefined;
	return timer?.kind === "object" && timer.name === "Timer"
		? `${globalName} does not stop this timer. Use its method cancel().`
		: undefined;
}

/** The expression that a string literal is compared with, by an operator or in a `switch`. */
function comparedWith({ parent, position }: Syntax): Syntax | undefined {
	if (parent?.name === "CaseLabel") return siblingOf(parent.parent, -1);
	const isComparison = parent?.name === "BinaryExpression" && /^[=!]==?$/.test(operatorOf(parent));
	return isComparison ? parent.children[2 - position] : undefined;
}

function describeComparison(literal: Syntax, types: Inference): string | undefined {
	const text = stringOf(literal);
	const other = types.typeOf(comparedWith(literal));
	const choices = other?.kind === "text" ? other.choices?.split(" | ") : undefined;
	if (text === undefined || choices === undefined || choices.includes(`"${text}"`)) return undefined;
	const intended = closestMatch(`"${text}"`, choices);
	return `The value is never this text. ${intended === undefined ? `It is ${choices.join(" or ")}.` : `Did you mean ${intended}?`}`;
}

export function findCallSlip(node: Syntax, types: Inference): Slip | undefined {
	const isCall = node.name === "CallExpression";
	const message = isCall
		? describeCall(node, types)
		: node.name === "String"
			? describeComparison(node, types)
			: undefined;
	// A call can span many lines, so only its function is marked.
	return message === undefined ? undefined : { at: (isCall ? node.children[0] : undefined) ?? node, message };
}
