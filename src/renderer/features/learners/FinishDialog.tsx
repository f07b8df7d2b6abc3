/** For shared computers: saves the learner's work in one file, and removes it once they confirm having that file. */
import { LoaderCircle } from "lucide-react";
import { type ReactElement, useState } from "react";
import { ownerIdOf } from "../../../contract/learner-names.ts";
import { removeLearner, saveLearnerArchive } from "../../app/learner-transfer.ts";
import { isDesktop } from "../../connection/transport.ts";
import { useCapability } from "../../parts/capabilities.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useHandInStatuses } from "./use-hand-in-statuses.ts";

const labels = strings.learner;

type Step = { readonly kind: "save" | "confirmLoss" } | { readonly kind: "confirmFile"; readonly stamp: string };

export function FinishDialog(): ReactElement | null {
	const app = useApp();
	const learner = useStore(app.learners.store, (state) => state.current);
	const hasLibraryFolder = useCapability("libraryFolder");
	const [step, setStep] = useState<Step>({ kind: "save" });
	const [isBusy, setBusy] = useState(false);
	const handIns = useHandInStatuses(learner ?? undefined);
	if (learner === null) return null;
	const isNamed = ownerIdOf(learner) !== null;
	const lacksHandIn =
		handIns !== null &&
		learner.works.some(
			({ work, isActive, lessons }) => isActive && lessons.length > 0 && handIns.get(work)?.hasChanged !== false,
		);
	const save = async (): Promise<void> => {
		const stamp = await saveLearnerArchive(app, learner);
		if (stamp !== undefined) setStep({ kind: "confirmFile", stamp });
	};
	const remove = async (): Promise<void> => {
		await app.platform?.settled;
		if (!(await removeLearner(app, learner, step.kind === "confirmFile" ? step.stamp : undefined)))
			return setStep({ kind: "save" });
		app.openDialog(null);
		// Further work would start empty, and then replace the platform's copy.
		if (app.platform !== null) app.platform.finish();
		else if (hasLibraryFolder) app.notify("note", labels.removed);
		else app.notify("note", labels.removedFromPage, { advice: labels.otherPages });
	};
	const proceed = async (): Promise<void> => {
		setBusy(true);
		await (step.kind === "save" ? save() : remove());
		setBusy(false);
	};
	const { text, other, main } = {
		save: {
			text: isNamed ? labels.finishText : labels.finishNameless,
			other: labels.finishUnsaved,
			main: labels.finishSave,
		},
		confirmFile: {
			text: isDesktop() ? labels.finishSaved : labels.finishDownload,
			other: labels.finishBack,
			main: labels.finishRemove,
		},
		confirmLoss: { text: labels.finishLoss, other: labels.finishBack, main: labels.finishDelete },
	}[step.kind];
	return (
		<Dialog title={labels.finishTitle} onClose={() => app.openDialog(null)}>
			<p role="status">{text}</p>
			{lacksHandIn && (
				<p>
					<strong>{labels.notHandedIn}</strong> {labels.handInAdvice}
				</p>
			)}
			{!lacksHandIn && !isDesktop() && handIns !== null && handIns.size > 0 && <p>{labels.checkHandIn}</p>}
			<div className="dialog-foot">
				<button
					type="button"
					className="button"
					aria-disabled={isBusy}
					onClick={() => isBusy || setStep({ kind: step.kind === "save" ? "confirmLoss" : "save" })}
				>
					{other}
				</button>
				<button
					type="button"
					className="button primary"
					aria-busy={isBusy}
					// The second click of a double click must not confirm the next step.
					onClick={({ detail }) => isBusy || detail > 1 || void proceed()}
				>
					{isBusy && <LoaderCircle className="turning" aria-hidden="true" />} {main}
				</button>
			</div>
		</Dialog>
	);
}
