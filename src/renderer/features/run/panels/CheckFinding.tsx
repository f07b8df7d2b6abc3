/** Shows what a check measured, or why it is undecided. */

import type { ReactElement } from "react";
import type { CheckStatus } from "../../../../shared/check/result.ts";
import { findingText } from "../../../../shared/failure-text/finding-text.ts";
import { useRun } from "../../../parts/context.ts";
import type { CheckResultView } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";
import { CheckText } from "./CheckRequests.tsx";

const labels = strings.checks;

export function CheckFinding({
	check,
	status,
}: {
	readonly check: CheckResultView;
	readonly status: CheckStatus;
}): ReactElement | null {
	const { plan } = useRun();
	const { observed, reason, evidence, anomaly, finding } = check;
	if (status === "undecided") return <p>{`${labels.undecidedBecause}: ${reason}`}</p>;
	// Do not repeat the evidence.
	if (evidence[0]?.text === observed) return null;
	const text = anomaly !== undefined && finding?.code === "anomaly" ? finding.headline : findingText(check, plan);
	return (
		<p className="soft">
			{labels.observed}: <CheckText check={check} text={text} />
		</p>
	);
}
