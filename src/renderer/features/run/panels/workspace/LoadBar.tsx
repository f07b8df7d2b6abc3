/** The load of a node or group in a table cell. */
import type { ReactElement } from "react";
import { loadTone } from "../../../../../drawing/node-state.ts";
import { strings } from "../../../../strings.ts";

/** Stands for a load or rate that does not exist, which is different from 0. */
export function NoValue(): ReactElement {
	return (
		<span className="soft" role="img" aria-label={strings.workspace.noValue}>
			–
		</span>
	);
}

export function LoadBar({ percent }: { readonly percent: number | null }): ReactElement {
	if (percent === null) return <NoValue />;
	return (
		<span className="bar" role="img" aria-label={`${percent}%`} title={`${percent}%`}>
			<i className={loadTone(percent / 100)} style={{ inlineSize: `${percent}%` }} />
		</span>
	);
}
