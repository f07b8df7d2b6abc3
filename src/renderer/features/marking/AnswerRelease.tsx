/** Says whether the students' feedback has the answers, and lets the teacher release or hide them. */
import { type ReactElement, useEffect, useState } from "react";
import type { CallReply } from "../../../contract/calls.ts";
import { withheldParts } from "../../../teaching/marking/gradebooks.ts";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";

const labels = strings.marking.release;

export function AnswerRelease(): ReactElement | null {
	const app = useApp();
	const opened = useStore(app.marking.store, (state) => state.opened);
	const assignment = opened?.assignment;
	// The lab service decides, from the saved rules and the class list.
	const records = opened?.records;
	const [release, setRelease] = useState<CallReply<"marking.release">>();
	useEffect(() => {
		if (assignment === undefined || records === undefined) return;
		let isCurrent = true;
		void app.attempt(app.client.call("marking.release", { assignment })).then((reply) => {
			if (isCurrent) setRelease(reply);
		});
		return () => {
			isCurrent = false;
		};
	}, [app, assignment, records]);
	if (release === undefined) return null;
	const { isReleased, reason } = release;
	return (
		<div className="answer-release">
			<p aria-live="polite">
				<strong>{isReleased ? labels.released : labels.hidden}</strong> {reason}
			</p>
			{!isReleased && <p className="soft">{withheldParts}</p>}
			<button
				type="button"
				className="button"
				onClick={() => app.marking.apply([{ kind: "answerRelease", isReleased: !isReleased }])}
			>
				{isReleased ? labels.hide : labels.release}
			</button>
		</div>
	);
}
