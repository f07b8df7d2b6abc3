/** The part of the SCORM 2004 run-time API that the page uses. @source ADL, SCORM 2004 Run-Time Environment, 3 and 4.2 */
import { QuorateError } from "../../shared/errors.ts";

/** The object `API_1484_11`. Results are strings by the standard, but not on every platform. */
export interface ScormApi {
	Initialize(empty: ""): unknown;
	GetValue(element: string): unknown;
	SetValue(element: string, value: string): unknown;
	Commit(empty: ""): unknown;
	Terminate(empty: ""): unknown;
	GetLastError(): unknown;
}

/** One visit of a student to a course's activity. */
export interface PlatformLaunch {
	readonly api: ScormApi;
	readonly course: string;
	readonly reportsCompletion: boolean;
	/** The platform's id of the student; on Moodle, the login name. */
	readonly account: string;
	readonly name: string;
	/** `cmi.suspend_data` at the launch; null if the platform failed to return it. */
	readonly storedText: string | null;
	/** In browse, review or no-credit mode, a platform may accept every call and store nothing. */
	readonly mayDiscardWork: boolean;
	/** Whether the platform accepted the commit at the launch. */
	readonly isCommitted: boolean;
}

const errorCodes = { none: "0", alreadyInitialized: "103", valueNotInitialized: "403" } as const;

export const succeeded = (result: unknown): boolean => String(result) === "true";

/** @returns null if the platform reports an error */
export function getValue(api: ScormApi, element: string): string | null {
	const value = api.GetValue(element);
	const code = String(api.GetLastError());
	if (code === errorCodes.valueNotInitialized) return "";
	return code === errorCodes.none ? String(value ?? "") : null;
}

/** Moodle gives `Family, Given` or `Given Family`, by a setting. To an assignment, the first would be two people. */
export function toGivenNameFirst(learnerName: string): string {
	const parts = learnerName.replace(/^\{lang=[^}]*\}/, "").split(",");
	return (parts.length === 2 ? parts.toReversed() : parts).join(" ").replaceAll(/\s+/g, " ").trim();
}

/** @throws QuorateError `not-here` unless the platform says who is working */
export function launch(
	api: ScormApi | null,
	options: Pick<PlatformLaunch, "course" | "reportsCompletion">,
): PlatformLaunch {
	const advice = "Reload the whole window, or open it again from your course on the platform.";
	if (api === null)
		throw new QuorateError("not-here", "This page is part of a SCORM package, and has found no learning platform.", {
			advice: "Open it from your course on the platform.",
		});
	// A reload of only the frame finds the session still open.
	if (!succeeded(api.Initialize("")) && String(api.GetLastError()) !== errorCodes.alreadyInitialized)
		throw new QuorateError("not-here", "The learning platform did not start this activity.", { advice });
	const account = getValue(api, "cmi.learner_id") ?? "";
	const name = toGivenNameFirst(getValue(api, "cmi.learner_name") ?? "");
	const storedText = getValue(api, "cmi.suspend_data");
	const mode = getValue(api, "cmi.mode");
	const mayDiscardWork = mode === "browse" || mode === "review" || getValue(api, "cmi.credit") === "no-credit";
	// After a visit that ends in any other way, the platform returns no data.
	api.SetValue("cmi.exit", "suspend");
	const isCommitted = succeeded(api.Commit(""));
	if (account === "") throw new QuorateError("not-here", "The learning platform did not say who you are.", { advice });
	return { ...options, api, account, name: name || account, storedText, mayDiscardWork, isCommitted };
}
