/** The stage, with the invitation of the displayed step. */
import { type ReactElement, useMemo } from "react";
import { useStore } from "../../../state/store.ts";
import { InvitedTargetsContext } from "../../../views/drawing/invited-targets.ts";
import type { RunController } from "../../run/state/run-controller.ts";
import { useLessonState } from "../context.ts";
import { Stage } from "../Stage.tsx";
import { displayedRunPoint } from "../state/step-view.ts";
import { useDrawnRun } from "../use-drawn-run.ts";
import { InvitationLine } from "./InvitationLine.tsx";
import { findInvitation } from "./invitation.ts";
import "./invitation.css";

const noLeaders: ReadonlySet<number> = new Set();

export function InvitingStage(): ReactElement {
	const run = useDrawnRun();
	return <div className="inviting-stage">{run === null ? <Stage /> : <StageOfRun run={run} />}</div>;
}

function StageOfRun({ run }: { readonly run: RunController }): ReactElement {
	const lesson = useLessonState((state) => state.lesson);
	const seed = useLessonState((state) => state.seed);
	const isAssigned = useLessonState((state) => state.isAssigned);
	const step = useLessonState((state) => state.step);
	const isWalking = useLessonState((state) => state.walk !== null);
	// A command applies at the present, and a rewound view may show another leader.
	const leaders = useStore(run.store, ({ cursorUs, nodeRoles }) => (cursorUs === null ? nodeRoles.leaders : noLeaders));
	const invitation = useMemo(() => {
		const point = isWalking ? null : displayedRunPoint({ lesson, seed, isAssigned }, step);
		const found = point && findInvitation(step, { point, plan: run.plan, leaders });
		return found && { ...found, run };
	}, [lesson, seed, isAssigned, step, isWalking, run, leaders]);
	return (
		<InvitedTargetsContext value={invitation}>
			<Stage />
			{invitation !== null && <InvitationLine key={step.index} run={run} invitation={invitation} />}
		</InvitedTargetsContext>
	);
}
