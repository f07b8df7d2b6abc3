/**
 * Finds values that are used as something else: a promise or a method as its result, or a call's result as a condition.
 * Pure.
 */
import { methodCallOf, predicateMethods, quotable } from "./call-types.ts";
import type { Inference } from "./inference.ts";
import { memberUseOf, type Slip } from "./slip.ts";
import {
	callOf,
	childOf,
	findAncestor,
	isAssigned,
	isFunction,
	operatorOf,
	type Syntax,
	siblingOf,
	textOf,
	unparenthesised,
} from "./syntax.ts";
import { elementOf, type ValueType } from "./value-type.ts";

/** `presence`: a test for null or undefined. `operand`: any use that needs a number, a text, a list or JSON. */
type Use = "condition" | "presence" | "operand";

const converters =
	/^(Number|String|Boolean|BigInt|parseInt|parseFloat|Set|Map|Array\.from|(Math|JSON|Number)\.\w+|Object\.(keys|values|entries))$/;
const literalNames = ["Number", "String", "TemplateString", "BooleanLiteral"];

function findUseInBinary(node: Syntax, parent: Syntax, types: Inference): Use | undefined {
	const operator = operatorOf(parent);
	const isLeft = node.position === 0;
	if (operator === "??") return isLeft ? "presence" : undefined;
	if (operator === "&&" || operator === "||")
		return isLeft || findUse(parent, types) === "condition" ? "condition" : undefined;
	if (["as", "satisfies", "instanceof", "in"].includes(operator)) return undefined;
	if (!/^[=!]==?$/.test(operator)) return "operand";
	const other = parent.children[isLeft ? 2 : 0];
	if (types.typeOf(other)?.kind === "nothing") return "presence";
	// A stored promise may be compared with another one, but a new promise equals nothing.
	const isNew = node.name === "CallExpression" && types.typeOf(node.children[0])?.kind === "method";
	return isNew || literalNames.includes(other?.name ?? "") || types.typeOf(other)?.kind === "text"
		? "operand"
		: undefined;
}

function findUseAsArgument({ parent: list }: Syntax, types: Inference): Use | undefined {
	const call = list?.parent;
	const callee = call?.children[call.name === "NewExpression" ? 1 : 0];
	return types.typeOf(callee)?.kind === "method" || converters.test(types.globalNameOf(callee)) ? "operand" : undefined;
}

/** Whether the expression is a result of a function that is written as the handler in `node.on`. */
function isReply(expression: Syntax, types: Inference): boolean {
	const owner = findAncestor(expression, isFunction);
	const callee = owner?.parent?.name === "ArgList" ? types.typeOf(owner.parent.parent?.children[0]) : undefined;
	if (owner === undefined || callee?.kind !== "method" || callee.member.name !== "on") return false;
	return types.returnedBy(owner).some((value) => unparenthesised(value) === expression);
}

/** @returns undefined if any value may be used there */
function findUse(node: Syntax, types: Inference): Use | undefined {
	const { parent, position } = node;
	switch (parent?.name) {
		case "ParenthesizedExpression":
			return findUse(parent, types);
		case "IfStatement":
		case "WhileStatement":
		case "DoStatement":
			return "condition";
		case "ConditionalExpression":
			return position === 0 ? "condition" : undefined;
		case "ForSpec": {
			const isAfterStart = [";", "VariableDeclaration"].includes(siblingOf(node, -1)?.name ?? "");
			return isAfterStart && siblingOf(node, 1)?.name === ";" ? "condition" : undefined;
		}
		case "UnaryExpression":
			return operatorOf(parent) === "!" ? "condition" : /^[-+~]/.test(operatorOf(parent)) ? "operand" : undefined;
		case "BinaryExpression":
			return findUseInBinary(node, parent, types);
		case "AssignmentExpression":
			return position === 2 && /^[-+*/%]=/.test(operatorOf(parent)) ? "operand" : undefined;
		case "SwitchStatement":
		case "Interpolation":
			return "operand";
		case "ForOfSpec":
		case "ForInSpec":
			return isAssigned(node) ? undefined : "operand";
		case "ArgList":
			return siblingOf(node, -1)?.name === "Spread" ? "operand" : findUseAsArgument(node, types);
		case "ArrayExpression":
			return siblingOf(node, -1)?.name === "Spread" ? "operand" : undefined;
		case "Property": {
			const object = parent.parent;
			if (object === undefined || siblingOf(node, 1) !== undefined) return undefined;
			const isSent =
				object.parent?.name === "ArgList" && types.typeOf(object.parent.parent?.children[0])?.kind === "method";
			return isSent || siblingOf(node, -1)?.name === "Spread" || isReply(object, types) ? "operand" : undefined;
		}
		default:
			return undefined;
	}
}

