/** Finds members that the API's objects, lists and texts do not have, and suggests the intended one. Pure. */
import { closestMatch } from "../../shared/text/nearest.ts";
import { quotable } from "./call-types.ts";
import type { Inference } from "./inference.ts";
import type { ProgramApi } from "./program-api.ts";
import { type MemberUse, memberUseOf, type Slip } from "./slip.ts";
import { argumentsOf, isAssigned, memberNameOf, type Syntax } from "./syntax.ts";

/** Names from Maelstrom, Node.js and other libraries, by the API's member that does the same. */
export const foreignNames: { readonly [type: string]: { readonly [member: string]: readonly string[] } } = {
	Node: {
		id: ["name", "nodeId", "self"],
		peers: ["neighbours", "neighbors", "others"],
		nodes: ["nodeIds"],
		on: ["handle", "receive", "onMessage"],
		send: ["broadcast", "emit", "sendTo"],
		call: ["rpc", "request", "ask"],
		sleep: ["wait", "delay"],
		after: ["setTimeout", "timeout", "setTimer"],
		every: ["setInterval", "interval", "repeat"],
		now: ["time", "clock"],
	},
	Disk: {
		get: ["read", "load", "has", "getItem"],
		put: ["set", "write", "save", "store", "setItem"],
		remove: ["delete", "removeItem"],
		keys: ["list"],
		sync: ["flush", "fsync", "commit"],
	},
	Timer: { cancel: ["stop", "clear", "close"] },
	Message: { from: ["src", "sender", "source"], id: ["msg_id", "msgId"] },
	CallResult: { body: ["data", "reply", "response"] },
};

const subjects: { readonly [type: string]: string } = {
	Node: "The node",
	Disk: "The disk",
	Timer: "A timer",
	Judge: "The judge",
	Message: "The second argument of a handler",
	CallResult: "The result of a call",
};

const namesOf = (type: string, api: ProgramApi): readonly string[] => (api.get(type) ?? []).map(({ name }) => name);

/** The path to the member that was probably meant: `send`, `disk.get`, `body.receipt`. */
function intendedMember(type: string, name: string, api: ProgramApi): string | undefined {
	const [synonym] = Object.entries(foreignNames[type] ?? {}).find(([, names]) => names.includes(name)) ?? [];
	const holder = api.get(type)?.find((member) => namesOf(member.type, api).includes(name));
	return synonym ?? (holder && `${holder.name}.${name}`) ?? closestMatch(name, namesOf(type, api));
}

function apiAdvice({ name, object }: MemberUse, type: string, api: ProgramApi): string {
	const prefix = quotable(object) === undefined ? "" : `${quotable(object)}.`;
	const intended = intendedMember(type, name, api);
	// A reply can have any field, so a similar name is only the second guess.
	if (type === "CallResult")
		return `Did you mean ${prefix}body.${name}${intended === undefined ? "" : ` or ${prefix}${intended}`}?`;
	if (intended !== undefined) return `Did you mean ${prefix}${intended}?`;
	if (type === "Message") return "The fields of the message are in the first argument.";
	if (type === "Node")
		return name === "reply"
			? "To reply, return the fields from the handler."
			: "For state of your own, use a variable.";
	return `It has ${namesOf(type, api).join(", ")}.`;
}

function describeMissing(use: MemberUse, api: ProgramApi): string | undefined {
	const { name, owner } = use;
	if (owner.kind === "object" && !namesOf(owner.name, api).includes(name))
		return `${subjects[owner.name] ?? owner.name} has no “${name}”. ${apiAdvice(use, owner.name, api)}`;
	if (owner.kind === "void")
		return `${owner.method} returns nothing, so there is no “${name}”.${owner.method === "send" ? " To get a reply, use call." : ""}`;
	// An array literal of the program is none of the API's business.
	const isApiList = owner.kind === "list" && ["text", "object", "promise"].includes(owner.of?.kind ?? "");
	if (!isApiList && owner.kind !== "text") return undefined;
	const prototype = isApiList ? Array.prototype : String.prototype;
	if (name in prototype || /^\d+$/.test(name)) return undefined;
	const synonym = { size: "length", count: "length", has: "includes", contains: "includes" }[name];
	const intended = synonym ?? closestMatch(name, Object.getOwnPropertyNames(prototype));
	return `${isApiList ? "A list" : "A text"} has no “${name}”.${intended === undefined ? "" : ` Did you mean ${intended}?`}`;
}

const ownerKey = ({ owner }: Pick<MemberUse, "owner">): string => (owner.kind === "object" ? owner.name : owner.kind);

/** A program may add members of its own, as in `node.votes = 0`. */
export function findMemberSlips(nodes: readonly Syntax[], types: Inference): readonly Slip[] {
	const uses = nodes.flatMap((node) => memberUseOf(node, types) ?? []);
	const added = new Set(uses.filter(({ isWrite }) => isWrite).map((use) => `${ownerKey(use)}.${use.name}`));
	const extended = new Set(
		nodes.flatMap((node) => {
			const isCall = node.name === "CallExpression";
			const isExtension = isCall && /^Object\.(assign|define)/.test(types.globalNameOf(node.children[0]));
			const owner = isExtension ? types.typeOf(argumentsOf(node)?.[0]) : undefined;
			return owner === undefined ? [] : ownerKey({ owner });
		}),
	);
	const addedToPrototypes = new Set(
		nodes.filter((node) => isAssigned(node) && memberNameOf(node.children[0]) === "prototype").map(memberNameOf),
	);
	return uses.flatMap((use) => {
		const isOwn =
			addedToPrototypes.has(use.name) || added.has(`${ownerKey(use)}.${use.name}`) || extended.has(ownerKey(use));
		const message = isOwn ? undefined : describeMissing(use, types.api);
		return message === undefined ? [] : { at: use.key, message };
	});
}
