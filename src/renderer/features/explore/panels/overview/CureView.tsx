/** The cure of a failure, and the button that shows the run with it beside the user's own. */
import { Wrench } from "lucide-react";
import type { ReactElement } from "react";
import { useApp, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import type { SectionCure } from "./fault-sections.ts";

export function CureView({ cure: { text, fix } }: { readonly cure: SectionCure }): ReactElement {
	const app = useApp();
	const isRepeating = useRunState((state) => state.busy === "repeating");
	return (
		<div className="fault-cure">
			<p>{text}</p>
			{fix !== null && (
				<button
					type="button"
					className="button primary"
					aria-busy={isRepeating}
					onClick={() => void app.beside.tryFix(fix)}
				>
					<Wrench aria-hidden="true" /> {strings.overview.faults.tryFix}
				</button>
			)}
		</div>
	);
}