function awaitAdvice(node: Syntax): string {
	const owner = findAncestor(node, isFunction);
	return owner === undefined || childOf(owner, "async") !== undefined
		? "Add await."
		: "Add await, and mark the function async.";
}

const nameOf = (node: Syntax | undefined): string => quotable(node) ?? "This value";

function describeUse(node: Syntax, type: NonNullable<ValueType>, use: Use): string | undefined {
	// A value that can be missing is rightly tested.
	if (use !== "operand" && type.isOptional === true) return undefined;
	if (type.kind === "promise") {
		const problem = use === "condition" ? "so this condition is always true" : "not the value that it will give";
		const isNegated = node.parent?.name === "UnaryExpression" && use === "condition";
		return `${nameOf(node)} is a promise, ${isNegated ? "so this condition is always false" : problem}. ${awaitAdvice(node)}`;
	}
	if (
		type.kind === "method" &&
		use === "operand" &&
		node.parent?.name !== "ArgList" &&
		siblingOf(node, -1)?.name !== "Spread"
	)
		return `${nameOf(node)} is a function. To use its result, call it: ${type.member.name}().`;
	if (type.kind === "object" && type.name === "CallResult" && use === "condition")
		return "The result of a call counts as true even after a timeout. Test its field ok.";
	return undefined;
}

const valueNames = /^(VariableName|PropertyDefinition|(Member|Call|Await|New)Expression)$/;

function describeCall(call: Syntax, types: Inference): string | undefined {
	const { receiver, name } = methodCallOf(call, types);
	const callback = childOf(call, "ArgList")?.children[0];
	const result = receiver?.kind === "list" ? types.resultOf(types.typeOf(callback)) : undefined;
	if (result?.kind !== "promise" || result.isOptional === true) return undefined;
	if (predicateMethods.includes(name))
		return `${name} does not wait: the promise from this function always counts as true. Use a for loop with await.`;
	return name === "forEach" && call.parent?.name === "AwaitExpression"
		? "forEach does not wait for its function. Use a for loop with await."
		: undefined;
}

export function findValueSlip(node: Syntax, types: Inference): Slip | undefined {
	const slip = (message: string | undefined, at = node): Slip | undefined =>
		message === undefined ? undefined : { at, message };
	const member = memberUseOf(node, types);
	if (member?.owner.kind === "promise" && !member.isWrite && !(member.name in Promise.prototype)) {
		const isInsideAwait = node.parent?.name === "AwaitExpression";
		const advice = isInsideAwait ? `Use brackets: (await …).${member.name}` : awaitAdvice(node);
		return slip(`${nameOf(member.object)} is a promise, which has no “${member.name}”. ${advice}`, member.key);
	}
	if (node.name === "ArrayPattern" && types.typeOf(node)?.kind === "promise")
		return slip(`The assigned value is a promise, not a list. ${awaitAdvice(node)}`);
	if (!valueNames.test(node.name) || callOf(node) !== undefined) return undefined;
	const type = textOf(node) === "undefined" ? undefined : types.typeOf(node);
	if (node.parent?.name === "AwaitExpression" && elementOf(type)?.kind === "promise")
		return slip("await does not wait for a list of promises. Use await Promise.all(…).");
	const use = type && findUse(node, types);
	return slip(
		(use && describeUse(node, type, use)) ?? (node.name === "CallExpression" ? describeCall(node, types) : undefined),
	);
}
