/** On the start page of a course on a learning platform: what was sent, and the offer of work found in this browser. */
import { Download } from "lucide-react";
import { type ReactElement, useState } from "react";
import { describeSafariRule } from "../../app/browser-storage.ts";
import { saveLearnerFile } from "../../app/learner-transfer.ts";
import { findWarning } from "../../app/platform.ts";
import { ConfirmDialog } from "../../parts/ConfirmDialog.tsx";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { displayName, progressText } from "../learners/LearnerList.tsx";
import type { Learner } from "../learners/state/learner.ts";
import type { PlatformState, PlatformSync } from "./state/platform-sync.ts";

const labels = strings.platform;

/** Null if a warning says it. */
function describeStatus({ status, sentMs, omitted }: PlatformState): string | null {
	if (status === "unchanged" && omitted !== "nothing") return null;
	if (status === "noWork" || status === "unchanged" || status === "pending" || status === "sending")
		return labels.status[status];
	if (status !== "sent" || sentMs === null) return null;
	return labels.sent(new Intl.DateTimeFormat("en", { timeStyle: "short", hourCycle: "h23" }).format(sentMs));
}

export function PlatformStatus({ platform }: { readonly platform: PlatformSync }): ReactElement {
	const app = useApp();
	const state = useStore(platform.store, (whole) => whole);
	const { current: learner, others } = useStore(app.learners.store, (whole) => whole);
	const warning = findWarning(state, platform.launch);
	return (
		<>
			<div className="download-reminder" data-platform-status={state.status}>
				<p>
					{warning !== null && (
						<span role="alert">
							<strong className="tone-warning">{warning.text}</strong> {warning.advice}
						</span>
					)}{" "}
					{!platform.launch.mayDiscardWork && describeStatus(state)}{" "}
					{warning === null ? labels.notCopied : describeSafariRule()}
				</p>
				{learner !== null && (
					<button type="button" className="button" onClick={() => void saveLearnerFile(app, learner)}>
						<Download aria-hidden="true" /> {strings.host.download}
					</button>
				)}
				<button
					type="button"
					className="button quiet"
					onClick={() => app.openHelp("docs/students/learning-platform.md")}
				>
					{labels.about}
				</button>
			</div>
			{others.map((other) => (
				<WorkOffer key={other.id} other={other} />
			))}
		</>
	);
}

function WorkOffer({ other }: { readonly other: Learner }): ReactElement {
	const app = useApp();
	const [isDeclining, setDeclining] = useState(false);
	const adopt = async (): Promise<void> => {
		if ((await app.attempt(app.learners.adopt(other.id))) !== undefined) app.notify("note", labels.adopted);
	};
	return (
		<section className="learner-offer work-offer" aria-label={labels.offerTitle}>
			<h2>{labels.offerTitle}</h2>
			<p>
				{labels.offer(displayName({ learner: other }))} {labels.offerHint}
			</p>
			<p className="soft">{progressText({ learner: other })}</p>
			<div className="learner-continue">
				<button type="button" className="button primary" onClick={({ detail }) => void (detail < 2 && adopt())}>
					{labels.adopt}
				</button>
				<button type="button" className="button" onClick={() => setDeclining(true)}>
					{labels.decline}
				</button>
			</div>
			{isDeclining && (
				<ConfirmDialog
					title={labels.offerTitle}
					text={labels.declineEffect}
					confirmLabel={labels.decline}
					onConfirm={() => void app.attempt(app.learners.remove(other.id))}
					onClose={() => setDeclining(false)}
				/>
			)}
		</section>
	);
}
