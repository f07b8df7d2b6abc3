/** The workbench: the code on the left, and beside it the task or the run. */

import { type ReactElement, useEffect, useRef } from "react";
import { useApp } from "../../parts/context.ts";
import { useEditorKey } from "../../state/editor-keys.ts";
import { useStore } from "../../state/store.ts";
import { api } from "./api.ts";
import { CodePane } from "./CodePane.tsx";
import { WorkbenchContext } from "./context.ts";
import { SidePane } from "./SidePane.tsx";
import { workbenchOf } from "./state/workbench-controller.ts";
import type { WorkbenchProps } from "./workbench-props.ts";
import "./workbench.css";

export function WorkbenchPanes({ source, description, header, actions }: WorkbenchProps): ReactElement {
	const app = useApp();
	const workbench = workbenchOf(app, source, api);
	const run = useStore(workbench.runs.store, (state) => state.run?.controller ?? null);
	useEffect(() => {
		app.store.set({ workbenchRun: run });
		return () => app.store.set({ workbenchRun: null });
	}, [app, run]);
	const previous = useRef(workbench);
	useEffect(() => {
		// Only one test can run at a time, so that of another language would block this one's.
		if (previous.current !== workbench) previous.current.test.cancel();
		previous.current = workbench;
	}, [workbench]);
	useEditorKey("save");
	useEffect(() => {
		const onKey = (event: KeyboardEvent): void => {
			const key = event.key.toLowerCase();
			if (
				!(event.ctrlKey || event.metaKey) ||
				event.altKey ||
				event.shiftKey ||
				app.state.dialog !== null ||
				(key !== "s" && key !== "enter")
			)
				return;
			event.preventDefault();
			void app.attempt<unknown>(key === "s" ? workbench.save() : workbench.runTest());
		};
		// Captured, so that the shortcuts of the surrounding screen see that the key was handled.
		window.addEventListener("keydown", onKey, true);
		return () => window.removeEventListener("keydown", onKey, true);
	}, [app, workbench]);
	return (
		<WorkbenchContext value={workbench}>
			<div className="workbench">
				<CodePane header={header} actions={actions} />
				<SidePane description={description} />
			</div>
		</WorkbenchContext>
	);
}
