/**
 * What is known about a value of a program, and the types of the API's members. `undefined` stands for an unknown type,
 * about which nothing is ever reported. Pure.
 */
import type { ApiMember, ProgramApi } from "./program-api.ts";
import type { Syntax } from "./syntax.ts";

export type Shape =
	/** An object of the API. `replyTo` is the message type, for the result of a call to a peer. */
	| { readonly kind: "object"; readonly name: string; readonly replyTo?: string | undefined }
	| { readonly kind: "method"; readonly owner: string; readonly member: ApiMember }
	/** The fields of a message type's requests or replies. */
	| { readonly kind: "request" | "reply"; readonly messageType: string }
	| { readonly kind: "promise" | "list"; readonly of: ValueType }
	/** A `Map` or `Set`. Inferred only for completion. */
	| { readonly kind: "collection"; readonly name: string }
	/** A function of the program, or the constructor of a class. */
	| { readonly kind: "function"; readonly syntax: Syntax }
	/** `choices` are its possible values. `isPeer` marks the name of a node that runs this program. */
	| { readonly kind: "text"; readonly choices?: string | undefined; readonly isPeer?: boolean }
	/** The result of a method that returns nothing. */
	| { readonly kind: "void"; readonly method: string }
	/** Null or undefined. */
	| { readonly kind: "nothing" }
	/** No value: an element of an empty list, or a parameter that is being inferred. */
	| { readonly kind: "never" };

/** `isOptional`: the value can also be null or undefined. */
export type ValueType = (Shape & { readonly isOptional?: boolean }) | undefined;

export const nothing: ValueType = { kind: "nothing" };
export const never: ValueType = { kind: "never" };
export const nodeType: ValueType = { kind: "object", name: "Node" };

export const optional = (type: ValueType): ValueType => type && { ...type, isOptional: true };
export const promiseOf = (type: ValueType): ValueType => ({ kind: "promise", of: awaited(type) });
export const elementOf = (type: ValueType): ValueType => (type?.kind === "list" ? type.of : undefined);

export function awaited(type: ValueType): ValueType {
	if (type?.kind !== "promise") return type;
	return type.isOptional === true ? optional(type.of) : type.of;
}

function commonShape(first: Shape, second: Shape): Shape | undefined {
	if ("of" in first && "of" in second)
		return first.kind === second.kind ? { kind: first.kind, of: commonType([first.of, second.of]) } : undefined;
	if (first.kind === "text" && second.kind === "text")
		return { kind: "text", isPeer: first.isPeer === true && second.isPeer === true };
	if (first.kind === "object" && second.kind === "object" && first.name === second.name)
		return first.replyTo === second.replyTo ? first : { kind: "object", name: first.name };
	const isSame = Object.entries(first).every(
		([key, value]) => key === "isOptional" || Reflect.get(second, key) === value,
	);
	return isSame ? first : undefined;
}

/** The type of a value that can have any of these types. */
export function commonType(types: readonly ValueType[]): ValueType {
	const [first, ...others] = types.filter((type) => type?.kind !== "never" && type?.kind !== "nothing");
	const hasNothing = types.some((type) => type?.kind === "nothing");
	if (types.includes(undefined)) return undefined;
	if (first === undefined) return hasNothing ? nothing : never;
	const shape = others.reduce<Shape | undefined>((common, type) => common && type && commonShape(common, type), first);
	return hasNothing || types.some((type) => type?.isOptional === true) ? optional(shape) : shape;
}

/** Reads a type as quorate.d.ts or an annotation writes it. */
export function parseType(text: string, api: ProgramApi): ValueType {
	const [, inner, suffix] = /^(.*?)\s*(\[\]|\|\s*(?:null|undefined))$/.exec(text) ?? [];
	if (inner !== undefined && suffix !== "[]") return optional(parseType(inner, api));
	if (inner !== undefined) {
		const of = parseType(inner.replace(/^readonly /, ""), api);
		return of && { kind: "list", of };
	}
	const promised = /^Promise<([^|]*)>$/.exec(text)?.[1];
	if (promised !== undefined) return promiseOf(parseType(promised, api));
	if (text === "string") return { kind: "text" };
	if (/^"\w+"( \| "\w+")*$/.test(text)) return { kind: "text", choices: text };
	return api.has(text) ? { kind: "object", name: text } : undefined;
}

const peerType: ValueType = { kind: "text", isPeer: true };

export function memberType(owner: ValueType, name: string | undefined, api: ProgramApi): ValueType {
	if (owner?.kind !== "object") return undefined;
	const member = api.get(owner.name)?.find((candidate) => candidate.name === name);
	if (member?.isMethod === true) return { kind: "method", owner: owner.name, member };
	if (owner.name === "Node" && name === "id") return peerType;
	if (owner.name === "Node" && (name === "peers" || name === "nodes")) return { kind: "list", of: peerType };
	if (owner.replyTo !== undefined && name === "body") return { kind: "reply", messageType: owner.replyTo };
	return member && parseType(member.type, api);
}
