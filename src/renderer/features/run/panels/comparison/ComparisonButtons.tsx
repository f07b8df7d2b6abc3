/** Swaps or closes the open comparison. A run with other settings can be kept instead of the user's own. */
import { ArrowRightLeft, Check, X } from "lucide-react";
import type { ReactElement } from "react";
import { useApp } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.comparison;

export function ComparisonButtons(): ReactElement {
	const app = useApp();
	const settings = useStore(app.store, (state) => state.beside?.whatIf?.settings);
	const close = (): Promise<void> => (settings === undefined ? app.beside.closeAndResume() : app.beside.keep(0));
	return (
		<>
			{settings === undefined ? (
				<button type="button" className="button quiet" onClick={() => void app.beside.swap()}>
					<ArrowRightLeft size={16} aria-hidden="true" /> {labels.swap}
				</button>
			) : (
				<button type="button" className="button primary" onClick={() => void app.beside.keep(1)}>
					<Check size={16} aria-hidden="true" /> {settings.fix ? strings.whatIf.keepFix : strings.whatIf.keep}
				</button>
			)}
			<button type="button" className="button comparison-toggle" onClick={() => void close()}>
				<X size={16} aria-hidden="true" /> {labels.close}
			</button>
		</>
	);
}
