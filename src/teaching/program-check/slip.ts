/** What the rules for likely mistakes share. A rule looks at one syntax node. Pure. */
import type { Inference } from "./inference.ts";
import { isAssigned, keyOf, memberNameOf, type Syntax } from "./syntax.ts";
import type { ValueType } from "./value-type.ts";

export interface Slip {
	readonly at: Syntax;
	/** What is wrong, then the likely fix. */
	readonly message: string;
}

/** The use of a named member: `object.name`, `object["name"]`, or `name` in a pattern. */
export interface MemberUse {
	readonly name: string;
	readonly key: Syntax;
	/** Undefined for a pattern. */
	readonly object: Syntax | undefined;
	readonly owner: NonNullable<ValueType>;
	readonly isWrite: boolean;
}

const nameCharsMax = 64;

/** @returns undefined if the node uses no member of a known type, or one that every object has */
export function memberUseOf(node: Syntax, types: Inference): MemberUse | undefined {
	if (node.name !== "MemberExpression" && node.name !== "PatternProperty") return undefined;
	const object = node.name === "MemberExpression" ? node.children[0] : undefined;
	const key = keyOf(node);
	const name = memberNameOf(node)?.slice(0, nameCharsMax);
	if (key === undefined || name === undefined || name in Object.prototype) return undefined;
	const owner = types.typeOf(object ?? node.parent);
	return owner && { name, key, object, owner, isWrite: isAssigned(node) };
}
