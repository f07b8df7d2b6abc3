/** The real outage that a lab is modelled on. Its texts come from the lab file, and stay plain text. */
import type { ReactElement } from "react";
import { ExternalLink } from "../../../../parts/ExternalLink.tsx";
import { strings } from "../../../../strings.ts";
import { type GuideLab, VariantList } from "./LabIntro.tsx";

const labels = strings.guide;

export function Incident({ incident, variants, checks }: GuideLab): ReactElement | null {
	if (incident === undefined) return null;
	const { happened, source, fix, simplified } = incident;
	// The link names the site that it really leads to.
	const host = URL.canParse(source) ? new URL(source).host : null;
	return (
		<>
			<h2>{labels.happened}</h2>
			<p>{happened}</p>
			<p>{host === null ? source : <ExternalLink href={source}>{labels.source(host)}</ExternalLink>}</p>
			<h2>{labels.fix}</h2>
			<p>{fix}</p>
			<div className="lab-intro">
				<VariantList variants={variants.filter(({ fixes }) => fixes !== undefined)} checks={checks} />
			</div>
			<h2>{labels.simplified}</h2>
			<p>{simplified}</p>
		</>
	);
}
