/** Swaps or closes the open comparison. A run with other settings can be kept instead of the user's own. */
import { ArrowRightLeft, Check, LoaderCircle, X } from "lucide-react";
import type { ReactElement } from "react";
import { useApp } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import type { RunComparison } from "../../state/comparison/run-comparison.ts";

const labels = strings.comparison;

export function ComparisonButtons({ comparison }: { readonly comparison: RunComparison }): ReactElement {
	const app = useApp();
	const settings = comparison.whatIf?.settings;
	// Repeating the run can take seconds, in which the tools are still missing.
	const isClosing = useStore(comparison.store, (state) => state.isClosing);
	const close = (): Promise<void> => (settings === undefined ? app.beside.closeAndResume() : app.beside.keep(0));
	return (
		<>
			{settings === undefined ? (
				<button type="button" className="button quiet" disabled={isClosing} onClick={() => void app.beside.swap()}>
					<ArrowRightLeft size={16} aria-hidden="true" /> {labels.swap}
				</button>
			) : (
				<button type="button" className="button primary" onClick={() => void app.beside.keep(1)}>
					<Check size={16} aria-hidden="true" /> {settings.fix ? strings.whatIf.keepFix : strings.whatIf.keep}
				</button>
			)}
			<button type="button" className="button comparison-toggle" onClick={() => void close()}>
				{isClosing ? (
					<LoaderCircle size={16} className="turning" aria-hidden="true" />
				) : (
					<X size={16} aria-hidden="true" />
				)}{" "}
				{isClosing ? labels.closing : labels.close}
			</button>
		</>
	);
}
