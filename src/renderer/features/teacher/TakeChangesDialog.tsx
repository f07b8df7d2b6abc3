/** Offers an assignment's pending changes before it is tried or marked. */
import type { ReactElement } from "react";
import type { TeachingItem } from "../../../contract/teaching-calls.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import type { ItemAction } from "../../shell/app-state.ts";
import { strings } from "../../strings.ts";
import { PendingChanges } from "./PendingChanges.tsx";
import { SubmitBar, TeachingForm } from "./TeachingForm.tsx";

export function TakeChangesDialog({
	item,
	action,
}: {
	readonly item: TeachingItem;
	readonly action: ItemAction;
}): ReactElement {
	const app = useApp();
	const { teaching } = app;
	const labels = strings.correcting.before[action];
	const perform = (): void => void app.attempt(teaching.perform(action, item));
	const submit = async (isOpen: () => boolean): Promise<void> => {
		if ((await teaching.corrections.apply(item.assignments.map(({ id }) => id))) && isOpen()) perform();
	};
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)}>
			<TeachingForm submit={submit}>
				<PendingChanges item={item} />
				<SubmitBar label={labels.withChanges}>
					<button type="button" className="button quiet" onClick={perform}>
						{labels.withoutChanges}
					</button>
				</SubmitBar>
			</TeachingForm>
		</Dialog>
	);
}
