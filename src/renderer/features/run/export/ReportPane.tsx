/** The export dialog's pane for the report. Its preview appears at once, and gets the causes when they are found. */
import { type ReactElement, useEffect, useRef, useState } from "react";
import { isDesktop } from "../../../connection/transport.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { useSolverLock } from "../../../parts/SolverGate.tsx";
import { fillShadowRoot, parsePage } from "../../../parts/shadow-page.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import { buildExportRequest, type ExportRequest, readExportText } from "./export-request.ts";
import { type PaneProps, scopeOf } from "./export-settings.ts";
import { Checkbox, Pane, PartChoice, PreviewFrame } from "./PaneParts.tsx";
import { fullScope, type Scope } from "./scope.ts";
import { type Preview, usePreview, useSettled } from "./use-preview.ts";

const labels = strings.export;
const nameCharsMax = 200;
/** The browsers' default, which the report expects. The window has its own. */
const remPx = 16;

function AuthorField(): ReactElement {
	const run = useRun();
	const author = useRunState((state) => state.handedInBy);
	return (
		<div className="export-name">
			<label htmlFor="export-name">{labels.name}</label>
			<input
				id="export-name"
				className="input"
				// Students share laptops, so the browser must not remember the name.
				autoComplete="off"
				spellCheck={false}
				maxLength={nameCharsMax}
				value={author}
				onChange={(event) => run.panels.setReportAuthor(event.target.value)}
				aria-describedby="export-name-hint"
			/>
			<small id="export-name-hint">{labels.nameHint}</small>
		</div>
	);
}

function ReportPage({ html }: { readonly html: string }): ReactElement {
	const hostRef = useRef<HTMLDivElement>(null);
	useEffect(() => {
		if (hostRef.current === null) return;
		const { rules, body } = parsePage(html);
		const hostedRules = rules
			.replaceAll(":root", ":host")
			.replace(/([\d.]+)rem\b/g, (_, size) => `${Number(size) * remPx}px`);
		// The window has its own landmarks and address.
		for (const landmark of body.querySelectorAll("header, main, footer")) landmark.setAttribute("role", "none");
		for (const link of body.querySelectorAll("a")) link.removeAttribute("href");
		fillShadowRoot(hostRef.current, hostedRules, [body]);
	}, [html]);
	return <div ref={hostRef} className="export-report" />;
}

function reportRequest(run: RunController, scope: Scope, hasCauses: boolean): ExportRequest {
	const drawing = { by: run.state.handedInBy.trim() };
	return { ...buildExportRequest(run, "html", { scope, drawing }), omitsCauses: !hasCauses };
}

function useReportPreview(scope: Scope, hasCauses: boolean): Preview<string> & { readonly isExplaining: boolean } {
	const run = useRun();
	const inputs = [scope, scope === fullScope, useSettled(useRunState((state) => state.handedInBy))];
	const [areCausesKnown, setCausesKnown] = useState(false);
	const plain = usePreview(hasCauses && areCausesKnown ? null : inputs, (signal) =>
		readExportText(run, reportRequest(run, scope, false), signal),
	);
	// The experiments wait for the first page, so that they do not delay it.
	const isWanted = hasCauses && plain.value !== undefined;
	const explained = usePreview(isWanted ? inputs : null, (signal) =>
		readExportText(run, reportRequest(run, scope, true), signal),
	);
	const isExplained = explained.value !== undefined;
	useEffect(() => setCausesKnown(isExplained), [isExplained]);
	if (isWanted && isExplained) return { ...explained, isExplaining: false };
	return { ...plain, isExplaining: isWanted && explained.status === "loading" };
}

export function ReportPane(props: PaneProps): ReactElement {
	const app = useApp();
	const run = useRun();
	const { settings, change, visible } = props;
	const solverLock = useSolverLock();
	const scope = scopeOf(settings.part, visible);
	// A host that cannot repeat the run has said so when it opened it.
	const canRepeat = useStore(app.store, ({ lacks }) => !run.state.run.needs?.some((need) => lacks.includes(need)));
	const preview = useReportPreview(scope, settings.hasCauses && solverLock === null && canRepeat);
	const save = async (isPdf: boolean): Promise<void> => {
		// Asks again, because the student may have been faster than the first answer.
		const isLocked = (await app.attempt(app.findSolverLock(run.plan.labId))) !== null;
		await app.jobs.export({ ...reportRequest(run, scope, settings.hasCauses && !isLocked), isPdf });
	};
	const html = { label: labels.saveAs.html, perform: () => save(false) };
	const pdf = { label: labels.saveAs.pdf, perform: () => save(true) };
	const hint = isDesktop() ? "" : labels.printHint;
	return (
		<Pane
			actions={isDesktop() ? [html, pdf] : [html]}
			aside={<small role="status">{preview.isExplaining ? labels.explaining : hint}</small>}
		>
			<PreviewFrame preview={preview}>{(page) => <ReportPage html={page} />}</PreviewFrame>
			<AuthorField />
			<div className="export-options">
				<PartChoice {...props} />
				{solverLock == null && (
					<Checkbox
						label={labels.causes}
						isChecked={settings.hasCauses}
						onChange={(hasCauses) => change({ hasCauses })}
					/>
				)}
			</div>
		</Pane>
	);
}
