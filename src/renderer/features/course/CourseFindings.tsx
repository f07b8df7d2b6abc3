/** Lists the problems of a course, and compares the teacher's own lessons in it with their runs. */
import { OctagonX, TriangleAlert } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import type { CallReply } from "../../../contract/calls.ts";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { LessonTests } from "./state/lesson-tests.ts";

type CourseCheck = CallReply<"coursePlans.check">;

export const hasError = ({ findings }: CourseCheck): boolean => findings.some(({ severity }) => severity === "error");

/** @param props `check` is null while it runs */
export function CourseFindings({ check }: { readonly check: CourseCheck | null }): ReactElement {
	const { client } = useApp();
	const [tests] = useState(() => new LessonTests(client));
	const { problems, running } = useStore(tests.store, (state) => state);
	useEffect(() => () => tests.requests.abort(), [tests]);
	useEffect(() => {
		if (check !== null && !hasError(check)) tests.requests.request(check.libraryLessons);
	}, [tests, check]);
	const messages = new Set(check?.libraryLessons.flatMap(({ id }) => problems.get(id) ?? []));
	const findings = [...(check?.findings ?? []), ...[...messages].map((message) => ({ severity: "warning", message }))];
	return (
		<div className="course-findings">
			<ul aria-live="polite">
				{findings.map(({ severity, message }) => (
					<li key={message} className={severity === "error" ? "course-line tone-bad" : "course-line"}>
						{severity === "error" ? <OctagonX aria-hidden="true" /> : <TriangleAlert aria-hidden="true" />}
						<span>{message}</span>
					</li>
				))}
			</ul>
			{check === null && <p className="soft">{strings.coursePlan.checking}</p>}
			{running !== null && <p className="soft">{strings.coursePlan.testing(running)}</p>}
		</div>
	);
}
