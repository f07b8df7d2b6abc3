/** Compares a program's replies with the fields that the judge of an exercise reads from them. Pure. */
import { closestMatch } from "../../shared/text/nearest.ts";
import type { Inference } from "./inference.ts";
import type { Slip } from "./slip.ts";
import {
	argumentsOf,
	childOf,
	itemsOf,
	keyOf,
	memberNameOf,
	type Syntax,
	stringOf,
	unparenthesised,
} from "./syntax.ts";

interface JudgedReply {
	readonly messageTypes: readonly string[];
	/** A program that never returns one of them cannot pass. Each reply needs the first. */
	readonly fields: readonly string[];
}

/** By the judge's service. A test compares the entries with the judges and the reference solutions. */
const judgedReplies: ReadonlyMap<string, JudgedReply> = new Map([
	["exercise-balancing-judge", { messageTypes: ["request"], fields: ["result"] }],
	["exercise-broadcast-judge", { messageTypes: ["read"], fields: ["messages"] }],
	["exercise-customer", { messageTypes: ["pay"], fields: ["receipt"] }],
	["exercise-election-judge", { messageTypes: ["status"], fields: ["leader", "term"] }],
	["exercise-lamport-judge", { messageTypes: ["local", "send"], fields: ["time"] }],
	["exercise-register-judge", { messageTypes: ["read"], fields: ["value"] }],
	["exercise-visitor", { messageTypes: ["request"], fields: ["result"] }],
]);

/** Undefined if the function returns nothing. */
type Reply = Syntax | undefined;

/** The expressions that a value can come from, through branches, `await` and the program's own functions. */
function originsOf(expression: Reply, types: Inference, visited: Set<Syntax>): readonly Reply[] {
	const value = unparenthesised(expression);
	if (value?.name === "AwaitExpression") return originsOf(value.children[1], types, visited);
	if (value?.name === "ConditionalExpression")
		return [value.children[2], value.children.at(-1)].flatMap((branch) => originsOf(branch, types, visited));
	return (value?.name === "CallExpression" ? repliesOf(value.children[0], types, visited) : undefined) ?? [value];
}

const functionsFollowedMax = 20;

/** @returns undefined unless the expression is known to be a function of the program */
function repliesOf(callee: Syntax | undefined, types: Inference, visited: Set<Syntax>): readonly Reply[] | undefined {
	const type = types.typeOf(callee);
	if (type?.kind !== "function" || childOf(type.syntax, "Star") !== undefined) return undefined;
	if (visited.has(type.syntax)) return [];
	if (visited.size >= functionsFollowedMax) return undefined;
	visited.add(type.syntax);
	return types.returnedBy(type.syntax).flatMap((value) => originsOf(value, types, visited));
}

/** @returns null if the code does not show all of the reply's properties */
function propertiesOf(reply: Reply): readonly Syntax[] | null {
	if (reply === undefined) return [];
	if (reply.name !== "ObjectExpression") return null;
	const properties = itemsOf(reply).flatMap(([property]) => property ?? []);
	return properties.every((property) => keyOf(property) !== undefined) ? properties : null;
}

const lacks = (properties: readonly Syntax[] | null, field: string): boolean =>
	properties?.every((property) => memberNameOf(property) !== field) === true;

/** @param typeName the literal in the handler's `node.on` */
function findMissingFields(typeName: Syntax, replies: readonly Reply[], { fields }: JudgedReply): readonly Slip[] {
	const propertyLists = replies.map(propertiesOf);
	return fields.flatMap((field, index) => {
		const isNeverReturned = propertyLists.every((properties) => lacks(properties, field));
		if (!isNeverReturned && index > 0) return [];
		const expected = `The judge reads the field “${field}” from your reply to “${stringOf(typeName)}”.`;
		const misspelt = propertyLists
			.flatMap((properties) => (lacks(properties, field) ? (properties ?? []) : []))
			.filter((property) => closestMatch(memberNameOf(property) ?? "", [field]) !== undefined)
			.map((property) => ({ at: keyOf(property) ?? property, message: `${expected} Did you mean ${field}?` }));
		if (misspelt.length > 0 || !isNeverReturned) return misspelt;
		return { at: typeName, message: `${expected} This handler never returns it.` };
	});
}

/** @param services those of the lab, whose only program this is */
export function findReplySlips(
	nodes: readonly Syntax[],
	types: Inference,
	services: readonly string[],
): readonly Slip[] {
	const judges = services.flatMap((service) => judgedReplies.get(service) ?? []);
	return judges.flatMap((judge) =>
		judge.messageTypes.flatMap((messageType) => {
			// A program that names the type again may have a second handler, or send such messages to its peers.
			const [typeName, ...others] = nodes.filter((node) => stringOf(node) === messageType);
			const call = typeName?.parent?.parent;
			if (typeName === undefined || others.length > 0 || call?.name !== "CallExpression") return [];
			const callee = types.typeOf(call.children[0]);
			if (callee?.kind !== "method" || callee.member.name !== "on") return [];
			const replies = repliesOf(argumentsOf(call)?.[1], types, new Set());
			return replies === undefined ? [] : findMissingFields(typeName, replies, judge);
		}),
	);
}
