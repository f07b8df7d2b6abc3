/** What happened, above the sentence of a failed check, which says the opposite. */
import type { ReactElement } from "react";
import { serviceProfiles } from "../../../../os/profiles.ts";
import { capitalise } from "../../../../shared/check/check-sentence.ts";
import { failureText } from "../../../../shared/failure-text/failure-text.ts";
import { useRun } from "../../../parts/context.ts";
import type { CheckResultView } from "../../../state/contract-types.ts";

export function CheckFailure({ check }: { readonly check: CheckResultView }): ReactElement {
	const { plan } = useRun();
	return (
		<p className="check-failure">
			<strong>{capitalise(failureText(check, plan, serviceProfiles))}.</strong>
		</p>
	);
}
