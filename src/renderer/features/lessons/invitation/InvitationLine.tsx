/** The line below the drawing that asks for a click on a node or link, and responds to the student's clicks. */
import { MousePointerClick } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { nodeName } from "../../../../shared/command/command-targets.ts";
import { isInvited } from "../../../views/drawing/invited-targets.ts";
import type { RunController } from "../../run/state/run-controller.ts";
import { useLesson, useLessonState } from "../context.ts";
import { revealInput } from "../input-focus.ts";
import { chooseMainAction, type LessonState } from "../state/lesson-state.ts";
import { describeInvitation, type Invitation } from "./invitation.ts";
import { invitationStrings as labels } from "./strings.ts";

/** A click that did not start the run. `remark` is about its target. */
type Miss = { readonly kind: "early" } | { readonly kind: "elsewhere"; readonly remark: string };

const isAnswered = (state: LessonState): boolean => chooseMainAction(state).kind === "run";

interface InvitationLineProps {
	readonly run: RunController;
	readonly invitation: Invitation;
}

export function InvitationLine({ run, invitation }: InvitationLineProps): ReactElement {
	const lesson = useLesson();
	const isReady = useLessonState(isAnswered);
	const isBusy = useLessonState(({ activity }) => activity === "starting" || activity === "running");
	const [miss, setMiss] = useState<Miss | null>(null);
	useEffect(() => {
		let lastSelection = run.state.selection;
		return run.store.subscribe(() => {
			const { selection } = run.state;
			if (selection === lastSelection) return;
			lastSelection = selection;
			// While it is busy, the lesson itself selects: it shows the solution of an earlier block.
			if (selection === null || lesson.state.activity !== "idle") return;
			void run.selection.select(null);
			if (!isAnswered(lesson.state)) {
				setMiss({ kind: "early" });
				revealInput(lesson);
			} else if (isInvited(invitation, selection)) void lesson.performMainAction();
			else {
				const remark =
					selection.kind === "node"
						? labels.otherNode(selection.group ?? nodeName(selection.node, run.plan))
						: labels.otherPart;
				setMiss({ kind: "elsewhere", remark });
			}
		});
	}, [lesson, run, invitation]);
	const request = describeInvitation(invitation, run.plan);
	const isEarly = !isReady && miss?.kind === "early";
	const remark = isReady && miss?.kind === "elsewhere" ? `${miss.remark} ` : "";
	const waitingText = isEarly ? labels.tooEarly(request) : labels.afterAnswer(request);
	const phase = isBusy ? "is-busy" : isReady ? "is-ready" : "is-waiting";
	return (
		<p className={`lesson-invitation ${phase} ${isEarly || remark !== "" ? "is-missed" : ""}`} role="status">
			<MousePointerClick aria-hidden="true" /> {isReady ? `${remark}${labels.request(request)}` : waitingText}
		</p>
	);
}
