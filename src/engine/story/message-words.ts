/** Finds the words that a lab's services have for their messages. Pure. */
import type { Plan } from "../../shared/plan/plan.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { MessageWording, MessageWords, Storyteller } from "../../shared/story/storyteller.ts";
import type { ServiceTables } from "../context.ts";
import { defaultWords } from "./exchanges.ts";

/** @param names of services or invariants */
export function tellersOf(names: readonly string[], { storytellers }: ServiceTables): readonly Storyteller[] {
	return [...new Set(names.flatMap((name) => storytellers.get(name) ?? []))];
}

export function tellersOfPlan({ nodes }: Plan, tables: ServiceTables): readonly Storyteller[] {
	const names = nodes.flatMap(({ services }) => services.map(({ service }) => service));
	return tellersOf(names, tables);
}

export function wordingOf(tellers: readonly Storyteller[]): MessageWording {
	const wordings = new Map(tellers.flatMap(({ messages = {} }) => Object.entries(messages)));
	const cache = new Map<LoggedMessage, MessageWords | null>();
	return (message) => {
		if (!cache.has(message)) cache.set(message, (wordings.get(message.name) ?? defaultWords)(message));
		return cache.get(message) ?? null;
	};
}
