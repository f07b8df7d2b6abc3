/** Swaps or closes the open comparison. */
import { ArrowRightLeft, X } from "lucide-react";
import type { ReactElement } from "react";
import { useApp } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.comparison;

export function ComparisonButtons(): ReactElement {
	const app = useApp();
	return (
		<>
			<button type="button" className="button quiet" onClick={() => void app.beside.swap()}>
				<ArrowRightLeft size={16} aria-hidden="true" /> {labels.swap}
			</button>
			<button type="button" className="button comparison-toggle" onClick={() => void app.beside.closeAndResume()}>
				<X size={16} aria-hidden="true" /> {labels.close}
			</button>
		</>
	);
}
