/**
 * Compares the fields that a program reads from messages with those that it sends. Clients, judges and services send
 * fields that the code does not show, so only the traffic between peers is compared. Pure.
 */
import { abbreviateList, closestMatch } from "../../shared/text/nearest.ts";
import { isPeer, quotable } from "./call-types.ts";
import type { Inference } from "./inference.ts";
import { type MemberUse, memberUseOf, type Slip } from "./slip.ts";
import { argumentsOf, itemsOf, memberNameOf, type Syntax, stringOf, textOf, unparenthesised } from "./syntax.ts";

/** Null if the code does not show them all. */
type Fields = readonly string[] | null;

/** Quorate's own fields of every message. */
const envelopeFields = ["type", "msg_id", "in_reply_to"];

function fieldsOf(body: Syntax | undefined): Fields {
	const object = unparenthesised(body);
	if (object === undefined) return [];
	if (object.name !== "ObjectExpression") return null;
	const names = itemsOf(object).map(([property]) => memberNameOf(property));
	return names.every((name) => name !== undefined) ? names : null;
}

class Traffic {
	/** By message type. */
	readonly fields = { request: new Map<string, Fields>(), reply: new Map<string, Fields>() };
	readonly typesForPeers = new Set<string>();
	/** A message with a computed type can be any request. */
	hasComputedType = false;

	add(call: Syntax, types: Inference): void {
		const [callee] = call.children;
		const type = types.typeOf(callee);
		// A call on an unknown object may be the API's too.
		const looseName = callee?.name === "MemberExpression" ? memberNameOf(callee) : textOf(callee);
		const name = type?.kind === "method" ? type.member.name : type === undefined ? looseName : undefined;
		const [first, second, third] = argumentsOf(call) ?? [];
		if (name === "on") {
			const handler = types.typeOf(second);
			const bodies = handler?.kind === "function" ? types.returnedBy(handler.syntax).map(fieldsOf) : [null];
			for (const fields of bodies) this.#merge("reply", stringOf(first) ?? "", fields);
		} else if (name === "send" || name === "call") {
			const messageType = stringOf(second);
			if (messageType === undefined) this.hasComputedType = true;
			else if (isPeer(first, types)) this.typesForPeers.add(messageType);
			this.#merge("request", messageType ?? "", fieldsOf(third));
		}
	}

	#merge(side: "request" | "reply", messageType: string, fields: Fields): void {
		const known = this.fields[side].get(messageType);
		this.fields[side].set(
			messageType,
			known === null || fields === null ? null : [...new Set([...(known ?? []), ...fields])],
		);
	}
}

type FieldUse = MemberUse & { readonly owner: { readonly kind: "request" | "reply"; readonly messageType: string } };

const isFieldUse = (use: MemberUse | undefined): use is FieldUse =>
	use?.owner.kind === "request" || use?.owner.kind === "reply";
const fieldKey = ({ owner }: FieldUse, name: string): string => JSON.stringify([owner.kind, owner.messageType, name]);

export function findFieldSlips(nodes: readonly Syntax[], types: Inference): readonly Slip[] {
	const traffic = new Traffic();
	for (const node of nodes) if (node.name === "CallExpression") traffic.add(node, types);
	const uses = nodes.map((node) => memberUseOf(node, types)).filter(isFieldUse);
	const used = new Set(uses.map((use) => fieldKey(use, use.name)));
	const written = new Set(uses.filter(({ isWrite }) => isWrite).map((use) => fieldKey(use, use.name)));
	return uses.flatMap((use) => {
		const { name, key, object, owner } = use;
		const sent = traffic.fields[owner.kind].get(owner.messageType);
		if (sent == null || [...sent, ...envelopeFields].includes(name) || written.has(fieldKey(use, name))) return [];
		const similar = closestMatch(name, sent);
		const list = sent.length === 0 ? "It has no fields." : `It has ${abbreviateList(sent)}.`;
		const advice = similar === undefined ? list : `Did you mean ${similar}?`;
		if (owner.kind === "reply")
			return { at: key, message: `Your reply to “${owner.messageType}” has no field “${name}”. ${advice}` };
		if (traffic.hasComputedType || !traffic.typesForPeers.has(owner.messageType)) return [];
		const problem = `The message “${owner.messageType}” that you send has no field “${name}”.`;
		if (name === "from")
			return {
				at: key,
				message: `${problem} The sender is in the second argument: (${quotable(object) ?? "body"}, { from }).`,
			};
		// A client may send this type with further fields. Then the handler still reads all that the peers send.
		const hasUnusedField = sent.some((field) => !used.has(fieldKey(use, field)));
		return hasUnusedField || similar !== undefined ? { at: key, message: `${problem} ${advice}` } : [];
	});
}
