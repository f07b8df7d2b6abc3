/** The new-run dialog: free play or the scenario, variant, seed, parameters and additional commands. */
import { CircleCheckBig, Dices, Play, SlidersHorizontal, TriangleAlert } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import type { CallReply } from "../../../contract/calls.ts";
import type { RunOptions } from "../../../shared/lab/run-flags.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import { startAndDismissBanner } from "../../app/own-labs.ts";
import { initialSpeed } from "../../maths/speed-scale.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { SelectOptions } from "../../parts/SelectOptions.tsx";
import { variantEffect } from "../../parts/variant-effect.ts";
import { ignoreRejection } from "../../state/ignore-rejection.ts";
import { strings } from "../../strings.ts";
import { ParameterField } from "./ParameterField.tsx";
import { defaultSeed } from "./state/default-run.ts";
import {
	changesToSend,
	type ParameterChanges,
	resolveParameters,
	withFreePlayDefaults,
	withoutCardValues,
} from "./state/parameter-values.ts";

const labels = strings.newRun;
const modes = strings.freePlay;
const seedMax = 999_999;
/** Longer numbers may exceed `Number.MAX_SAFE_INTEGER`. */
const seedDigitsMax = 15;

/**
 * The `RunOptions` props are the initial field values.
 * @param sourceId ID of a run or user lab file whose lab to use instead of the bundled lab of that name
 */
