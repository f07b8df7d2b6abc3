/** Stands in for the editor when the lab's programs are all WebAssembly modules, which have no text to edit. */
import type { ReactElement } from "react";
import { listModulePaths } from "../../../shared/program/module-references.ts";
import { goBuildCommand } from "../../../shared/program/other-languages.ts";
import { useUnmetNeeds } from "../../parts/capabilities.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useWorkbench } from "./context.ts";

const labels = strings.workbench.modules;

export function ModuleNotice(): ReactElement {
	const workbench = useWorkbench();
	const paths = listModulePaths(useStore(workbench.source.store, (state) => state.labText));
	const unmet = useUnmetNeeds(strings.host.subjects.program, ["modules"]);
	if (unmet !== null) return <p className="workbench-modules">{unmet}</p>;
	return (
		<div className="workbench-modules">
			<p>{labels.notEditable(paths)}</p>
			<p>{labels.rebuild}</p>
			<p className="mono">{goBuildCommand}</p>
		</div>
	);
}
