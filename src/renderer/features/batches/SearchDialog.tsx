/** The "Find a failure" dialog: searches the open run's lab for faults that make a check fail. */
import { type ReactElement, useEffect, useMemo, useState } from "react";
import type { CallReply } from "../../../contract/calls.ts";
import { labSearchSpec } from "../../../shared/batch/test-spec.ts";
import { type FaultKind, faultKindInfo, faultKinds } from "../../../shared/search/fault-kinds.ts";
import type { SearchSpec } from "../../../shared/search/search-spec.ts";
import { useApp, useRun } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { SelectOptions } from "../../parts/SelectOptions.tsx";
import { reportUnless } from "../../state/ignore-rejection.ts";
import { LatestRequest } from "../../state/latest-request.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { MoreFields, SeedFields, ValueFields, VariantField } from "./BatchFields.tsx";
import { BatchFrame } from "./BatchFrame.tsx";
import { SearchOutcome } from "./SearchOutcome.tsx";
import { readSettings, runFields } from "./state/batch-form.ts";
import { draftKey } from "./state/batches.ts";
import { initialSearchForm, readSearchForm, searchFormOf } from "./state/search-form.ts";
import { type BatchLab, useBatchLab, useDraftForm } from "./use-batch-lab.ts";

const labels = strings.search;

export function SearchDialog(): ReactElement {
	const app = useApp();
	const { title } = useRun().plan;
	const lab = useBatchLab("search");
	return (
		<Dialog title={`${labels.title}: ${title}`} className="batch-dialog" onClose={() => app.openDialog(null)}>
			{lab !== null && <Search lab={lab} />}
		</Dialog>
	);
}

/** The checks that the lab offers with these options, and the default kinds of faults for `spec.checks`. */
function usePreview(spec: SearchSpec): CallReply<"searches.preview"> {
	const { client, id: runId, plan } = useRun();
	const [preview, setPreview] = useState<CallReply<"searches.preview">>({ checks: plan.checks, kinds: [] });
	const requests = useMemo(() => {
		// Invalid options keep the last preview; starting the search reports them.
		const call = (options: SearchSpec) =>
			client.call("searches.preview", { runId, spec: options }).catch(reportUnless("usage", "request-invalid"));
		return new LatestRequest<SearchSpec>({
			async run(options) {
				const [all, selected] = await Promise.all([call({ ...options, checks: [], kinds: faultKinds }), call(options)]);
				if (all !== undefined) setPreview({ checks: all.checks, kinds: selected?.kinds ?? [] });
			},
		});
	}, [client, runId]);
	const specJson = JSON.stringify(spec);
	useEffect(() => requests.request(JSON.parse(specJson) as SearchSpec), [requests, specJson]);
	return preview;
}

function Search({ lab }: { readonly lab: BatchLab }): ReactElement {
	const { batches } = useApp();
	const run = useRun();
	const search = useStore(batches.store, (state) => state.search);
	const [form, onChange] = useDraftForm(batches.drafts.search, draftKey(run.state.run), () =>
		search === null ? initialSearchForm(lab.setup, lab.description.search) : searchFormOf(search.spec),
	);
	const reading = useMemo(() => readSearchForm(form, lab.description), [form, lab]);
	const settings = readSettings(form, lab.description).map(([name, value]) => ({ name, value }));
	const preview = usePreview({
		...labSearchSpec(lab.description.search),
		variant: form.variant,
		settings,
		checks: form.check === "" ? [] : [form.check],
	});
	const fieldProps = { lab, form, onChange };
	const fields = (
		<>
			<div className="field">
				<label htmlFor="search-check">{labels.check}</label>
				<select
					id="search-check"
					className="select"
					value={form.check}
					onChange={(event) => onChange({ check: event.target.value })}
				>
					<option value="">{labels.anyCheck}</option>
					{form.check !== "" && !preview.checks.some(({ id }) => id === form.check) && <option>{form.check}</option>}
					<SelectOptions
						choices={preview.checks.map(({ id, shows }) => [id, shows === "" ? id : `${shows} (${id})`])}
					/>
				</select>
			</div>
			<SeedFields {...fieldProps} />
			<KindFields kinds={form.kinds ?? preview.kinds} onChange={(kinds) => onChange({ kinds })} />
			<label className="batch-choice">
				<input
					type="checkbox"
					checked={form.withoutScenario}
					onChange={(event) => onChange({ withoutScenario: event.target.checked })}
				/>
				{labels.withoutScenario}
			</label>
			<VariantField {...fieldProps} />
			<ValueFields {...fieldProps} />
			<MoreFields
				{...fieldProps}
				onUseRun={() => onChange({ ...runFields(lab.setup), withoutScenario: lab.setup.withoutScenario === true })}
			/>
		</>
	);
	return (
		<BatchFrame
			kind="search"
			lab={lab}
			reading={reading}
			batch={search}
			fields={fields}
			onStart={(spec) => batches.startSearch(run.id, spec)}
			onRestore={(spec) => onChange(searchFormOf(spec))}
		>
			{search !== null && <SearchOutcome search={search} />}
		</BatchFrame>
	);
}

function KindFields({
	kinds,
	onChange,
}: {
	readonly kinds: readonly FaultKind[];
	onChange(kinds: readonly FaultKind[]): void;
}): ReactElement {
	const toggle = (toggled: FaultKind): void =>
		onChange(faultKinds.filter((kind) => kinds.includes(kind) !== (kind === toggled)));
	return (
		<fieldset className="batch-kinds">
			<legend>{labels.kinds}</legend>
			{faultKinds.map((kind) => (
				<label key={kind} className="batch-choice" title={faultKindInfo[kind].summary}>
					<input
						type="checkbox"
						checked={kinds.includes(kind)}
						aria-description={faultKindInfo[kind].summary}
						onChange={() => toggle(kind)}
					/>
					{faultKindInfo[kind].word}
				</label>
			))}
		</fieldset>
	);
}
