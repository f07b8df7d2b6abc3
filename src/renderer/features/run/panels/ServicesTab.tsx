/** The Services tab: the view of one of the lab's services, and a switch if there are several. */
import { type ReactElement, useMemo } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Scroll } from "../../../parts/Scroll.tsx";
import { strings } from "../../../strings.ts";
import { viewsForPlan } from "../../../views/registry.ts";
import { ServiceViewHost } from "./ServiceViewHost.tsx";
import { useLeadingRun } from "./use-leading-run.ts";

export function ServicesTab(): ReactElement {
	const { plan } = useRun();
	const { panels } = useLeadingRun();
	const services = useMemo(() => viewsForPlan(plan), [plan]);
	const title = useRunState((state) => state.serviceView);
	const service = services.find((each) => each.title === title) ?? services[0];
	if (service === undefined) return <p className="empty">{strings.services.none}</p>;
	return (
		<div className="tab-sheet">
			<div className="tab-sheet-bar">
				{services.length === 1 ? (
					<h2>{service.title}</h2>
				) : (
					<fieldset className="segmented" aria-label={strings.tabs.names.services}>
						{services.map((each) => (
							<button
								key={each.title}
								type="button"
								aria-pressed={each === service}
								onClick={() => panels.showService(each.title)}
							>
								{each.title}
							</button>
						))}
					</fieldset>
				)}
			</div>
			<Scroll key={service.title} label={service.title} className="service-view scroll">
				<ServiceViewHost view={service} />
			</Scroll>
		</div>
	);
}
