/** Fallback for a lab without a guide: lists its lessons, and its variants with the check that each changes. */
import { ArrowRight, Play } from "lucide-react";
import type { ReactElement } from "react";
import type { LabDescription } from "../../../../../shared/lab/describe.ts";
import { useApp, useRun } from "../../../../parts/context.ts";
import { variantEffect } from "../../../../parts/variant-effect.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.guide;

export type GuideLab = Pick<LabDescription, "incident" | "variants" | "checks">;

export function LabIntro({ lab }: { readonly lab: GuideLab }): ReactElement | null {
	const app = useApp();
	const { plan } = useRun();
	const { checks, incident } = lab;
	// An incident lists its fixes itself.
	const variants = lab.variants.filter(({ fixes }) => incident === undefined || fixes === undefined);
	const lessons = useStore(app.store, (state) => state.lessons).filter((lesson) => lesson.lab === plan.labId);
	if (lessons.length + variants.length === 0) return incident ? null : <p className="soft">{labels.none}</p>;
	return (
		<div className="lab-intro">
			{lessons.length > 0 && <h2>{labels.lessons}</h2>}
			{lessons.map(({ id, title, summary }) => (
				<section key={id} aria-label={title}>
					<h3>{title}</h3>
					<p>{summary}</p>
					<button type="button" className="button primary" onClick={() => app.lessons.choose(id)}>
						{labels.openLesson} <ArrowRight aria-hidden="true" />
					</button>
				</section>
			))}
			{variants.length > 0 && <h2>{labels.variants}</h2>}
			{variants.length > 0 && <VariantList variants={variants} checks={checks} />}
		</div>
	);
}

export function VariantList({ variants, checks }: GuideLab): ReactElement {
	const app = useApp();
	const { plan, id: sourceId } = useRun();
	return (
		<ul>
			{variants.map((variant) => (
				<li key={variant.id}>
					<button
						type="button"
						className="button"
						onClick={() => app.openDialog({ kind: "newRun", lab: plan.labId, sourceId, variant: variant.id })}
					>
						<Play aria-hidden="true" /> {variant.title}
					</button>
					<small className="soft">{variantEffect(variant, checks)}</small>
				</li>
			))}
		</ul>
	);
}
