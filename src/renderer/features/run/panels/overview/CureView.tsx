/** The cure of a failure, and the button that shows the run with it beside the user's own. */
import { ChevronDown, ChevronRight, Wrench } from "lucide-react";
import { type ReactElement, useState } from "react";
import { useApp, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import type { SectionCure } from "./fault-sections.ts";

export function CureView({ cure: { text, price, fix } }: { readonly cure: SectionCure }): ReactElement {
	const app = useApp();
	const isRepeating = useRunState((state) => state.busy === "repeating");
	const [showsPrice, setShowsPrice] = useState(false);
	const Chevron = showsPrice ? ChevronDown : ChevronRight;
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
			{price !== "" && (
				<button
					type="button"
					className="fault-fold"
					aria-expanded={showsPrice}
					onClick={() => setShowsPrice(!showsPrice)}
				>
					<Chevron aria-hidden="true" /> {strings.overview.faults.itsPrice}
				</button>
			)}
			{showsPrice && price !== "" && <p>{price}</p>}
		</div>
	);
}
