/** The inspector's section on the real thread that runs a node. */
import { type ReactElement, useEffect, useRef } from "react";
import type { ThreadUsage } from "../../../../../shared/thread-usage.ts";
import { useCapability } from "../../../../parts/capabilities.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { KeyValue } from "../../../../views/parts/KeyValue.tsx";
import { inspectorView } from "./inspector-view.ts";
import { describeThread } from "./thread-text.ts";
import { useThreadSituation } from "./use-thread-situation.ts";

const labels = strings.inspect.thread;

export function NodeThread({ usage }: { readonly usage: ThreadUsage | null | undefined }): ReactElement {
	const situation = useThreadSituation();
	const { rows, note } = describeThread(situation, useCapability("nodeThreads") ? usage : null);
	const section = useRef<HTMLElement>(null);
	const isWanted = useStore(inspectorView, (state) => state.isThreadWanted);
	// The section grows when the measurement arrives.
	const isComplete = usage !== undefined || situation.phase !== "present";
	useEffect(() => {
		if (!isWanted) return;
		section.current?.scrollIntoView({ block: "nearest" });
		if (isComplete) inspectorView.set({ isThreadWanted: false });
	}, [isWanted, isComplete]);
	return (
		<section ref={section} className="block node-thread">
			<header>
				<h3>{labels.title}</h3>
				<span className="soft">{labels.hint}</span>
			</header>
			<div>
				{rows.length > 0 && <KeyValue items={rows} />}
				<p className="soft">{note}</p>
			</div>
		</section>
	);
}
