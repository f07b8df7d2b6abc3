/** The sweep dialog: runs the open run's lab with many seeds and values of its settings. */

import { type ReactElement, useEffect, useMemo, useState } from "react";
import type { Catalogue } from "../../../lab-editor/model.ts";
import { differsOnlyInSeeds, type SweepSpec } from "../../../shared/batch/sweep-spec.ts";
import { contentLines } from "../../../shared/text/typed-text.ts";
import { useApp, useRun } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { loadCatalogue } from "../../state/service-catalogue.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { MoreFields, SeedFields, VariantField } from "./BatchFields.tsx";
import { BatchFrame } from "./BatchFrame.tsx";
import { MeasureFields, MeasureText } from "./SweepMeasures.tsx";
import { SweepResults } from "./SweepResults.tsx";
import { VariationFields } from "./SweepVariations.tsx";
import { draftKey } from "./state/batches.ts";
import { initialSweepForm, readSweepForm, sweepFormOf, sweepRunFields } from "./state/sweep-form.ts";
import { readSweepLab } from "./state/sweep-lab.ts";
import { type BatchLab, useBatchLab, useDraftForm } from "./use-batch-lab.ts";

const labels = strings.sweep;

/** A parameter to vary at first, if the lab has it. */
type Varied = { readonly name: string; readonly counts: readonly number[] } | undefined;

export function SweepDialog({ varied }: { readonly varied: Varied }): ReactElement {
	const app = useApp();
	const { title } = useRun().plan;
	const lab = useBatchLab("sweep");
	const [catalogue, setCatalogue] = useState<Catalogue | null>(null);
	useEffect(() => {
		void app.attempt(loadCatalogue(app.client)).then((loaded) => setCatalogue(loaded ?? null));
	}, [app]);
	return (
		<Dialog title={`${labels.title}: ${title}`} className="batch-dialog" onClose={() => app.openDialog(null)}>
			<p className="soft">{labels.about}</p>
			{lab !== null && catalogue !== null && <Sweep lab={lab} catalogue={catalogue} varied={varied} />}
		</Dialog>
	);
}

/** A sweep repeats the lab's scenario, and not what the user did in the open run. This says so, and offers to add it. */
function GivenCommands({
	text,
	onChange,
}: {
	readonly text: string;
	onChange(text: string): void;
}): ReactElement | null {
	const app = useApp();
	const runId = useRun().id;
	const [given, setGiven] = useState<readonly string[]>([]);
	useEffect(() => {
		void app.attempt(app.client.call("sweeps.givenCommands", { runId })).then((reply) => setGiven(reply?.lines ?? []));
	}, [app, runId]);
	const included = contentLines(text);
	const missing = given.filter((line) => !included.includes(line));
	if (missing.length === 0) return null;
	return (
		<div className="sweep-group">
			<small className="tone-warning">{labels.givenCommands(missing.length)}</small>
			<button type="button" className="button" onClick={() => onChange([...included, ...missing].join("\n"))}>
				{labels.addGivenCommands}
			</button>
		</div>
	);
}

function withVaried({ setup, description }: BatchLab, varied: Varied): BatchLab["setup"] {
	const parameter = description.parameters.find(({ name }) => name === varied?.name);
	if (varied === undefined || parameter?.type !== "integer") return setup;
	const values = varied.counts.filter((count) => count >= parameter.min && count <= parameter.max).join(",");
	return values === "" ? setup : { ...setup, parameters: { ...setup.parameters, [varied.name]: values } };
}

function Sweep({
	lab,
	catalogue,
	varied,
}: {
	readonly lab: BatchLab;
	readonly catalogue: Catalogue;
	readonly varied: Varied;
}): ReactElement {
	const app = useApp();
	const { batches } = app;
	const run = useRun();
	const sweep = useStore(batches.store, (state) => state.sweep);
	const [form, onChange] = useDraftForm(batches.drafts.sweep, draftKey(run.state.run), () =>
		sweep === null ? initialSweepForm(withVaried(lab, varied), run.plan) : sweepFormOf(sweep.spec),
	);
	const sweepLab = useMemo(() => readSweepLab(lab, catalogue), [lab, catalogue]);
	const reading = useMemo(() => readSweepForm(form, lab.description, sweepLab.parameters), [form, lab, sweepLab]);
	const { spec } = reading;
	const isExtension = spec !== null && sweep !== null && differsOnlyInSeeds(spec, sweep.spec);
	const addedSeeds = isExtension ? spec.seeds - sweep.spec.seeds : 0;
	const fieldProps = { lab, form, onChange };
	const extend = (extended: SweepSpec): void => {
		onChange(sweepFormOf(extended));
		void app.attempt(batches.startSweep(run.id, extended));
	};
	const fields = (
		<>
			{lab.setup.withoutScenario === true && <small className="tone-warning">{labels.withScenario}</small>}
			<GivenCommands text={form.commands} onChange={(commands) => onChange({ commands })} />
			<VariationFields lab={sweepLab} form={form} onChange={(variations) => onChange({ variations })} />
			<MeasureFields text={form.measures} commands={form.commands} onChange={(measures) => onChange({ measures })} />
			<SeedFields {...fieldProps} />
			<VariantField {...fieldProps} />
			<MoreFields {...fieldProps} onUseRun={() => onChange(sweepRunFields(lab.setup))}>
				<MeasureText text={form.measures} onChange={(measures) => onChange({ measures })} />
			</MoreFields>
		</>
	);
	return (
		<BatchFrame
			kind="sweep"
			lab={lab}
			reading={reading}
			batch={sweep}
			fields={fields}
			onStart={(spec) => batches.startSweep(run.id, spec)}
			onRestore={(spec) => onChange(sweepFormOf(spec))}
			startLabel={addedSeeds > 0 ? labels.addSeeds(addedSeeds) : undefined}
		>
			{sweep !== null && <SweepResults sweep={sweep} lab={sweepLab} onExtend={extend} />}
		</BatchFrame>
	);
}
