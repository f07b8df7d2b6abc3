/** The buttons that act on many files: saving their list, excluding stray ones, and removing all with the marks. */
import { type ReactElement, useMemo, useRef, useState } from "react";
import { planStrayExclusions } from "../../../teaching/marking/stray-hand-ins.ts";
import { ConfirmDialog } from "../../parts/ConfirmDialog.tsx";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";

const labels = strings.marking;

function ExcludeStrays(): ReactElement | null {
	const { marking } = useApp();
	const state = useStore(marking.store, ({ opened }) => opened);
	const exclusions = useMemo(() => (state === null ? [] : planStrayExclusions(state.records, state.results)), [state]);
	if (exclusions.length === 0) return null;
	return (
		<>
			<button type="button" className="button" onClick={() => marking.apply(exclusions)}>
				{labels.reconciliation.excludeStrays(exclusions.length)}
			</button>
			<span className="soft">{labels.reconciliation.straysHint}</span>
		</>
	);
}

export function FileActions(): ReactElement {
	const app = useApp();
	const { marking } = app;
	const [isRemoving, setRemoving] = useState(false);
	const removeButton = useRef<HTMLButtonElement>(null);
	const saveList = async (): Promise<void> => {
		const assignment = marking.store.get().opened?.assignment;
		if (assignment === undefined || !(await marking.save())) return;
		await app.save((await app.client.call("marking.download", { assignment, kind: "reconciliation" })).file.ticket);
	};
	const remove = (): void => {
		app.openDialog(null);
		void app.attempt(marking.remove());
	};
	return (
		<div className="marking-actions">
			<button
				type="button"
				className="button"
				onClick={() => void saveList().catch((error: unknown) => app.fail(error, { isOfDialog: true }))}
			>
				{labels.reconciliation.save}
			</button>
			<button ref={removeButton} type="button" className="button" onClick={() => setRemoving(true)}>
				{labels.remove}
			</button>
			<ExcludeStrays />
			{isRemoving && (
				<ConfirmDialog
					{...labels.confirmRemove}
					opener={removeButton}
					onConfirm={remove}
					onClose={() => setRemoving(false)}
				/>
			)}
		</div>
	);
}
