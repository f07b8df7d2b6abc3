/**
 * The workbench for other screens. CodeMirror, the JavaScript parser and the compiler are loaded when it is first
 * shown.
 */
import { lazy, type ReactElement, Suspense } from "react";
import type { WorkbenchProps } from "./workbench-props.ts";

const Loaded = lazy(async () => ({ default: (await import("./WorkbenchPanes.tsx")).WorkbenchPanes }));

/** Fills its parent, which must have a definite height. It has no `main` element and no `h1`. */
export function Workbench(props: WorkbenchProps): ReactElement {
	return (
		<Suspense fallback={<div />}>
			<Loaded {...props} />
		</Suspense>
	);
}
