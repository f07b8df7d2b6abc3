/** The inspector's section on the real thread that runs a node. */
import type { ReactElement } from "react";
import type { ThreadUsage } from "../../../../../shared/thread-usage.ts";
import { useCapability } from "../../../../parts/capabilities.ts";
import { useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { KeyValue } from "../../../../views/parts/KeyValue.tsx";
import { describeThread, threadSituationOf } from "./thread-text.ts";

const labels = strings.inspect.thread;

export function NodeThread({ usage }: { readonly usage: ThreadUsage | null | undefined }): ReactElement {
	const situation = useRunState(threadSituationOf);
	const { rows, note } = useCapability("nodeThreads")
		? describeThread(situation, usage)
		: { rows: [], note: strings.host.oneThread };
	return (
		<section className="block node-thread">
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
