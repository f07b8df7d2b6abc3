/**
 * The rows above the editor: conflicts, a failed save, a refused module, the question before a reset, and the path for
 * another editor.
 */
import type { ReactElement, ReactNode } from "react";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useWorkbench } from "./context.ts";

export type Prompt = { readonly kind: "reset" } | { readonly kind: "elsewhere"; readonly path: string };

const labels = strings.workbench;

interface RowProps {
	readonly tone: "warning" | "fault" | "work";
	readonly buttons: { readonly [label: string]: () => unknown };
	readonly children: ReactNode;
}

function Row({ tone, buttons, children }: RowProps): ReactElement {
	return (
		<div className={`notice ${tone}`}>
			<div>{children}</div>
			{Object.entries(buttons).map(([label, perform]) => (
				<button key={label} type="button" className="button" onClick={perform}>
					{label}
				</button>
			))}
		</div>
	);
}

export function CodeNotices({
	prompt,
	onClose,
}: {
	readonly prompt: Prompt | null;
	readonly onClose: () => void;
}): ReactElement {
	const app = useApp();
	const workbench = useWorkbench();
	const conflicts = useStore(workbench.files.store, (state) => state.conflicts);
	const saveError = useStore(workbench.source.store, (state) => state.saveError);
	const moduleProblem = useStore(workbench.source.store, (state) => state.moduleProblem ?? "");
	const resolve = (path: string, choice: "mine" | "other") => () =>
		app.attempt(workbench.resolveConflict(path, choice));
	const reset = (): void => {
		onClose();
		void app.attempt(workbench.resetToStarter());
	};
	// The path stays visible, and can be selected if the browser refuses.
	const copy = (path: string) => () => navigator.clipboard?.writeText(path).catch(() => {});
	return (
		<div className="workbench-notices" role="alert">
			{[...conflicts.keys()].map((path) => (
				<Row
					key={path}
					tone="warning"
					buttons={{ [labels.keepMine]: resolve(path, "mine"), [labels.takeOther]: resolve(path, "other") }}
				>
					<p>{labels.conflict(path)}</p>
					<p>{labels.conflictAdvice}</p>
				</Row>
			))}
			{saveError !== "" && conflicts.size === 0 && (
				<Row tone="fault" buttons={{}}>
					<p>{saveError}</p>
				</Row>
			)}
			{moduleProblem !== "" && (
				<Row tone="fault" buttons={{}}>
					<p>{labels.modules.refused}</p>
					<p>{moduleProblem}</p>
				</Row>
			)}
			{prompt?.kind === "reset" && (
				<Row tone="warning" buttons={{ [labels.resetConfirm]: reset, [strings.app.cancel]: onClose }}>
					<p>{labels.resetQuestion}</p>
				</Row>
			)}
			{prompt?.kind === "elsewhere" && (
				<Row tone="work" buttons={{ [labels.copyPath]: copy(prompt.path), [strings.app.dismiss]: onClose }}>
					<p>{labels.elsewhere}</p>
					<p className="mono workbench-path">{prompt.path}</p>
				</Row>
			)}
		</div>
	);
}
