/** Loads what the export dialog previews, and cancels what it no longer needs. */
import { useEffect, useRef, useState } from "react";
import { useApp, useRun } from "../../../parts/context.ts";

const typingPauseMs = 400;

export interface Preview<Value> {
	readonly status: "loading" | "ready" | "failed";
	/** While it loads: the previous value, so that the dialog does not flicker. That one must not be saved. */
	readonly value: Value | undefined;
}

export interface ReloadablePreview<Value> extends Preview<Value> {
	/** The value for the current inputs. Closing the dialog does not cancel this load. */
	current(): Promise<Value>;
}

/** @param inputs everything that the result depends on, compared as JSON; null loads nothing yet */
export function usePreview<Value>(
	inputs: object | null,
	load: (signal: AbortSignal) => Promise<Value>,
): ReloadablePreview<Value> {
	const app = useApp();
	const { id } = useRun();
	const key = inputs === null ? null : JSON.stringify([id, inputs]);
	const [loaded, setLoaded] = useState<{ readonly key: string; readonly value?: Value }>();
	const loadRef = useRef(load);
	loadRef.current = load;
	useEffect(() => {
		if (key === null) return;
		const controller = new AbortController();
		const { signal } = controller;
		loadRef.current(signal).then(
			(value) => {
				if (!signal.aborted) setLoaded({ key, value });
			},
			(error: unknown) => {
				if (signal.aborted) return;
				app.fail(error, { isOfDialog: true });
				setLoaded({ key });
			},
		);
		return () => controller.abort();
	}, [app, key]);
	const value = loaded?.value;
	const reload = (): Promise<Value> => load(new AbortController().signal);
	if (loaded?.key !== key) return { status: "loading", value, current: reload };
	if (value === undefined) return { status: "failed", value, current: reload };
	return { status: "ready", value, current: async () => value };
}

/** The text as it was at the last pause in typing. */
export function useSettled(text: string): string {
	const [settled, setSettled] = useState(text);
	useEffect(() => {
		const timer = setTimeout(() => setSettled(text), typingPauseMs);
		return () => clearTimeout(timer);
	}, [text]);
	return settled;
}
