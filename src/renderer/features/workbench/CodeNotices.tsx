/**
 * The rows above the editor: conflicts, a failed save, a refused module, the question before a reset, and the path for
 * another editor.
 */
import type { ReactElement } from "react";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useWorkbench } from "./context.ts";
import { NoticeRow } from "./NoticeRow.tsx";

export type Prompt = { readonly kind: "reset" } | { readonly kind: "elsewhere"; readonly path: string };

const labels = strings.workbench;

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
				<NoticeRow
					key={path}
					tone="warning"
					buttons={{ [labels.keepMine]: resolve(path, "mine"), [labels.takeOther]: resolve(path, "other") }}
				>
					<p>{labels.conflict(path)}</p>
					<p>{labels.conflictAdvice}</p>
				</NoticeRow>
			))}
			{saveError !== "" && conflicts.size === 0 && (
				<NoticeRow tone="fault" buttons={{}}>
					<p>{saveError}</p>
				</NoticeRow>
			)}
			{moduleProblem !== "" && (
				<NoticeRow tone="fault" buttons={{}}>
					<p>{labels.modules.refused}</p>
					<p>{moduleProblem}</p>
				</NoticeRow>
			)}
			{prompt?.kind === "reset" && (
				<NoticeRow tone="warning" buttons={{ [labels.resetConfirm]: reset, [strings.app.cancel]: onClose }}>
					<p>{labels.resetQuestion}</p>
				</NoticeRow>
			)}
			{prompt?.kind === "elsewhere" && (
				<NoticeRow tone="work" buttons={{ [labels.copyPath]: copy(prompt.path), [strings.app.dismiss]: onClose }}>
					<p>{labels.elsewhere}</p>
					<p className="mono workbench-path">{prompt.path}</p>
				</NoticeRow>
			)}
		</div>
	);
}
