/** Hook for the input of a service's captions in a lesson. */
import { useMemo } from "react";
import type { CaptionProps, CaptionSource } from "../../../shared/view/view.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { useStore } from "../../state/store.ts";
import { type LogQuery, useLogQuery } from "./use-log-query.ts";
import { useViewProps } from "./use-view-props.ts";

const noFactNames: readonly string[] = [];
const messagesMax = 5_000;

type Logged = Pick<CaptionProps, "facts" | "messages">;

/** Reads facts and messages at one time. Otherwise a message could seem to have had no effect until its fact is loaded. */
function createQuery(source: CaptionSource): LogQuery<Logged> {
	return {
		refreshIntervalMs: 200,
		async read(run, atUs, signal) {
			if (!source.needsMessages) return undefined;
			const names = source.factNames.map((name) => run.plan.names.indexOf(name)).filter((name) => name >= 0);
			const facts = await run.queryLog("log.facts", { atUs, names }, signal);
			if (facts === undefined) return undefined;
			const toUs = facts.atUs;
			const sent = await run.queryLog("log.messages", { fromUs: 0, toUs, nodes: null, limit: messagesMax }, signal);
			if (sent === undefined) return undefined;
			const messages = sent.messages.map((message) =>
				message.endUs > toUs ? { ...message, fate: "underWay" } : message,
			);
			return { facts: facts.entries, messages: sent.truncated ? undefined : messages };
		},
	};
}

/** A query's last result is cached by its identity, which has to outlast a lesson's step. */
const queries = new WeakMap<CaptionSource, LogQuery<Logged>>();

export function useCaptionProps(run: RunController, source: CaptionSource): CaptionProps {
	const query = queries.get(source) ?? createQuery(source);
	queries.set(source, query);
	const logged = useLogQuery(run, query);
	const viewProps = useViewProps(run, source.readForLesson && !source.needsMessages ? source.factNames : noFactNames);
	const clocks = useStore(run.store, ({ shown }) => shown?.clocks);
	return useMemo(
		() => ({ ...viewProps, ...logged, skewsUs: clocks?.map(({ skewUs }) => skewUs) }),
		[viewProps, logged, clocks],
	);
}
