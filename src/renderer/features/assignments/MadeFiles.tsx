/** The button that makes an assignment or its next edition, and the two files that result. */
import { Check, Download, LoaderCircle } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import type { CorrectionReview } from "../../../application/assignment/correction/correction.ts";
import { isDesktop } from "../../connection/transport.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import type { AssignmentMaker, MakingPhase } from "./state/assignment-maker.ts";

const labels = strings.making;

interface MakeButtonProps {
	readonly maker: AssignmentMaker;
	readonly label: string;
	readonly isReady: boolean;
	readonly children?: ReactNode;
}

export function MakeButton({ maker, label, isReady, children }: MakeButtonProps): ReactElement {
	const phase = useStore(maker.store, (state) => state.phase);
	return (
		<div className="dialog-foot">
			{phase.kind === "making" && (
				<p role="status">
					<LoaderCircle className="turning" aria-hidden="true" /> {labels.progress(phase.done, phase.total)}
				</p>
			)}
			{children}
			<button type="submit" className="button primary" aria-disabled={!isReady || phase.kind !== "editing"}>
				{label}
			</button>
		</div>
	);
}

export function Effects({ review: { effects, warnings } }: { readonly review: CorrectionReview }): ReactElement {
	return (
		<div role="status">
			<strong>{effects.length === 0 ? strings.correcting.noChange : strings.correcting.effects}</strong>
			<ul className="correction-effects">
				{[...effects, ...warnings].map((sentence) => (
					<li key={sentence}>{sentence}</li>
				))}
			</ul>
		</div>
	);
}

interface MadeFilesProps {
	readonly maker: AssignmentMaker;
	readonly phase: Extract<MakingPhase, { readonly kind: "made" }>;
}

export function MadeFiles({ maker, phase: { files, unsaved, review } }: MadeFilesProps): ReactElement {
	const iconOf = (file: (typeof unsaved)[number]): ReactElement =>
		unsaved.includes(file) ? <Download aria-hidden="true" /> : <Check aria-hidden="true" />;
	return (
		<div className="learner-form">
			<p>
				<strong>{maker.state.form.title}</strong>
			</p>
			{files.warnings.map((warning) => (
				<p key={warning} role="alert">
					{warning}
				</p>
			))}
			{review !== undefined && <Effects review={review} />}
			<p>{review === undefined ? labels.done : strings.correcting.done(review.edition)}</p>
			{!isDesktop() && <p>{labels.checkDownloads}</p>}
			<div className="dialog-foot">
				{review?.edition !== null && (
					<button type="button" className="button primary" onClick={() => void maker.save("assignment")}>
						{iconOf("assignment")} {labels.saveAssignment}
					</button>
				)}
				<button type="button" className="button" onClick={() => void maker.save("key")}>
					{iconOf("key")} {labels.saveKey}
				</button>
				{unsaved.length > 0 && (
					<button type="button" className="button quiet" onClick={() => maker.discard()}>
						{labels.discard}
					</button>
				)}
			</div>
		</div>
	);
}
