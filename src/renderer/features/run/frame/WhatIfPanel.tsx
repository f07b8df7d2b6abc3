/** The side panel "What if?": the lab's parameters and variants. A change repeats the run beside the original. */
import { GitCompare } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import type { CallReply } from "../../../../contract/calls.ts";
import { capitalise } from "../../../../shared/check/check-sentence.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { Scroll } from "../../../parts/Scroll.tsx";
import { strings } from "../../../strings.ts";
import { ParameterField } from "../../start/ParameterField.tsx";
import { changesToSend, type ParameterChanges, type ResolvedParameter } from "../../start/state/parameter-values.ts";
import { canOmitFaults } from "../state/commands/run-commands.ts";
import type { WhatIfSettings } from "../state/comparison/what-if.ts";
import "./what-if.css";

const labels = strings.whatIf;

type Lab = CallReply<"labs.describe">["lab"];

interface Setup {
	readonly lab: Lab;
	/** Those that the run was started with. */
	readonly overrides: ParameterChanges;
}

export function WhatIfPanel(): ReactElement {
	const app = useApp();
	const run = useRun();
	const isRepeatable = useRunState(canOmitFaults);
	const [setup, setSetup] = useState<Setup | null>(null);
	useEffect(() => {
		const described = app.client.call("labs.describe", { lab: run.plan.labId, sourceId: run.id });
		void app
			.attempt(Promise.all([described, app.client.call("runs.setup", { runId: run.id })]))
			.then((replies) => replies && setSetup({ lab: replies[0].lab, overrides: replies[1].parameters }));
	}, [app, run]);
	if (!isRepeatable) return <p className="what-if soft">{labels.notRepeatable}</p>;
	return <>{setup !== null && <WhatIfForm key={run.state.run.session} {...setup} />}</>;
}

/** The current values come from the plan, because free play can have other defaults than the lab. */
function fieldsOf(lab: Lab, plan: Plan, changes: ParameterChanges): readonly ResolvedParameter[] {
	const unused = lab.variants.find(({ id }) => id === plan.variant)?.unused ?? [];
	return lab.parameters
		.filter(({ name }) => !unused.includes(name))
		.map((parameter) => {
			const defaultText = String(plan.parameters[parameter.name] ?? parameter.default);
			const text = changes[parameter.name] ?? defaultText;
			return { parameter, text, defaultText, source: text === defaultText ? "lab" : "user" };
		});
}

/** A value that the variant sets replaces the user's earlier one, or the variant might change nothing. */
function settingsForVariant({ lab, overrides }: Setup, plan: Plan, variant: string): WhatIfSettings {
	const find = (id: string): Lab["variants"][number] | undefined => lab.variants.find((other) => other.id === id);
	const isSet = (name: string): boolean =>
		lab.parameters.some((own) => own.name === name && own.default !== (find(variant)?.values[name] ?? own.default));
	return {
		variant,
		parameters: Object.fromEntries(Object.entries(overrides).filter(([name]) => !isSet(name))),
		names: [find(plan.variant)?.title ?? labels.noVariant, find(variant)?.title ?? labels.noVariant],
	};
}

function WhatIfForm(setup: Setup): ReactElement {
	const app = useApp();
	const { plan } = useRun();
	const isRepeating = useRunState((state) => state.busy === "repeating");
	const [changes, setChanges] = useState<ParameterChanges>({});
	const [problem, setProblem] = useState("");
	const fields = fieldsOf(setup.lab, plan, changes);
	const [changed, ...moreChanged] = fields.filter(({ source }) => source === "user");
	const variants = [
		{ id: "", title: labels.noVariant },
		...setup.lab.variants.filter(({ changesCluster }) => changesCluster || plan.freePlay === undefined),
	].filter(({ id }) => id !== plan.variant);
	const repeat = async (settings: WhatIfSettings): Promise<void> => setProblem(await app.beside.openWhatIf(settings));
	const repeatWithChanges = (): void => {
		if (changed === undefined) return;
		const { parameter, defaultText, text } = changed;
		const names = [labels.name(parameter.title, defaultText), labels.name(parameter.title, text)] as const;
		const parameters = { ...setup.overrides, ...changesToSend(fields) };
		void repeat({ variant: plan.variant, parameters, names: moreChanged.length === 0 ? names : labels.names });
	};
	const change = ({ parameter, defaultText }: ResolvedParameter, text: string | null): void => {
		setChanges({ ...changes, [parameter.name]: text ?? defaultText });
		setProblem("");
	};
	return (
		<form
			className="what-if-form"
			onSubmit={(event) => {
				event.preventDefault();
				repeatWithChanges();
			}}
		>
			<Scroll label={strings.side.whatIf} className="what-if scroll">
				<p className="soft">{fields.length + variants.length === 0 ? labels.nothingToChange : labels.intro}</p>
				{fields.map((field) => (
					<ParameterField key={field.parameter.name} field={field} onChange={(text) => change(field, text)} />
				))}
				{variants.length > 0 && <h3>{labels.variants}</h3>}
				{variants.length > 0 && plan.freePlay !== undefined && <p className="soft">{labels.variantsInFreePlay}</p>}
				{variants.map(({ id, title }) => (
					<button
						key={id}
						type="button"
						className="button"
						onClick={() => void repeat(settingsForVariant(setup, plan, id))}
					>
						<GitCompare aria-hidden="true" /> {title}
					</button>
				))}
			</Scroll>
			<div className="what-if-foot">
				<p role="alert" className="tone-bad">
					{capitalise(problem)}
				</p>
				{changed !== undefined && (
					<button type="submit" className="button primary" aria-disabled={isRepeating}>
						<GitCompare aria-hidden="true" /> {isRepeating ? strings.run.repeating : labels.compare}
					</button>
				)}
			</div>
		</form>
	);
}
