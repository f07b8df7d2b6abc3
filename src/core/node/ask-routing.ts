/**
 * Chooses the service of a node that answers an `ask` line: the one named by a prefix such as `store: members`, else
 * the first that declares the line's first word, else the first that takes free text, else the first of all.
 */
import type { Service } from "../node-api.ts";

interface NamedService {
	readonly name: string;
	readonly service: Service;
}

export interface AskRoute<Responder> {
	readonly responder: Responder | undefined;
	/** Without the prefix. */
	readonly line: string;
	/** Appended to the answer if no service knows the line: the commands of the other services. */
	readonly hint: string;
}

export function routeAsk<Responder extends NamedService>(
	services: readonly Responder[],
	line: string,
): AskRoute<Responder> {
	const responders = services.filter(({ service }) => service.ask !== undefined);
	const [first, ...others] = responders;
	if (others.length === 0) return { responder: first, line, hint: "" };
	const [word = ""] = line.trim().split(/\s/, 1);
	const named = responders.find(({ name }) => `${name}:` === word);
	if (named !== undefined) return { responder: named, line: line.trim().slice(word.length).trim(), hint: "" };
	const responder =
		responders.find(({ service }) => service.commands?.includes(word)) ??
		responders.find(({ service }) => service.commands === undefined);
	if (responder !== undefined) return { responder, line, hint: "" };
	return {
		responder: first,
		line,
		hint: others.map(({ name, service }) => `\n${name} answers ${service.commands?.join(", ")}`).join(""),
	};
}
