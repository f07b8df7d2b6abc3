/** Loads what both dialogs need before they can show their form. */
import { useEffect, useState } from "react";
import type { LabDescription } from "../../../shared/lab/describe.ts";
import { isSameExceptPresentation } from "../../../shared/lab/presentation-text.ts";
import type { AppController } from "../../app/app-controller.ts";
import { useApp, useRun } from "../../parts/context.ts";
import { reportUnless } from "../../state/ignore-rejection.ts";
import { useStore } from "../../state/store.ts";
import type { RunController } from "../run/state/run-controller.ts";
import type { RunSetup } from "./state/batch-form.ts";
import type { BatchKind } from "./state/batches.ts";

export interface BatchLab {
	readonly description: LabDescription;
	/** With the files of its programs attached. */
	readonly text: string;
	readonly setup: RunSetup;
	/** The command line finds this very lab under its id. */
	readonly isInstalled: boolean;
}

async function loadLab({ client, state, freePlay }: AppController, run: RunController): Promise<BatchLab> {
	const { id, plan } = run;
	const lab = plan.labId;
	const [described, setup, installed] = await Promise.all([
		client.call("labs.describe", { lab, sourceId: id }),
		client.call("runs.setup", { runId: id }),
		state.labs.some((listed) => listed.id === lab)
			? client.call("labs.describe", { lab }).catch(reportUnless("lab-not-found", "lab-invalid"))
			: undefined,
	]);
	const parameters = await freePlay.userParameters(run, setup.parameters);
	// The contract makes the reply deeply readonly, which the lab's own types are not.
	return {
		description: described.lab as LabDescription,
		text: described.text,
		setup: { ...setup, parameters, exploreRaces: plan.exploreRaces },
		isInstalled: installed !== undefined && isSameExceptPresentation(installed.text, described.text),
	};
}

/** Also keeps the batch in `app.batches` up to date. @returns null until the lab and its latest batch are loaded */
export function useBatchLab(kind: BatchKind): BatchLab | null {
	const app = useApp();
	const run = useRun();
	const [lab, setLab] = useState<BatchLab | null>(null);
	const isLoaded = useStore(app.batches.store, ({ loaded }) => loaded?.kind === kind);
	useEffect(() => {
		void app.attempt(loadLab(app, run)).then((loaded) => setLab(loaded ?? null));
		return app.batches.watch(kind, run.state.run);
	}, [app, run, kind]);
	return isLoaded ? lab : null;
}

/** Form state that is also kept in `drafts`, so that closing the dialog loses nothing. */
export function useDraftForm<Form>(
	drafts: Map<string, Form>,
	key: string,
	initial: () => Form,
): readonly [Form, (changes: Partial<Form>) => void] {
	const [form, setForm] = useState(() => drafts.get(key) ?? initial());
	const change = (changes: Partial<Form>): void => {
		const next = { ...form, ...changes };
		drafts.set(key, next);
		setForm(next);
	};
	return [form, change];
}