export function NewRunDialog({
	lab,
	sourceId,
	...initial
}: { readonly lab: string; readonly sourceId?: string } & Partial<RunOptions>): ReactElement | null {
	const app = useApp();
	const [describeReply, setDescribeReply] = useState<CallReply<"labs.describe"> | null>(null);
	const [freePlay, setFreePlay] = useState(initial.freePlay === true);
	const [variant, setVariant] = useState(initial.variant ?? "");
	const [seed, setSeed] = useState(String(initial.seed ?? defaultSeed));
	const [parameterChanges, setParameterChanges] = useState<ParameterChanges>(initial.parameters ?? {});
	const [scenario, setScenario] = useState((initial.story ?? []).join("\n"));
	const [validation, setValidation] = useState<{
		readonly optionsKey: string;
		readonly warnings: readonly string[];
	} | null>(null);
	useEffect(() => {
		void app.attempt(app.client.call("labs.prepare", {}));
		void app
			.attempt(app.client.call("labs.describe", { lab, ...(sourceId === undefined ? {} : { sourceId }) }))
			.then((reply) => (reply ? setDescribeReply(reply) : app.openDialog(null)));
	}, [app, lab, sourceId]);
	const description = describeReply?.lab;
	const selectedVariant = description?.variants.find(({ id }) => id === variant);
	const defaults = description !== undefined && freePlay ? withFreePlayDefaults(description) : description;
	const fields = defaults === undefined ? [] : resolveParameters(defaults, variant, parameterChanges);
	const changeParameter = (name: string, text: string | null): void => {
		const { [name]: _, ...others } = parameterChanges;
		setParameterChanges(text === null ? others : { ...others, [name]: text });
	};
	/** The form's values. Validation warnings block only the first attempt to start. */
	const options = {
		lab,
		...(sourceId === undefined ? {} : { sourceId }),
		variant: variant === "" ? null : variant,
		parameters: changesToSend(fields),
		untilUs: initial.untilUs ?? null,
		story: scenario.split("\n").filter((line) => line.trim() !== ""),
		...(freePlay ? { freePlay } : {}),
		...(initial.withoutScenario === true && !freePlay ? { withoutScenario: true } : {}),
		...(initial.invariants === undefined ? {} : { invariants: initial.invariants }),
	};
	const optionsKey = JSON.stringify(options);
	const warnings = validation?.optionsKey === optionsKey ? validation.warnings : [];
	// Validates the initial options while the user reads them, so that Start need not. Warnings still wait for Start.
	// biome-ignore lint/correctness/useExhaustiveDependencies: once for each lab, not for each keystroke
	useEffect(() => {
		if (description === undefined) return;
		void app.client.call("labs.warnings", options).then((reply) => {
			if (reply.warnings.length === 0) setValidation((later) => later ?? { optionsKey, warnings: [] });
		}, ignoreRejection);
	}, [description]);
	// The description would move the controls when it arrives, so that a click could land on the wrong one.
	if (description === undefined) return null;
	const selectScenario = (): void => {
		setFreePlay(false);
		if (initial.freePlay !== true) return;
		const entered = Object.entries(parameterChanges).filter(([name, text]) => initial.parameters?.[name] !== text);
		setParameterChanges({ ...withoutCardValues(parameterChanges, description), ...Object.fromEntries(entered) });
	};
	const start = async (startPaused: boolean): Promise<void> => {
		if (validation?.optionsKey !== optionsKey) {
			// `app.start` reports invalid options
			const reply = await app.client.call("labs.warnings", options).catch(ignoreRejection);
			setValidation({ optionsKey, warnings: reply?.warnings ?? [] });
			if (reply !== undefined && reply.warnings.length > 0) return;
		}
		const parsedSeed = Number.parseInt(seed, 10);
		const run = await startAndDismissBanner(app, {
			...options,
			seed: Number.isSafeInteger(parsedSeed) && parsedSeed >= 0 ? parsedSeed : "random",
			detail: "full",
			speed: freePlay ? description.freePlaySpeed : initialSpeed(initial.untilUs ?? description.durationUs),
			startPaused,
			exploreRaces: false,
			session: null,
		});
		// The point of a fix is that a check passes.
		if (selectedVariant?.fixes !== undefined && !freePlay) app.showSide(run, "checks");
	};
	return (
		<Dialog title={description.title} onClose={() => app.openDialog(null)}>
			<form
				className="new-run"
				onSubmit={(event) => {
					event.preventDefault();
					void start(false);
				}}
			>
				<p className="wide prose">{description.shows}</p>
				<fieldset className="wide run-modes" aria-label={modes.mode}>
					<label>
						<input type="radio" name="mode" checked={freePlay} onChange={() => setFreePlay(true)} />{" "}
						<strong>{modes.title}:</strong> {modes.about}
					</label>
					<label>
						<input type="radio" name="mode" checked={!freePlay} onChange={selectScenario} />{" "}
						<strong>{modes.scenario}:</strong> {modes.scenarioAbout(description.durationUs)}
					</label>
				</fieldset>
				<div className="field wide">
					<label htmlFor="variant">{labels.variant}</label>
					<select
						id="variant"
						className="select"
						value={variant}
						aria-describedby="variant-breaks"
						onChange={(event) => setVariant(event.target.value)}
					>
						<option value="">{labels.noVariant}</option>
						<SelectOptions choices={description.variants.map(({ id, title }) => [id, title])} />
					</select>
					<small id="variant-breaks" className="soft">
						{freePlay && selectedVariant?.changesCluster === false && modes.onlyScenario}
						{!freePlay && selectedVariant !== undefined && variantEffect(selectedVariant, description.checks)}
					</small>
				</div>
				<div className="field">
					<label htmlFor="seed">{labels.seed}</label>
					<span style={{ display: "flex", gap: "0.4rem" }}>
						<input
							id="seed"
							className="input mono"
							inputMode="numeric"
							value={seed}
							onChange={(event) => setSeed(event.target.value.replace(/\D/g, "").slice(0, seedDigitsMax))}
							placeholder={strings.parameters.randomSeed}
							aria-describedby="seed-hint"
						/>
						<button
							type="button"
							className="button"
							onClick={() => setSeed(String(Math.floor(Math.random() * seedMax)))}
						>
							<Dices size={17} aria-hidden="true" /> {labels.random}
						</button>
					</span>
					<small id="seed-hint" className="soft">
						{labels.seedHint}
					</small>
				</div>
				{fields.map((field) => (
					<ParameterField
						key={field.parameter.name}
						field={field}
						onChange={(text) => changeParameter(field.parameter.name, text)}
					/>
				))}
				<details className="wide" open={(initial.story ?? []).length > 0}>
					<summary>{labels.extraCommands}</summary>
					<textarea
						className="input mono"
						rows={3}
						aria-label={labels.extraCommands}
						placeholder={labels.extraCommandsHint}
						value={scenario}
						onChange={(event) => setScenario(event.target.value)}
					/>
				</details>
				{options.withoutScenario === true && <p className="wide soft">{strings.search.scenarioLeftOut}</p>}
				{initial.untilUs !== undefined && (
					<p className="wide soft">
						{labels.until} {formatDurationUs(initial.untilUs)}
					</p>
				)}
				{!freePlay && description.checks.length > 0 && (
					<div className="wide">
						<p className="label">{labels.checks}</p>
						<ul className="check-list">
							{description.checks.map(({ id, shows }) => (
								<li key={id}>
									<CircleCheckBig size={15} className="tone-good" aria-hidden="true" /> {shows}
								</li>
							))}
						</ul>
					</div>
				)}
				<div className="wide dialog-foot">
					{warnings.length > 0 && (
						<div className="run-remarks" role="alert">
							<p className="label">
								<TriangleAlert size={17} aria-hidden="true" /> {strings.parameters.warningsHeading}
							</p>
							<ul>
								{warnings.map((warning) => (
									<li key={warning}>{warning}</li>
								))}
							</ul>
						</div>
					)}
					<button type="button" className="button" onClick={() => void start(true)}>
						<SlidersHorizontal size={17} aria-hidden="true" /> {labels.startPaused}
					</button>
					<button type="submit" className="button primary">
						<Play size={17} aria-hidden="true" /> {warnings.length > 0 ? strings.parameters.startAnyway : labels.start}
					</button>
				</div>
			</form>
		</Dialog>
	);
}
