/** Stands in for a chart until its values have been read. */
import type { ReactElement } from "react";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { viewStrings } from "../../../views/parts/strings.ts";
import type { RunController } from "../../run/state/run-controller.ts";

export function EmptyChart({ run }: { readonly run: RunController }): ReactElement {
	const isAtStart = useStore(run.store, (state) => state.run.virtualUs === 0);
	return (
		<p className="soft" aria-busy={!isAtStart}>
			{isAtStart ? strings.lesson.chart.none : viewStrings.loading}
		</p>
	);
}
