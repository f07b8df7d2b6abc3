/**
 * The guide panel: the lab's incident, and its guide or else its lessons and variants. Code in a guide becomes a button
 * if it names a run, a check or a node.
 */
import { Play } from "lucide-react";
import { type ReactElement, type ReactNode, useEffect, useState } from "react";
import type { CallReply } from "../../../../../contract/calls.ts";
import { useApp, useRun, useRunState } from "../../../../parts/context.ts";
import { focusWorkplace } from "../../../../parts/focus.ts";
import { Markdown } from "../../../../parts/Markdown.tsx";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { strings } from "../../../../strings.ts";
import { Incident } from "./Incident.tsx";
import { LabIntro } from "./LabIntro.tsx";
import { type Mention, resolveMention } from "./mention.ts";
import "./guide.css";

const labels = strings.guide;

export function Guide(): ReactElement | null {
	const app = useApp();
	const { plan, id } = useRun();
	/** `none`: the session's lab is not installed. */
	const [describeReply, setDescribeReply] = useState<CallReply<"labs.describe"> | "none" | null>(null);
	useEffect(() => {
		app.client
			.call("labs.describe", { lab: plan.labId, sourceId: id })
			.then(setDescribeReply, () => setDescribeReply("none"));
	}, [app, plan, id]);
	if (describeReply === null) return null;
	if (describeReply === "none") return <p className="panel-body soft">{labels.none}</p>;
	const variants = describeReply.lab.variants.map(({ id }) => id);
	const renderCode = (text: string, isBlock: boolean): ReactNode => (
		<GuideCode text={text} isBlock={isBlock} mention={resolveMention(text, { plan, variants })} />
	);
	return (
		<Scroll label={labels.label}>
			<div className="panel-body guide">
				{describeReply.guideFrom === "program" && <p className="soft">{strings.ownLabs.fallbackGuide}</p>}
				<SuggestionButton />
				<Incident {...describeReply.lab} />
				{describeReply.guide === "" ? (
					<LabIntro lab={describeReply.lab} />
				) : (
					<Markdown text={describeReply.guide} code={renderCode} headingLevel={2} />
				)}
			</div>
		</Scroll>
	);
}

/** Brings back "Try this" after the user has closed it. */
function SuggestionButton(): ReactElement | null {
	const { plan, panels } = useRun();
	const isDismissed = useRunState((state) => state.isExperimentDismissed);
	if (!isDismissed || plan.freePlay === undefined) return null;
	const show = (): void => {
		focusWorkplace();
		panels.setExperimentDismissed(false);
		panels.showTab("cluster");
	};
	return (
		<p>
			<button type="button" className="button" onClick={show}>
				{strings.freePlay.showSuggestion}
			</button>
		</p>
	);
}

interface GuideCodeProps {
	readonly text: string;
	readonly isBlock: boolean;
	readonly mention: Mention | null;
}

function GuideCode({ text, isBlock, mention }: GuideCodeProps): ReactElement {
	const app = useApp();
	const run = useRun();
	const codeElement = <code>{text}</code>;
	if (mention === null) return isBlock ? <pre>{codeElement}</pre> : codeElement;
	const onClick = (): void => {
		if (mention.kind === "run")
			app.openDialog({ kind: "newRun", lab: run.plan.labId, sourceId: run.id, ...mention.options });
		else if (mention.kind === "check") run.panels.showEvents("checks");
		else run.selection.inspect({ kind: "node", node: mention.node });
	};
	const hint = labels.linkActions[mention.kind];
	return isBlock ? (
		<button type="button" className="button guide-run" title={text} onClick={onClick}>
			<Play size={16} aria-hidden="true" /> {labels.setUp}
		</button>
	) : (
		<button
			type="button"
			className={`mention does-${mention.kind}`}
			aria-label={`${text}: ${hint}`}
			title={hint}
			onClick={onClick}
		>
			<code>{text}</code>
		</button>
	);
}
